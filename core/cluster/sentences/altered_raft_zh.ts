// 说明一次运行的成员不是正确的 Raft，与 `altered_raft_en.ts` 一一对应。

import type { AlteredRaftPhrases } from "./altered_raft_en.ts";

export const ALTERED_RAFT_ZH: AlteredRaftPhrases = {
  ruleOff: (number) => `这个 Raft 拿掉了第 ${number} 条规则：`,
  quoted: (title) => `“${title}”`,
  allRules: "所有规则",
  studentCode: "这个 Raft 运行学生的代码：",
  replacesRule: (functionName) => `函数 ${functionName} 取代了一条内置规则。`,
  replacesAll: "它取代了整个算法。",
  titles: {
    oneVotePerTerm: "每个任期，一个成员只投一票",
    voteOnDiskFirst: "选票先落盘，再发出",
    candidateNotBehind: "候选者的日志不能落后",
    lastTermBeforeLength: "先比最后条目的任期，再比长度",
    oneVotePerMember: "按成员计票，不按消息计票",
    moreThanHalf: "要超过一半，一半不行",
    higherTermEndsLeadership: "领导者见到更高的任期就退位",
    stepDownKeepsVote: "在同一任期退位，选票仍然有效",
    appendNamesPrevious: "日志一致性检查",
    cutOnlyWhereTermsDiffer: "只在任期不同处截断",
    countOnlyOwnTerm: "只有本任期的条目才按副本数提交",
    commitWhatWasCompared: "提交不超过比对过的位置",
    onDiskBeforeAcknowledged: "先落盘，再确认",
    snapshotBeforeCut: "快照安全了，才能截日志",
    readAsksQuorum: "读之前先向多数成员确认",
    oneChangeAtATime: "一次只变更一个成员",
    randomTimeouts: "超时时间随机抽取",
    askBeforeTerm: "有预投票时，先问再开启任期",
    onlyPresentLeaderHoldsOff: "只有当前任期的领导者能阻止选举",
  },
};
