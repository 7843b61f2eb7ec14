// Finds where two runs with a common past begin to differ: in an action, a vote, a role, a log, a commit or a
// response to a client.

import { type ClusterEvent, isAction } from "#core/cluster/events.ts";
import { eventKey } from "#core/member/trace.ts";
import type { Cluster } from "#workers/browser/cluster.ts";
import { droppedFrom } from "#workers/browser/event_log.ts";
import { isSignificant } from "./time_events.ts";

type Run = Pick<Cluster, "archive" | "frame" | "kind" | "span" | "now">;

/** What each run does at the first moment in which they differ; null for one that does nothing then. */
export interface Divergence {
  readonly atMs: number;
  readonly mine: ClusterEvent | null;
  readonly other: ClusterEvent | null;
}

/** Null while the runs agree for as long as both have run. */
export function divergenceOf(mine: Run, other: Run): Divergence | null {
  // A long run has dropped its first events, which the other run may still have.
  const afterMs = Math.max(...[mine, other].map(({ archive }) => droppedFrom(archive).untilMs ?? -1));
  const comparedIn = ({ archive }: Run) => archive.filter((one) => one.atMs > afterMs && isCompared(one));
  const [mineEvents, otherEvents] = [comparedIn(mine), comparedIn(other)];
  let at = 0;
  while (at < mineEvents.length && isSame(mineEvents[at]!, otherEvents[at])) at += 1;

  const [a, b] = [mineEvents[at], otherEvents[at]];
  if (a === undefined && (b === undefined || mayStillHappen(b, mine))) return null;
  if (b === undefined && mayStillHappen(a!, other)) return null;
  const atMs = Math.min(a?.atMs ?? Infinity, b?.atMs ?? Infinity);
  return { atMs, mine: a?.atMs === atMs ? a : null, other: b?.atMs === atMs ? b : null };
}

function isCompared(one: ClusterEvent): boolean {
  return isSignificant(one) || one.event.kind === "responded";
}

function isSame(a: ClusterEvent, b: ClusterEvent | undefined): boolean {
  return a === b || (a.atMs === b?.atMs && a.member === b.member && keyOf(a) === keyOf(b));
}

/**
 * The same action is a different press in each run, and the votes that a candidate needs are a rule, not an event.
 * What a read found is among its facts.
 */
function keyOf({ event }: ClusterEvent): string {
  const found = event.kind === "responded" && event.facts?.found;
  return eventKey({ ...event, press: undefined, needed: undefined, found });
}

/** Whether a run that lacks this event has not had the time for it yet. */
function mayStillHappen(one: ClusterEvent, run: Run): boolean {
  // The clock may be slightly ahead of what has been recorded.
  const reachedMs = run.span?.toMs ?? run.now();
  if (one.atMs !== reachedMs) return one.atMs > reachedMs;
  if (isAction(one) || one.cause !== undefined || run.frame.violation) return false;
  // The simulator completes each millisecond, apart from the late effects of an action at its end.
  return run.kind === "live" || run.archive.findLast(isAction)?.atMs === reachedMs;
}
