// What has happened to a cluster's clients, as lines of its account. Each rests on what the members have reported.

import type { MemberId } from "../../base/ids.ts";
import type { Activity, EndedWatches } from "../../member/view/client_report.ts";

/** A line names this many leases or ranges, and counts the rest. */
export const NAMED_COUNT_MAX = 3;

export type ClientFact =
  & { readonly count: number; readonly names: readonly string[] }
  & (
    | LeasesEnded
    /** After its lease had expired, a key was written again with a new one. */
    | { readonly kind: "registered" }
    /** `isPartial`: the members have not listed all their leases. */
    | { readonly kind: "moved"; readonly from: MemberId; readonly to: MemberId; readonly isPartial: boolean }
    | SilentWatches
    | { readonly kind: "resumed"; readonly member: MemberId }
    | { readonly kind: "watchesEnded"; readonly member: MemberId; readonly why: EndedWatches["why"] }
    /** Of the `count` requests, the clients gave up on `abandonedCount`. The member failed the others. */
    | {
      readonly kind: "failed";
      readonly member: MemberId;
      readonly activity: Activity;
      readonly abandonedCount: number;
      readonly wasLeaderless: boolean;
    }
  );

export interface LeasesEnded {
  readonly kind: "leasesEnded";
  readonly how: "expired" | "revoked" | "unknown";
  readonly keyCount: number;
  /** What the names are. A lease without keys is named by the key that it had, if that is known. */
  readonly namedBy: "key" | "formerKey" | "id";
  /** In seconds; 0 if it is not known, or differs between the leases. */
  readonly ttl: number;
  /** Null unless they have expired. */
  readonly cause: ExpiryCause | null;
}

export type ExpiryCause =
  /** `stuckForMs` is the time from the first renewal without a confirmation to the expiry. */
  | {
    readonly kind: "stuck";
    readonly member: MemberId;
    readonly wasLeaderless: boolean;
    readonly stuckForMs: number;
  }
  | { readonly kind: "noRenewal" }
  /** These members' traces have gaps. `lastAt` had confirmed the last renewal that is known. */
  | { readonly kind: "unreported"; readonly members: readonly MemberId[]; readonly lastAt: MemberId | null }
  /** A member had stuck renewals, and has not named their leases. */
  | { readonly kind: "unlisted" };

export interface SilentWatches {
  readonly kind: "silent";
  readonly member: MemberId;
  /** The member that has applied more, and by how many revisions. */
  readonly ahead: MemberId;
  readonly revisionCount: number;
  /**
   * "changed": a key in their range has changed. "unresponsive": the same, but the member has stopped reporting.
   * "behind": the traces do not tell whether one has.
   */
  readonly evidence: "changed" | "unresponsive" | "behind";
}

/** Facts with the same topic share a line. */
export function topicOf(fact: ClientFact): string {
  switch (fact.kind) {
    case "leasesEnded":
      return JSON.stringify([fact.how, fact.namedBy, { ...fact.cause, stuckForMs: 0, lastAt: null }]);
    case "registered":
      return fact.kind;
    case "moved":
      return `${fact.kind} ${fact.from} ${fact.to}`;
    case "silent":
      return `${fact.kind} ${fact.member} ${fact.evidence}`;
    case "resumed":
      return `${fact.kind} ${fact.member}`;
    case "watchesEnded":
      return `${fact.kind} ${fact.member} ${fact.why}`;
    case "failed":
      return `${fact.kind} ${fact.member} ${fact.activity}`;
  }
}

/** Two facts of one topic as one. Its times are those of the first. */
export function combined(first: ClientFact, next: ClientFact): ClientFact {
  const names = [...new Set([...first.names, ...next.names])].slice(0, NAMED_COUNT_MAX);
  const both = { names, count: first.count + next.count };
  if (first.kind === "leasesEnded" && next.kind === "leasesEnded") {
    const ttl = first.ttl === next.ttl ? first.ttl : 0;
    const { cause } = first, other = next.cause;
    const hasOtherCarrier = cause?.kind === "unreported" && other?.kind === "unreported" &&
      cause.lastAt !== other.lastAt;
    return {
      ...first,
      ...both,
      cause: hasOtherCarrier ? { ...cause, lastAt: null } : cause,
      ttl,
      keyCount: first.keyCount + next.keyCount,
    };
  }
  if (first.kind === "failed" && next.kind === "failed") {
    const abandonedCount = first.abandonedCount + next.abandonedCount;
    return { ...first, ...both, abandonedCount, wasLeaderless: first.wasLeaderless || next.wasLeaderless };
  }
  if (first.kind === "moved" && next.kind === "moved") {
    return { ...first, ...both, isPartial: first.isPartial || next.isPartial };
  }
  return { ...first, ...both };
}

/** Whether a program has lost a lease or a change. */
export function isLoss(fact: ClientFact): boolean {
  return fact.kind === "silent" ||
    (fact.kind === "leasesEnded" && fact.how === "expired" && fact.namedBy !== "id");
}
