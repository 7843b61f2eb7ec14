// Converts the events of a replayable run to those of the page.

import type { MemberId } from "#core/base/ids.ts";
import type { RunEvent, SimRun } from "#core/cluster/timeline/run.ts";
import type { ClusterAction } from "#core/cluster/actions.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import { operatorEvent, type Press } from "#core/cluster/operator_event.ts";
import type { RecordedPart } from "#core/cluster/timeline/saved_runs/recorded_part.ts";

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
