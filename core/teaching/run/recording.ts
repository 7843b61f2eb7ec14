// What a visitor did to a cluster, live or simulated.

import type { MemberId } from "../../base/ids.ts";
import type { TimedAction } from "../../cluster/actions/actions.ts";
import type { ClusterEvent } from "../../cluster/events.ts";
import { type RunEvent, type RunOrigin, SimRun } from "../../cluster/timeline/run.ts";

export interface Recording extends Pick<RunOrigin, "plan" | "from"> {
  readonly actions: readonly TimedAction[];
  /** In order of time. Actions name members, so "crash infra2" means the same only under the same leader. */
  readonly elections: readonly { readonly atMs: number; readonly winner: MemberId }[];
}

/** A file can name any time. */
const REPLAY_MS_MAX = 3_600_000;

/** Replays a simulated run to find its leaders. Any student code in it runs. */
export function recordingOf(file: Omit<Recording, "elections">): Recording {
  const elections: Recording["elections"][number][] = [];
  const run = new SimRun(file, { onEvent: (event) => elections.push(...electionsIn([event])) });
  run.advanceTo(Math.min(file.actions.at(-1)?.atMs ?? 0, run.nowMs + REPLAY_MS_MAX));
  return { ...file, elections };
}

export function electionsIn(events: readonly (ClusterEvent | RunEvent)[]): Recording["elections"] {
  return events.flatMap(({ atMs, member, event }) =>
    event.kind === "role" && event.role === "leader" ? [{ atMs, winner: member! }] : []
  );
}
