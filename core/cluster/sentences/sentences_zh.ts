// 中文。现在时；先成员，再原因，后结果；数字用阿拉伯数字。用词与页面相同，见 web/text/zh.ts。

import { type ByKind, byKind } from "../../base/by_kind.ts";
import { abbreviate } from "../../base/abbreviate.ts";
import { actionInChinese } from "./actions_zh.ts";
import type { TraceReason } from "../../member/trace_text.ts";
import { type CampaignCause, PHRASE_BREAK as B, type Sentences } from "./sentences.ts";

export const CHINESE: Sentences = {
  "role.leads": ({ member, term, waitsForClients }) =>
    waitsForClients
      ? `任期 ${term} 的领导者${B}是 ${member}。`
      : [`任期 ${term} 的领导者${B}是 ${member}。`, `${B}它先写入一条${B}空条目。`],
  "role.asksFirst": ({ member, term, cause }) => [
    campaign(member, cause),
    `${B}它为任期 ${term} ${B}请求预投票。`,
  ],
  "role.asks": ({ member, term, cause, again }) => {
    const request = `${B}它在任期 ${term} ${B}请求投票。`;
    if (cause === "preVote") return [`多数成员愿意${B}投票给 ${member}。`, request];
    if (again) return [`任期 ${term - 1} 没有候选者当选。`, `${B}${member} 在任期 ${term} ${B}请求投票。`];
    return [campaign(member, cause), request];
  },
  "role.starts": ({ member, term }) => `${member} 在任期 ${term} 以跟随者身份启动。`,
  "role.stepsDown": ({ member, term }) => [`${member} 退位，`, `${B}留在任期 ${term} ${B}做跟随者。`],
  "role.seesTerm": ({ member, term, led }) =>
    led ? `${member} 见到任期 ${term}，于是退位。` : `${member} 见到任期 ${term}，成为跟随者。`,
  "role.gaveUp": ({ member, term }) => `${member} 结束竞选，在任期 ${term} 做跟随者。`,
  "role.follows": ({ member, term, leader }) => `${member} 在任期 ${term} 跟随 ${leader}。`,
  "role.leaderless": ({ member, term }) => `${member} 在任期 ${term} 是跟随者，目前没有领导者。`,
  "quorum.lost": ({ member }) => `${member} 在一个选举超时内${B}没有收到多数成员的响应。`,
  "vote.ignored": ({ member, leader, ticks }) =>
    member === leader
      ? `${member} 是领导者，忽略投票请求。`
      : `${member} 忽略投票请求：它在 ${ticks} 个 tick 前收到过领导者 ${leader} 的消息。`,
  "timer.set": ({ member, ticks }) => `${member} 等待领导者的消息，最多 ${ticks} 个 tick。`,
  "vote.yes": ({ member, candidate, term }) => `${member} 在任期 ${term} 投票给 ${candidate}。`,
  "vote.no": ({ member, candidate, term, reason }) =>
    `${member} 在任期 ${term} 拒绝投票给 ${candidate}：${because(reason)}。`,
  "preVote.yes": ({ member, candidate, term }) => `${member} 愿意在任期 ${term} 投票给 ${candidate}。`,
  "preVote.no": ({ member, candidate, term, reason }) =>
    `${member} 不愿在任期 ${term} 投票给 ${candidate}：${because(reason)}。`,
  "tally.own": ({ member, have, needed, pre }) => [
    `${member} ${pre ? "愿意投票" : "投票"}给自己。`,
    tally(member, have, needed),
  ],
  "tally.yes": ({ member, voter, have, needed, pre }) => [
    `${voter} ${pre ? "会同意" : "同意"}。`,
    tally(member, have, needed),
  ],
  "tally.no": ({ member, voter, have, needed, pre }) => [
    `${voter} ${pre ? "不会同意" : "不同意"}。`,
    tally(member, have, needed),
  ],
  "log.appended": ({ member, first, last, term }) =>
    `${member} 追加任期 ${term} 的${entries(first, last)}日志。`,
  "log.overwritten": ({ member, first, last }) => [
    `${member} 的${entries(first, last)}${B}从未提交，`,
    `${B}被领导者的日志覆盖。`,
  ],
  "log.replaced": ({ member, first, last }) => `${member} 的${entries(first, last)}${B}被领导者的日志覆盖。`,
  "log.repaired": ({ member, writes, first, last }) => [
    `${member} 丢弃从未提交的 ${
      writes.length > 3 ? `${writes.length} 次写入` : writes.map((one) => abbreviate(one)).join("、")
    }，`,
    `换上${entries(first, last)}。`,
  ],
  "probe.offer": ({ member, peer, index, term }) =>
    index === 0
      ? `${member} 把整份日志发给 ${peer}。`
      : `${member} 问 ${peer}：你有任期 ${term} 的第 ${index} 条吗？`,
  "probe.rejection": ({ member, index, term }) =>
    term === null
      ? `${member} 拒绝：它没有第 ${index} 条。`
      : `${member} 拒绝：它的第 ${index} 条属于任期 ${term}。`,
  "probe.backUp": ({ member, peer, index }) =>
    index === 0
      ? `${member} 退回开头，把整份日志发给 ${peer}。`
      : [`${member} 退回到第 ${index} 条，`, `把其后的条目发给 ${peer}。`],
  "log.committed": ({ member, index }) => `在 ${member} 上，第 ${index} 条及之前的日志都已提交。`,
  "write.committed": ({ label, disks, size }) => [
    `${abbreviate(label)} 已提交：${B}${size} 个成员中有 ${disks} 个${B}已落盘。`,
    `${B}客户端收到响应。`,
  ],
  "log.applied": ({ member, index, revision }) =>
    `${member} 已应用到第 ${index} 条，修订版本为 ${revision}。`,
  "peer.probed": ({ member, peer, match, next }) =>
    `${member} 正在查找 ${peer} 的日志从哪里开始不同：到第 ${match} 条为止相同，接着试第 ${next} 条。`,
  "peer.replicated": ({ member, peer, match, next }) =>
    `${peer} 已有第 ${match} 条，${member} 接着发第 ${next} 条。`,
  "peer.snapshot": ({ member, peer, next }) => `${member} 要先给 ${peer} 发快照，再发第 ${next} 条。`,
  "config": ({ member, voters, learners }) =>
    `${member} 认定的投票成员是 ${list(voters)}${
      learners.length === 0 ? "" : `，学习者是 ${list(learners)}`
    }。`,
  "config.joint": ({ member, voters, outgoing }) =>
    `${member} 同时需要两组成员各自的多数：${list(voters)}，以及 ${list(outgoing)}。`,
  "config.empty": ({ member }) => `${member} 还没有成员列表。`,
  "refused": ({ member, what, why }) => [
    `${member} ${B}拒绝${REFUSED[what] ?? "一条消息"}：`,
    `${B}${because(why)}。`,
  ],
  "disk.empty": ({ member }) => `${member} 从空磁盘启动。`,
  "disk.recovered": ({ member, term, entryCount, snapshotIndex, tornBytes }) => {
    const snapshot = snapshotIndex > 0 ? `、到第 ${snapshotIndex} 条为止的快照和` : " 和";
    const torn = tornBytes > 0 ? `末尾不完整的 ${tornBytes} 字节已截掉。` : "";
    const read = `${B}任期 ${term}${snapshot} ${entryCount} 条日志${B}都从磁盘读回。`;
    return [`${member} 恢复运行。`, `${read}${B}${torn}`];
  },
  "disk.writing": ({ member, bytes }) => `${member} 正在写入 ${bytes} 字节。`,
  "disk.durable": ({ member, index }) => `${member} 写入完成，第 ${index} 条及之前的日志都已落盘。`,
  "promise.vote": ({ member, candidate, term }) => `${member} 已承诺在任期 ${term} 投票给 ${candidate}。`,
  "promise.entries": ({ member, index }) => `${member} 已向领导者确认：第 ${index} 条已落盘。`,
  "promise.term": ({ member, term }) => `${member} 已在任期 ${term} 作出响应。`,
  "snapshot.taken": ({ member, index }) => `${member} 为前 ${index} 条日志生成快照。`,
  "snapshot.sent": ({ member, index, peer }) => `${member} 给 ${peer} 发送快照，到第 ${index} 条为止。`,
  "snapshot.installed": ({ member, index }) => `${member} 安装领导者的快照，到第 ${index} 条为止。`,
  "read.confirmed": ({ member, reader }) => `领导者 ${member} 允许 ${reader} 响应读取。`,
  "client.asked": ({ member, what }) => `客户端请求 ${member}：${what}。`,
  "client.answered": ({ member, outcome }) => `${member} 响应客户端：${outcome}。`,
  "stopped": ({ member, why }) => [`${member} 停止：`, `${because(why)}。`],
  "action": ({ verb, names }) => actionInChinese(verb, names),
};

