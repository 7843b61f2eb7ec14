// The sentences that scenarios print. Users' scenario files contain them as expected output, so they must
// never change. Wherever the page's wording differs, this table overrides it with the released wording.

import { reasonText } from "../../member/trace_text.ts";
import { campaign, count, describeVoteReason, ENGLISH, tally } from "./sentences_en.ts";
import { CHINESE, list } from "./sentences_zh.ts";
import type { CampaignCause, Sentences } from "./sentences.ts";

export const SCENARIO_ENGLISH: Sentences = {
  ...ENGLISH,
  "disk.durable": ({ member, index }) =>
    `${member}'s write is on disk. Its log is safe there up to entry ${index}.`,
  "role.leads": ({ member, term, waitsForClients }) =>
    `${member} leads term ${term}.${waitsForClients ? "" : " It starts with an empty entry."}`,
  "role.asksFirst": ({ member, term, cause }) => [
    campaign(member, cause, "timer ran out"),
    ` It asks whether it could win term ${term}.`,
  ],
  "role.asks": ({ member, term, cause, again }) => {
    if (cause === "preVote") {
      return [`A quorum would vote for ${member}.`, ` It asks for votes in term ${term}.`];
    }
    if (again) return [`Nobody won term ${term - 1}.`, ` ${member} asks for votes in term ${term}.`];
    return [campaign(member, cause, "timer ran out"), ` It asks for votes in term ${term}.`];
  },
  "role.leaderless": ({ member, term }) => `${member} is a follower in term ${term} and knows no leader.`,
  "quorum.lost": ({ member }) => `${member} has heard no quorum for an election timeout.`,
  "vote.ignored": ({ member, leader, ticks }) =>
    member === leader
      ? `${member} leads, so it ignores a request for votes.`
      : `${member} ignores a request for votes: it heard its leader ${leader} ${count(ticks, "tick")} ago.`,
  "vote.no": ({ member, candidate, term, reason }) =>
    `${member} says no to ${candidate} in term ${term}: ${describeVoteReason(reason)}.`,
  "tally.own": ({ member, have, needed, pre }) => [
    `${member} ${pre ? "would vote for" : "says yes to"} itself.`,
    ` It has ${tally(have, needed, pre)}.`,
  ],
  "tally.yes": ({ member, voter, have, needed, pre }) => [
    `${voter} ${pre ? "would say yes" : "says yes"}.`,
    ` ${member} has ${tally(have, needed, pre)}.`,
  ],
  "tally.no": ({ member, voter, have, needed, pre }) => [
    `${voter} ${pre ? "would say no" : "says no"}.`,
    ` ${member} has ${tally(have, needed, pre)}.`,
  ],
  "log.committed": ({ member, index }) =>
    `${member} knows that entry ${index} and all before it are committed.`,
  "peer.replicated": ({ member, peer, match, next }) =>
    `${member} knows ${peer} holds entry ${match} and sends ${next} next.`,
  "refused": ({ member, what, why }) => `${member} turns down ${what}: ${reasonText(why)}.`,
  "config.empty": ({ member }) => `${member} knows of no voters yet.`,
  "promise.entries": ({ member, index }) => `${member} has told the leader that it holds entry ${index}.`,
};

export const SCENARIO_CHINESE: Sentences = {
  ...CHINESE,
  "role.leads": ({ member, term, waitsForClients }) =>
    waitsForClients
      ? `${member} 成为任期 ${term} 的领导者。`
      : [`${member} 成为任期 ${term} 的领导者，`, `先写下一条空日志。`],
  "role.asksFirst": ({ member, term, cause }) => [
    campaignZh(member, cause),
    `它先问大家：自己能否赢得任期 ${term}。`,
  ],
  "role.asks": ({ member, term, cause, again }) => {
    if (cause === "preVote") return [`法定人数愿意投票给 ${member}。`, requestZh(term)];
    if (again) {
      return [`任期 ${term - 1} 没有人当选。`, `${member} 请求大家在任期 ${term} 投票给自己。`];
    }
    return [campaignZh(member, cause), requestZh(term)];
  },
  "role.seesTerm": ({ member, term, led }) =>
    led ? `${member} 看到任期 ${term}，于是退位。` : `${member} 看到任期 ${term}，成为跟随者。`,
  "role.leaderless": ({ member, term }) => `${member} 在任期 ${term} 是跟随者，还不知道谁是领导者。`,
  "quorum.lost": ({ member }) => `${member} 在一个选举超时内听不到法定人数。`,
  "vote.ignored": ({ member, leader, ticks }) =>
    member === leader
      ? `${member} 正在领导，不理会拉票。`
      : `${member} 不理会拉票：它在 ${ticks} 个滴答前还听到领导者 ${leader}。`,
  "timer.set": ({ member, ticks }) => `${member} 等领导者 ${ticks} 个滴答。`,
  "log.committed": ({ member, index }) => `${member} 知道第 ${index} 条及之前的日志都已提交。`,
  "log.applied": ({ member, index, revision }) =>
    `${member} 应用到第 ${index} 条，数据到了修订版 ${revision}。`,
  "peer.probed": ({ member, peer, match, next }) =>
    `${member} 在找 ${peer} 的日志从哪里开始不同：${match} 相同，下一条试 ${next}。`,
  "peer.replicated": ({ member, peer, match, next }) =>
    `${member} 知道 ${peer} 已有第 ${match} 条，接着发第 ${next} 条。`,
  "config.joint": ({ member, voters, outgoing }) =>
    `${member} 需要两边的法定人数：${list(voters)}，以及 ${list(outgoing)}。`,
  "refused": ({ member, what, why }) => `${member} 不接受 ${what}：${reasonText(why)}。`,
  "config.empty": ({ member }) => `${member} 还不知道有哪些投票成员。`,
  "disk.recovered": ({ member, term, entryCount, snapshotIndex, tornBytes }) => {
    const snapshot = snapshotIndex > 0 ? `、到第 ${snapshotIndex} 条为止的快照和` : " 和";
    const torn = tornBytes > 0 ? `末尾没写完的 ${tornBytes} 字节已剪掉。` : "";
    const read = `任期 ${term}${snapshot} ${entryCount} 条日志都从磁盘读回。`;
    return [`${member} 回来了。`, `${read}${torn}`];
  },
  "disk.durable": ({ member, index }) => `${member} 写完了，第 ${index} 条及之前的日志都在磁盘上。`,
  "promise.entries": ({ member, index }) => `${member} 已告诉领导者：第 ${index} 条在自己的磁盘上。`,
  "promise.term": ({ member, term }) => `${member} 已在任期 ${term} 作答。`,
  "snapshot.taken": ({ member, index }) => `${member} 把前 ${index} 条日志收进快照。`,
  "snapshot.installed": ({ member, index }) => `${member} 装入领导者的快照，到第 ${index} 条为止。`,
  "stopped": ({ member, why }) => [`${member} 停止：`, `${reasonText(why)}。`],
  "client.answered": ({ member, outcome }) => `${member} 答复客户端：${outcome}。`,
};

function requestZh(term: number): string {
  return `它请求大家在任期 ${term} 投票给自己。`;
}

function campaignZh(member: string, cause: CampaignCause): string {
  return {
    timer: `${member} 的计时器走完了。`,
    operator: `我们让 ${member} 参加竞选。`,
    transfer: `领导者把位置让给 ${member}。`,
  }[cause];
}
