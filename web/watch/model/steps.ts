// The steps of a run: the moments at which something visible changes.

import { type ClusterEvent, isClockEvent } from "#core/cluster/events.ts";
import { CANCELLED } from "#core/member/trace.ts";
import type { Cluster } from "#workers/browser/cluster.ts";

export type SteppedRun = Pick<Cluster, "archive" | "unnumbered">;

const VISIBLE_KINDS: ReadonlySet<ClusterEvent["event"]["kind"]> = new Set(
  [
    "role",
    "voteCast",
    "voteCounted",
    "refused",
    "appended",
    "overwritten",
    "committed",
    "probe",
    "snapshot",
    "recovered",
    "stopped",
  ] as const,
);
/** Scripted timers, the streams of the page's own panels, and summaries of earlier events. */
const HIDDEN_VERBS: ReadonlySet<string> = new Set(["pin", "watch", "cancel", "failedTerms", "clients"]);

/** The visible changes since `fromMs`, the newest first. */
export function* changesSince({ archive, unnumbered }: SteppedRun, fromMs: number): Generator<ClusterEvent> {
  const spread = (events: ClusterEvent["unnumbered"] = [], number = 0) =>
    events.map((one) => ({ ...one, number })).filter((one) => one.atMs >= fromMs && isVisible(one)).reverse();
  yield* spread(unnumbered, archive.at(-1)?.number);
  for (let at = archive.length - 1; at >= 0 && archive[at]!.atMs >= fromMs; at--) {
    const event = archive[at]!;
    if (isVisible(event)) yield event;
    if (event.unnumbered) yield* spread(event.unnumbered, event.number - 1);
  }
}

/** The changes of the latest step up to this moment, in order. */
export function latestChanges(run: SteppedRun, ms: number): readonly ClusterEvent[] {
  const changes: ClusterEvent[] = [];
  for (const change of changesSince(run, -Infinity)) {
    if (change.atMs < (changes[0]?.atMs ?? -Infinity)) break;
    if (change.atMs <= ms) changes.push(change);
  }
  return changes.reverse();
}

export function isVisible(one: ClusterEvent): boolean {
  const { event } = one;
  if (event.kind === "operator") return !isClockEvent(one) && !HIDDEN_VERBS.has(event.verb);
  // A panel opens and cancels watches while the visitor only looks.
  if (event.kind === "responded") return event.outcome !== CANCELLED && !event.facts?.isWatch;
  return VISIBLE_KINDS.has(event.kind);
}
