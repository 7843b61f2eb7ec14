// Replays a live session's actions in the simulator. Simulated message delays differ from the live ones.

import type { MemberId } from "../../base/ids.ts";
import type { TimedAction } from "../actions.ts";
import { type RunOrigin, SimRun } from "./run.ts";

/**
 * A member can only start after its addition is committed. If the simulated commit takes longer, that start
 * and all later actions are delayed.
 * @returns null if an action names a member that has not started, which the simulator cannot represent.
 */
export function replayLive(
  origin: Omit<RunOrigin, "actions">,
  actions: readonly TimedAction[],
  untilMs: number,
): SimRun | null {
  const run = new SimRun(origin);
  let delayMs = 0;
  for (const { atMs, action } of actions) {
    run.advanceTo(atMs + delayMs);
    if (run.violation !== null) break;
    if (action.kind === "join" && run.sim.ids.includes(action.info.id)) {
      // It was added before the replay begins.
      run.act({ kind: "restart", member: action.info.id });
      continue;
    }
    if (action.kind === "join") delayMs += advanceUntilListed(run, action.info.id);
    if (run.act(action)?.kind === "noMemberId") return null;
  }
  run.advanceTo(untilMs + delayMs);
  return run;
}

/** Waits for at most two election timeouts. @returns the milliseconds that it waited. */
function advanceUntilListed(run: SimRun, id: MemberId): number {
  const { sim, nowMs: startMs } = run;
  const { electionTicks, tickMs } = sim.plan.timing;
  const isListed = () => {
    const leader = sim.leader();
    return leader !== null && sim.member(leader).member!.machine.members.get(id) !== undefined;
  };
  for (let waitedMs = 1; waitedMs <= 2 * electionTicks * tickMs && !isListed(); waitedMs++) {
    run.advanceTo(startMs + waitedMs);
  }
  return run.nowMs - startMs;
}
