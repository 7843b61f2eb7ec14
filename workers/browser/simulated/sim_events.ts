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
  return run.events.map((event) => eventOf(event, (id) => nameIn(run, id), byNumber.get(event.number)));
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
