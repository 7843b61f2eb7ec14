// 违反 Raft 不变式的具体情形，与 `reasons.ts` 一一对应。

import type { ViolationPhrases } from "./reasons.ts";

export const BREACHES_ZH: ViolationPhrases = {
  leadsToo: (member, term, other) =>
    `${member} 当选任期 ${term} 的领导者，而这个任期已经有过领导者：${other}。`,
  sendsAsLeaderToo: (member, term, other) => `任期 ${term} 有两个领导者：${other} 和 ${member}。`,
  leadsWithout: (member, term, index, entryTerm) =>
    `${member} 当选任期 ${term} 的领导者，但缺少任期 ${entryTerm} 已提交的第 ${index} 条。`,
  cutsCommitted: (member, index, term, other) =>
    `${member} 删除了任期 ${term} 的第 ${index} 条，而 ${other} 已确认它提交。`,
  logsDiffer: (index, term, a, b) => `任期 ${term} 的第 ${index} 条或它之前的条目，在 ${a} 和 ${b} 上不同。`,
  committedTwice: (index, term, a, otherTerm, b) =>
    `第 ${index} 条在 ${a} 上以任期 ${term} 提交过，在 ${b} 上却以任期 ${otherTerm} 提交。`,
  entriesDiffer: (index, term, entry, otherEntry, other) =>
    `任期 ${term} 的第 ${index} 条在这里是 ${entry}，在 ${other} 上是 ${otherEntry}。`,
  termFell: (member, before, now) => `${member} 的任期从 ${before} 变小到 ${now}。`,
  commitFell: (member, before, now) => `${member} 的提交索引从 ${before} 变小到 ${now}。`,
  voteChanged: (member, term, before, now) => `${member} 在任期 ${term} 先投给 ${before}，又投给 ${now}。`,
  cannotComeBack: (member, why) => `${member} 无法重启：${why}`,
  termForgotten: (member, term, now) => `${member} 在任期 ${term} 作过响应，重启后却在任期 ${now}。`,
  voteForgotten: (member, vote, term, now) =>
    `${member} 在任期 ${term} 投给了 ${vote}，重启后的记录却是 ${now}。`,
  entryForgotten: (member, index, term) => `${member} 确认过任期 ${term} 的第 ${index} 条，重启后却没有它。`,
  staleResponse: (member, revision, newest) =>
    `${member} 响应的修订版本是 ${revision}，而在请求发出之前，已有客户端收到了修订版本 ${newest}。`,
  keysDiffer: (member, index, hash, other) =>
    `应用到第 ${index} 条时，${member} 的键值与其他成员不同（哈希 ${hash} 和 ${other}）。`,
};
