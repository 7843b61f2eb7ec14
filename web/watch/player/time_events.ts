// Classifies events: which ones get a mark on the time bar,
// and where two runs differ.

import type { Role } from "#core/member/raft/types.ts";
import { type ClusterEvent, isClockEvent } from "#core/cluster/events.ts";
import type { TrackMark } from "./time_track.ts";
import type { Cluster } from "#workers/browser/cluster.ts";
import { eventKey } from "#core/member/trace.ts";

type Lane = { readonly cluster: Cluster };

/** Bookkeeping that is neither compared nor listed as a cause. */
const SKIPPED_KINDS: ReadonlySet<string> = new Set([
  "writeIssued",
  "promised",
  "progress",
  "electionTimer",
  "responded",
  "readConfirmed",
  "probe",
  "config",
]);

export function isSignificant(one: ClusterEvent): boolean {
  return !SKIPPED_KINDS.has(one.event.kind) && !isClockEvent(one);
}

export function isInteresting(event: ClusterEvent): boolean {
  const mark = markOf(event);
  return mark !== null && mark !== "commit" && mark !== "voteYes";
}

/**
 * The mark of an event on the time bar; null for none. Only the leader's commit gets one, because followers
 * commit the same entries later.
 */
export function markOf({ event }: ClusterEvent, byLeader = true): TrackMark | null {
  switch (event.kind) {
    case "role":
      return ROLE_MARKS[event.role] ?? null;
    case "voteCast":
      return event.granted && !event.pre ? "voteYes" : null;
    case "committed":
      return byLeader ? "commit" : null;
    case "requested":
      return "request";
    case "snapshot":
      return event.what === "sent" ? null : "snapshot";
    case "operator":
      return VERB_MARKS[event.verb] ?? null;
    default:
      return null;
  }
}

const ROLE_MARKS: Readonly<Partial<Record<Role, TrackMark>>> = {
  leader: "leader",
  candidate: "candidate",
  preCandidate: "preVote",
};

const VERB_MARKS: Readonly<Record<string, TrackMark>> = {
  crash: "crash",
  restart: "back",
  cut: "cut",
  "cut one way": "cut",
  partition: "cut",
  heal: "back",
  // These occur only in attached clusters.
  silent: "silent",
  back: "back",
  added: "added",
  removed: "removed",
};

/** The point from which two runs with a common past differ. */
export interface Divergence {
  readonly atMs: number;
  readonly mine: ClusterEvent | null;
  readonly other: ClusterEvent | null;
}

/** The first event of each run that the other does not have. Null while there is no such event. */
export function divergenceOf(mine: Lane, other: Lane): Divergence | null {
  const mineStops = mine.cluster.archive.filter(isSignificant);
  const otherStops = other.cluster.archive.filter(isSignificant);
  const count = Math.min(mineStops.length, otherStops.length);
  for (let at = 0; at <= count; at++) {
    const [a, b] = [mineStops[at] ?? null, otherStops[at] ?? null];
    if (a === null && b === null) return null;
    if (a !== null && b !== null && sameEvent(a, b)) continue;
    // If one run has not passed this time yet, the event may still happen there.
    if (a === null && b!.atMs >= reached(mine)) return null;
    if (b === null && a!.atMs >= reached(other)) return null;
    const atMs = Math.min(a?.atMs ?? Infinity, b?.atMs ?? Infinity);
    return { atMs, mine: a, other: b };
  }
  return null;
}

/** The time up to which all events have been recorded. The clock may be slightly ahead of it. */
function reached({ cluster }: Lane): number {
  return cluster.span?.toMs ?? cluster.now();
}

function sameEvent(a: ClusterEvent, b: ClusterEvent): boolean {
  return a.atMs === b.atMs && a.member === b.member && eventKey(a.event) === eventKey(b.event);
}
