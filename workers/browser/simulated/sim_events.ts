// Converts the events of a replayable run to those of the page.

import type { MemberId } from "#core/base/ids.ts";
import type { RunEvent, SimRun } from "#core/cluster/timeline/run.ts";
import type { ClusterAction } from "#core/cluster/actions/actions.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import { operatorEvent, type Press } from "#core/cluster/actions/operator_event.ts";
import type { RecordedPart } from "#core/cluster/timeline/saved_runs/recorded_part.ts";
import type { Cluster } from "../cluster.ts";

/**
 * A member's name. A member that was added and not started has no name yet, and no member has one while the
 * run is being made.
 */
export function nameIn(run: SimRun | undefined, id: MemberId): string {
  return run?.sim.ids.includes(id) ? run.sim.member(id).info.name : id;
}

export function eventsOf(run: SimRun, presses: RecordedPart["presses"] = []): ClusterEvent[] {
  const byNumber = new Map(presses.map(([event, id, isLast]) => [run.eventsBefore + event, { id, isLast }]));
  return run.events.map((event) =>
    asScripted(eventOf(event, (id) => nameIn(run, id), byNumber.get(event.number)))
  );
}

/** Marks an action or a request as one that this visitor did not make. */
export function asScripted(one: ClusterEvent): ClusterEvent {
  return one.cause || ["operator", "requested"].includes(one.event.kind) ? { ...one, isScripted: true } : one;
}

/**
 * The events of a run that continues a live cluster. It begins by restarting the members that were starting,
 * which the live cluster has announced already.
 */
export function eventsAfterFork(
  run: SimRun,
  startingCount: number,
  presses?: RecordedPart["presses"],
): ClusterEvent[] {
  let leftCount = startingCount;
  return eventsOf(run, presses).map((one, at) => {
    const { event } = run.events[at]!;
    const isResumed = event.kind === "action" && leftCount-- > 0 && event.action.kind === "restart";
    return isResumed && one.event.kind === "operator" && one.event.press === undefined
      ? { ...one, event: { ...one.event, isAnnounced: true } }
      : one;
  });
}

/** How far a run is played ahead to list its chapters, in virtual milliseconds. */
const AHEAD_MS_MAX = 60_000;

/** The events up to a run's last action, from a copy. If that replay fails midway, those until then. */
export function eventsAhead(run: SimRun): readonly ClusterEvent[] {
  // A student's code may be slow, or never end.
  if (run.aheadCount === 0 || run.plan.learner !== undefined) return [];
  const events: RunEvent[] = [], copy = run.copy({ onEvent: (event) => events.push(event) });
  try {
    copy.advanceTo(Math.min(run.actions.at(-1)!.atMs, run.nowMs + AHEAD_MS_MAX));
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  return events.map((event) => asScripted(eventOf(event, (id) => nameIn(copy, id))));
}

/** The events that a branch inherits. One that arrived after the fork has a number that the branch will use. */
export function inheritedEvents(run: SimRun, parent: Cluster, untilMs: number): readonly ClusterEvent[] {
  const isFork = parent.kind === "live" || run.nowMs < (parent.liveUntilMs ?? 0);
  const lastNumber = isFork ? run.eventsBefore : run.eventNumber;
  const earlier = parent.archive.filter(({ atMs, number }) => atMs <= untilMs && number <= lastNumber);
  return isFork ? [...earlier, ...eventsAfterFork(run, Infinity)] : earlier;
}

export function eventOf(
  { event, cause, ...rest }: RunEvent,
  nameOf: (id: MemberId) => string,
  press?: Press,
): ClusterEvent {
  const eventFor = (action: ClusterAction) => ({ ...operatorEvent(action, nameOf), ...(press && { press }) });
  if (event.kind !== "action") return { ...rest, event, ...(cause && { cause: eventFor(cause) }) };
  const { action, ...notes } = event;
  return { ...rest, event: { ...notes, ...eventFor(action) } };
}
