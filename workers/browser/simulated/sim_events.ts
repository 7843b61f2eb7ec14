// Converts the events of a replayable run to those of the page.

import type { MemberId } from "#core/base/ids.ts";
import type { RunEvent, SimRun } from "#core/cluster/timeline/run.ts";
import type { ClusterEvent } from "#core/cluster/events.ts";
import { operatorEvent } from "#core/cluster/operator_event.ts";

/**
 * A member's name. A member that was added and not started has no name yet, and no member has one while the
 * run is being made.
 */
export function nameIn(run: SimRun | undefined, id: MemberId): string {
  return run?.sim.ids.includes(id) ? run.sim.member(id).info.name : id;
}

export function eventOf(
  { event, ...rest }: RunEvent,
  nameOf: (id: MemberId) => string,
): ClusterEvent {
  return { ...rest, event: event.kind === "action" ? operatorEvent(event.action, nameOf) : event };
}
