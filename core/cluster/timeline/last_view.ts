// The last view of a stopped member. It is read from the run's past or from the member's disk.

import type { MemberId } from "../../base/ids.ts";
import type { MemberView } from "../../member/view/view.ts";
import type { SimRun } from "./run.ts";

export interface LastView {
  readonly view: MemberView;
  readonly viewAtMs: number;
}

/**
 * The member's view after its last event before a moment of the run; default: the run's current time. Null
 * for a member that never ran, or that stopped before the earliest moment that the run can reach.
 */
export function lastViewOf(run: SimRun, id: MemberId, beforeMs = run.nowMs): LastView | null {
  const last = run.events.findLast((event) => event.member === id && event.atMs <= beforeMs);
  if (last === undefined || last.atMs < run.fromMs) return null;
  for (const { sim, nowMs } of statesBackFrom(run, id, Math.ceil(last.atMs))) {
    const view = sim.ids.includes(id) ? sim.view(id) : null;
    if (view !== null) return { view, viewAtMs: nowMs };
  }
  return null;
}

/** A member can change and crash within one millisecond, so the state just before its crash is included. */
function* statesBackFrom(run: SimRun, id: MemberId, ms: number): Generator<SimRun> {
  yield run.at(ms);
  const index = run.actions.findLastIndex(({ atMs, action }) =>
    atMs === ms && action.kind === "crash" && action.member === id
  );
  const beforeCrash = index < 0 ? null : run.beforeAction(index);
  if (beforeCrash !== null) yield beforeCrash;
  yield run.at(ms - 1);
}

/**
 * A stopped member as its disk shows it. This is for a run that begins in the middle, such as one from a
 * link, and has no past to read. Null when the disk is empty or refused.
 */
export function viewOnDisk(run: SimRun, id: MemberId): LastView | null {
  if (!run.sim.ids.includes(id)) return null;
  const { state, disk } = run.sim.member(id);
  if (state !== "stopped" || disk.image().size === 0) return null;
  const trial = run.copy();
  trial.act({ kind: "restart", member: id });
  const view = trial.sim.view(id);
  return view === null ? null : { view, viewAtMs: run.nowMs };
}