/** 拒绝的是什么；其余都是成员之间的消息。 */
const REFUSED: Readonly<Record<string, string>> = {
  campaign: "发起选举",
  confChange: "成员变更",
  propose: "写入",
  readIndex: "读取",
  snapshot: "快照",
  transferLeader: "移交领导权",
  forgetLeader: "忘记领导者",
};

export function because(reason: TraceReason): string {
  return byKind(REASONS, reason);
}

const incomplete = () => "消息的内容不完整";

const REASONS: ByKind<TraceReason, [], string> = {
  upToDate: () => "候选者的日志足够新",
  votedFor: ({ member }) => `它已投给 ${member}`,
  follows: ({ member }) => `它正跟随 ${member}`,
  newerLog: ({ own, candidate }) =>
    `它的日志到 ${own.term}/${own.index}，候选者的只到 ${candidate.term}/${candidate.index}`,
  newerTerm: ({ term }) => `它已在任期 ${term}`,
  noQuorum: () => "它没有收到多数成员的响应",
  inLease: ({ member }) => `它刚收到过 ${member} 的消息`,
  noLeader: () => "它不知道谁是领导者",
  mayNotCampaign: () => "它不是投票成员，或正在安装快照",
  changeNotApplied: () => "还有已提交的成员变更没有应用",
  changePending: ({ index, applied }) => `前 ${index} 条里可能还有没应用的变更，它只应用到第 ${applied} 条`,
  isJoint: () => "必须先退出联合配置",
  isNotJoint: () => "当前不是联合配置",
  leaderRemoved: () => "它已不是集群成员",
  transferring: ({ member }) => `正在向 ${member} 移交领导权`,
  noVoter: ({ member }) => `${member} 不是投票成员`,
  proposalsWait: ({ bytes }) => `已有 ${bytes} 字节的提议在等待提交`,
  readsWait: () => "等待中的读取太多",
  readsByLease: () => "读取依赖领导者的租约",
  stranger: () => "发送者不在成员列表里",
  forOther: ({ member }) => `消息是发给 ${member} 的`,
  fromItself: () => "消息声称来自它自己",
  noTerm: incomplete,
  noRead: incomplete,
  noProposal: incomplete,
  noSnapshot: incomplete,
  gap: () => "消息里的条目不连续",
  removed: () => "它已被移出集群",
  diskFailed: ({ error }) => `磁盘出错（${error}）`,
  violation: ({ error }) => `内部检查失败（${error}）`,
  other: ({ text }) => text,
};

function tally(member: string, have: number, needed: number): string {
  return `${B}${member} 需要 ${needed} 票，${B}现在有 ${have} 票。`;
}

function campaign(member: string, cause: CampaignCause): string {
  return {
    timer: `${member} 的选举计时器到期。`,
    operator: `我们让 ${member} 发起选举。`,
    transfer: `领导者把领导权交给 ${member}。`,
  }[cause];
}

function entries(first: number, last: number): string {
  return first === last ? `第 ${first} 条` : `第 ${first} 至 ${last} 条`;
}

function list(names: readonly string[]): string {
  return names.join("、");
}
