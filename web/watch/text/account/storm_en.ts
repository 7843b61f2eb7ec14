// Elections and leaders that keep failing, in English: the line, its "Why?", and the headline.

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
import type { Rich } from "#web/text/rich.ts";
import { list, term } from "../situation_en.ts";
import { amountOf, durationMs, type Names } from "./words.ts";

export function duration(ms: number, isRough = false): string {
  const { number, isSeconds } = amountOf(ms, isRough);
  return `${isRough ? "about " : ""}${number} ${isSeconds ? "s" : "ms"}`;
}

export const terms = (first: number, last: number): Rich =>
  first === last ? [term(last)] : [`terms ${first} to ${last}`];

const FAILURES: Readonly<Record<ElectionFailure["kind"], { present: string; past: string }>> = {
  late: { present: "votes arrive too late", past: "votes arrived too late" },
  lost: { present: "votes get lost", past: "votes were lost" },
  together: { present: "the timers run out together", past: "the timers ran out together" },
  behind: { present: "the candidates’ logs are behind", past: "the candidates’ logs were behind" },
};

const HEARTBEATS: Readonly<Record<HeartbeatFailure["kind"] | "mixed", { present: string; past: string }>> = {
  late: { present: "heartbeats arrive too late", past: "heartbeats arrived too late" },
  lost: { present: "heartbeats get lost", past: "heartbeats were lost" },
  mixed: { present: "heartbeats are late or lost", past: "heartbeats were late or lost" },
};

const LESSONS: Readonly<Record<ElectionFailure["kind"], string>> = {
  late: "An election needs a round trip that is well below the election timeout.",
  lost: "A candidate does not repeat a request. It waits for its timer, and starts again.",
  together: "A candidate wins when its request arrives before the other timers run out.",
  behind: "Only a member with an up-to-date log can win, so its timer has to run out first.",
};

function causeOf({ kind, cause }: StormCause, tense: "present" | "past"): string {
  if (cause === null) return "";
  if (kind === "failedElections") return `: ${FAILURES[cause.kind][tense]}`;
  return `: ${HEARTBEATS[cause.isMixed ? "mixed" : cause.kind][tense]}`;
}

export function stormLine(storm: Storm, line: Line): Rich {
  const cause = causeOf(storm, line.isOpen ? "present" : "past");
  const time = duration(durationMs(line), storm.kind === "failedElections" && storm.latest === null);
  const range = terms(storm.firstTerm, storm.lastTerm);
  if (storm.kind === "replacedLeaders") {
    return [
      `${storm.count} leaders ${line.isOpen ? "have been" : "were"} replaced in ${time}, in `,
      ...range,
      `${cause}.`,
    ];
  }
  const failed = line.isOpen ? "have been failing" : "failed";
  return storm.isPreVote
    ? ["Pre-votes for ", ...range, ` ${failed} for ${time}${cause}.`]
    : [`Elections ${failed} for ${time}, in `, ...range, `${cause}.`];
}

export function stormHeadline(storm: StormCause): readonly [sentence: string, detail: string] {
  const cause = causeOf(storm, "present");
  if (storm.kind === "replacedLeaders") {
    return [`No leader lasts${cause}.`, storm.cause ? silence(storm.cause) : ""];
  }
  return [`No leader${cause || ": elections keep failing"}.`, storm.cause ? figures(storm.cause) : ""];
}

export function stormWhy(storm: Storm, n: Names): string {
  return (storm.kind === "failedElections" ? whyFailed(storm, n) : whyReplaced(storm)).join(" ");
}

function whyFailed({ count, cause, failures, latest }: FailedElections, n: Names): readonly string[] {
  if (latest === null) {
    return [
      `The members’ term rose ${count} times, and none of them reported a leader. They do not report why.`,
    ];
  }
  const kinds = Object.keys(failures) as ElectionFailure["kind"][];
  const shares = kinds.sort((a, b) => failures[b]! - failures[a]!)
    .map((kind) => `${failures[kind] === count ? "all" : failures[kind]} because ${FAILURES[kind].past}`);
  return [
    `${count} campaigns failed${shares.length > 0 ? `: ${list(shares)}` : ""}.`,
    cause ? `${figures(cause)} ${LESSONS[cause.kind]}` : "The votes show no cause that most of them share.",
    `The latest campaign was ${n.one(latest.member)}’s, for term ${latest.term}:`,
  ];
}

function whyReplaced({ cause }: ReplacedLeaders): readonly string[] {
  return [
    "A follower that hears no heartbeat for one election timeout campaigns, and its higher term deposes the leader. With CheckQuorum, a leader that gets too few replies also steps down.",
    cause ? silence(cause) : "The heartbeats show no cause that most of these replacements share.",
  ];
}

function figures(failure: ElectionFailure): string {
  return byKind({
    late: ({ roundTripMs, timeoutMs }) =>
      `A round trip took ${roundTripMs} ms, and the candidate’s timeout was only ${timeoutMs} ms.`,
    lost: ({ lostCount, askedCount }) =>
      `Of ${askedCount} requests for a vote, ${lostCount} were lost, or their replies were.`,
    together: ({ apartMs, delayMs }) =>
      `Two timers ran out ${
        apartMs === 0 ? "at once" : `${apartMs} ms apart`
      }, and a request for a vote arrived only after ${delayMs} ms.`,
    behind: ({ candidate, voter }) =>
      `A candidate’s log ended at entry ${candidate.index} of term ${candidate.term}, and a voter’s at entry ${voter.index} of term ${voter.term}.`,
  }, failure);
}

function silence({ kind, isReply, waitedMs, tookMs }: HeartbeatFailure): string {
  const waited = isReply
    ? `A leader waited ${waitedMs} ms for a quorum’s replies`
    : `A follower waited ${waitedMs} ms for a heartbeat`;
  if (kind === "lost") return `${waited}, but those that were due had been lost.`;
  return tookMs === null
    ? `${waited}, and gave up before the next one came.`
    : `${waited}, and the next came after ${tookMs} ms.`;
}
