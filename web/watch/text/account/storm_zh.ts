// 选举接连失败、领导者接连被取代时的中文：条目、“为什么？”和标题，与 `storm_en.ts` 一一对应。

import { byKind } from "#core/base/by_kind.ts";
import type {
  ElectionFailure,
  FailedElections,
  HeartbeatFailure,
  Line,
  ReplacedLeaders,
  Storm,
} from "#core/cluster/account/lines.ts";
import type { StormCause } from "#core/cluster/account/storms.ts";
import { PHRASE_BREAK as B, type Rich } from "#web/text/rich.ts";
import { term } from "../situation_zh.ts";
import { amountOf, durationMs, type Names } from "./words.ts";

/** It begins with the space that separates a number from the word before it. */
export function duration(ms: number, isRough = false): string {
  const { number, isSeconds } = amountOf(ms, isRough);
  return `${isRough ? "约" : ""} ${number} ${isSeconds ? "秒" : "毫秒"}`;
}

export const terms = (first: number, last: number): Rich =>
  first === last ? [term(last)] : [`任期 ${first} 至 ${last} `];

const FAILURES: Readonly<Record<ElectionFailure["kind"], string>> = {
  late: "选票到得太晚",
  lost: "选票在途中丢失",
  together: "计时器几乎同时到期",
  behind: "候选者的日志落后",
};

const HEARTBEATS: Readonly<Record<HeartbeatFailure["kind"] | "mixed", string>> = {
  late: "心跳到得太晚",
  lost: "心跳在途中丢失",
  mixed: "心跳迟到或丢失",
};

const LESSONS: Readonly<Record<ElectionFailure["kind"], string>> = {
  late: "往返时间必须远小于选举超时，选举才能成功。",
  lost: "候选者不会重发请求，只能等计时器到期后重新竞选。",
  together: "候选者的请求要赶在其他计时器到期之前送达，它才能当选。",
  behind: "只有日志足够新的成员才能当选，所以要等它的计时器先到期。",
};

function causeOf({ kind, cause }: StormCause): string {
  if (cause === null) return "";
  if (kind === "failedElections") return `：${B}${FAILURES[cause.kind]}`;
  return `：${B}${HEARTBEATS[cause.isMixed ? "mixed" : cause.kind]}`;
}

export function stormLine(storm: Storm, line: Line): Rich {
  const time = duration(durationMs(line), storm.kind === "failedElections" && storm.latest === null);
  const range = terms(storm.firstTerm, storm.lastTerm);
  const end = `${causeOf(storm)}。`;
  if (storm.kind === "replacedLeaders") {
    return [...range, `的 ${storm.count} 任领导者在${time}内${line.isOpen ? "已" : ""}接连被取代${end}`];
  }
  const lasted = `${line.isOpen ? "已持续" : "持续了"}${time}`;
  return [...range, `的${storm.isPreVote ? "预投票" : "选举"}接连失败，${lasted}${end}`];
}

export function stormHeadline(storm: StormCause): readonly [sentence: string, detail: string] {
  if (storm.kind === "replacedLeaders") {
    return [`领导者不断被取代${causeOf(storm)}。`, storm.cause ? silence(storm.cause) : ""];
  }
  return [`选不出领导者${causeOf(storm) || `：${B}选举接连失败`}。`, storm.cause ? figures(storm.cause) : ""];
}

export function stormWhy(storm: Storm, n: Names): string {
  return (storm.kind === "failedElections" ? whyFailed(storm, n) : whyReplaced(storm)).join("");
}

function whyFailed({ count, cause, failures, latest }: FailedElections, n: Names): readonly string[] {
  if (latest === null) return [`成员的任期增加了 ${count} 次，却都没有报告领导者。成员不会报告原因。`];
  const kinds = Object.keys(failures) as ElectionFailure["kind"][];
  const shares = kinds.sort((a, b) => failures[b]! - failures[a]!)
    .map((kind) => `${failures[kind]} 次是因为${FAILURES[kind]}`);
  return [
    `共有 ${count} 次竞选失败${shares.length > 0 ? `，其中 ${shares.join("，")}` : ""}。`,
    cause ? figures(cause) + LESSONS[cause.kind] : "从选票上看不出共同的原因。",
    `最近一次是 ${n.one(latest.member)} 竞选任期 ${latest.term}：`,
  ];
}

function whyReplaced({ cause }: ReplacedLeaders): readonly string[] {
  return [
    "跟随者在一个选举超时内收不到心跳就会竞选，它更高的任期会让领导者退位。启用 CheckQuorum 时，收到的响应太少，领导者也会主动退位。",
    cause ? silence(cause) : "从心跳上看不出共同的原因。",
  ];
}

function figures(failure: ElectionFailure): string {
  return byKind({
    late: ({ roundTripMs, timeoutMs }) =>
      `一次往返用了 ${roundTripMs} 毫秒，${B}而候选者的选举超时${B}只有 ${timeoutMs} 毫秒。`,
    lost: ({ lostCount, askedCount }) =>
      `${askedCount} 个投票请求中，${B}有 ${lostCount} 个的请求或响应丢失了。`,
    together: ({ apartMs, delayMs }) =>
      `两个计时器${
        apartMs === 0 ? "同时到期" : `到期只差 ${apartMs} 毫秒`
      }，${B}而投票请求 ${delayMs} 毫秒后才送达。`,
    behind: ({ candidate, voter }) =>
      `候选者的日志止于${B}任期 ${candidate.term} 的第 ${candidate.index} 条，${B}投票者的止于${B}任期 ${voter.term} 的第 ${voter.index} 条。`,
  }, failure);
}

function silence({ kind, isReply, waitedMs, tookMs }: HeartbeatFailure): string {
  const waited = `${isReply ? "领导者等多数派的响应" : "跟随者等心跳"}等了 ${waitedMs} 毫秒，${B}`;
  if (kind === "lost") return `${waited}而本该送达的都丢失了。`;
  return tookMs === null ? `${waited}没等到下一个就放弃了。` : `${waited}而下一个 ${tookMs} 毫秒后才到。`;
}
