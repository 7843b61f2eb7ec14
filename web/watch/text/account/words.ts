// What each language provides to phrase an account, and the parts of a line that need no language.

import { ETCD_ERRORS } from "#core/base/etcd_error.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { Reason } from "#core/base/reason.ts";
import type { Fate, Heading, Line, LoadCounts, Outcome, Parts } from "#core/cluster/account/lines.ts";
import type { StormCause } from "#core/cluster/account/storms.ts";
import type { LogPosition } from "#core/member/raft/log_position.ts";
import type { Rich } from "#web/text/rich.ts";

export interface Names {
  one(member: MemberId): string;
  /** As a list, in the order of the names. */
  all(members: readonly MemberId[]): string;
  reason(why: Reason): string;
}

export interface AccountWords {
  /**
   * Null for an action that is phrased like its event.
   * @param isScripted the action is not this visitor's, so its heading does not say "You".
   */
  heading(heading: Heading, names: Names, isScripted?: boolean): string | null;
  line(line: Line, names: Names): Rich;
  /** One line for several requests of one kind with equal outcomes. */
  series(lines: readonly Line[], names: Names): Rich;
  stormHeadline(storm: StormCause): readonly [sentence: string, detail: string];
  /** A word or two beside a request's heading. */
  fate(fate: Fate): string;
  counts(counts: LoadCounts): string;
  /** The paragraph under "Why?". */
  why(outcome: Outcome, names: Names): string;
  /** What follows a member's name in the table under it. */
  part(part: Parts[number], outcome: Outcome, names: Names): string;
  readonly labels: {
    readonly why: string;
    readonly hide: string;
    readonly replay: string;
    readonly nextStep: string;
    readonly backToNow: string;
    readonly rule: string;
    readonly empty: string;
    readonly noPast: string;
    readonly newest: string;
    dropped(count: number): string;
    moreRequests(count: number): string;
    moreLines(count: number): string;
    /** For listeners, in place of what would take too long to say. */
    readonly manyRequests: string;
    unspoken(count: number): string;
    loadEnded(counts: string): string;
  };
}

export function partsOf(outcome: Outcome): Parts {
  // Only a refusal for want of contacts is explained by them.
  if (
    outcome.kind === "refused" &&
    !["unhealthy", "memberNotEnoughStarted", "noLeader"].includes(refusalOf(outcome.error))
  ) return [];
  const detail = detailOf(outcome);
  return "tally" in detail ? detail.tally.parts : "parts" in detail ? detail.parts : [];
}

/** The entry that a line is about. */
export function entryOf(outcome: Outcome): LogPosition | null {
  if (outcome.kind === "discard") {
    return outcome.conflict && { index: outcome.first, term: outcome.conflict.newTerm };
  }
  const detail = detailOf(outcome);
  return "entry" in detail ? detail.entry : null;
}

/** The later entry whose copies a line counts, if it is about an older term's entry. */
export function deciderOf(outcome: Outcome): LogPosition | null {
  const detail = detailOf(outcome);
  return "decider" in detail ? detail.decider : null;
}

function detailOf(outcome: Outcome) {
  if (outcome.kind === "stepDown") return outcome.why;
  if (outcome.kind === "failedElections") return outcome.latest ?? outcome;
  if (outcome.kind === "committed") return outcome.commit ?? outcome;
  if (outcome.kind === "read") return outcome.basis;
  return "progress" in outcome ? outcome.progress : outcome;
}

const REFUSALS = [
  "noSpace",
  "unhealthy",
  "memberNotEnoughStarted",
  "noLeader",
  "notLeader",
  "learnerNotReady",
] as const;

export function refusalOf(error: string): typeof REFUSALS[number] | "other" {
  return REFUSALS.find((kind) => ETCD_ERRORS[kind].message === error) ?? "other";
}

/** Whether any voter other than the candidate is known to have answered. */
export function hasAnswers(parts: Parts): boolean {
  return parts.some(({ kind }) =>
    !/^(ownVote.*|down|starting|paused|cut|lossy|unanswered|reply.*)$/.test(kind)
  );
}

/** The member at which all these one-way links end, or begin. */
export function commonEnd(
  { links }: Extract<Heading, { kind: "cut" | "mend" }>,
  end: "from" | "to",
): MemberId | null {
  return links.every((link) => link.isOneWay && link[end] === links[0]![end]) ? links[0]![end] : null;
}

/** Null if there are too many to list. */
export function linkNames(
  { links }: Extract<Heading, { kind: "cut" | "mend" }>,
  { one }: Names,
): string[] | null {
  return links.length > 4
    ? null
    : links.map(({ from, to, isOneWay }) => one(from) + (isOneWay ? "→" : "–") + one(to));
}

/** Whether a failed write is known to be in no log, and on its way to none. */
export function isLost({ how, progress }: Extract<Outcome, { kind: "failed" }>): boolean {
  return progress.kind === "discarded" || progress.kind === "unreceived" ||
    (how === "timeout" && progress.kind === "noLeader");
}

const NAMED_WRITE_COUNT_MAX = 4;

/**
 * The writes of a series, such as "x=3", or of a long one the first and the last. They are no range: a write
 * between two of them may have had another outcome.
 */
export function namedWrites(series: readonly Line[]): readonly string[] {
  const named = series.length > NAMED_WRITE_COUNT_MAX ? [series[0]!, series.at(-1)!] : series;
  return named.map(({ request }) => {
    const { summary } = request!;
    return summary.kind === "put" ? `${summary.key}=${summary.value}` : "";
  });
}

/**
 * A time with about three digits, such as 412 ms, 1.26 s or 30.5 s.
 * @param isRough it was measured on a real cluster, and gets two digits.
 */
export function amountOf(
  ms: number,
  isRough = false,
): { readonly number: string; readonly isSeconds: boolean } {
  if (isRough) return { number: Math.max(ms / 1_000, 0.1).toFixed(ms < 10_000 ? 1 : 0), isSeconds: true };
  if (ms < 1_000) return { number: String(ms), isSeconds: false };
  const digitCount = ms < 10_000 ? 2 : ms < 100_000 ? 1 : 0;
  return { number: (ms / 1_000).toFixed(digitCount), isSeconds: true };
}

export function durationMs({ fromMs, atMs }: Line): number {
  return Math.max(1, Math.round(atMs - fromMs));
}
