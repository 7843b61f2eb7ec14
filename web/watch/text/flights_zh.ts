// 成员之间的消息，与 `flights_en.ts` 一一对应。

import { entriesText, type FlightStrings } from "./flights_en.ts";

export const flightsZh: FlightStrings = {
  append: (m) =>
    `${
      m.entryCount === 0 ? `没有新条目，提交到 ${m.commit}` : `追加第 ${entriesText(m)} 条`
    }，任期 ${m.term}`,
  appendReply: ({ index, term }, reject) => {
    if (index === 0) return `${reject ? "拒绝" : "追加的响应"}，任期 ${term}`;
    return reject ? `拒绝：第 ${index} 条不匹配` : `已有到第 ${index} 条`;
  },
  vote: ({ term }) => `请求任期 ${term} 的投票`,
  voteReply: ({ term }, reject) => `任期 ${term} ${reject ? "不投票" : "投票"}`,
  preVote: ({ term }) => `任期 ${term} 会投票吗？`,
  preVoteReply: ({ term }, reject) => reject ? "不会投票" : `任期 ${term} 会投票`,
  heartbeat: ({ commit, term }) => `心跳，提交到 ${commit}，任期 ${term}`,
  heartbeatReply: ({ term }) => `收到心跳，任期 ${term}`,
  snapshot: ({ index, term }) => `到第 ${index} 条为止的快照，任期 ${term}`,
  propose: ({ entryCount }) => `给领导者的 ${entryCount} 个提议`,
  readIndex: () => "可以读取吗？",
  readIndexReply: ({ index }) => `可以读到第 ${index} 条`,
  transferLeader: () => "请求移交领导权",
  timeoutNow: ({ term }) => `立即参选，任期 ${term}`,
};
