// Replays a `SimRun` up to its violation, and minimizes it with the algorithm in
// core/cluster/verification/shrink.ts.

import { smallest } from "../verification/shrink.ts";
import type { ClusterAction, TimedAction } from "../actions/actions.ts";
import type { ClusterPlan } from "../plan.ts";
import { type RunViolation, violationKey } from "../violation.ts";
import { SimRun } from "./run.ts";

export interface BrokenRun {
  readonly plan: ClusterPlan;
  readonly actions: readonly TimedAction[];
  readonly violation: RunViolation;
}

/** Highest number of runs to try for one result. */
const TRIES_MAX = 1_200;
/** The violation of a smaller run can come this many milliseconds later than that of the best one so far. */
const LATER_MS = 300;
const SLICE_MS = 100;

/**
 * The violation when these actions are done to this plan within `ms`; null when there is none.
 * @param eventsMax simulator events after which the run is stopped: messages can cause ever more messages.
 */
export function playTo(
  { plan, actions }: Omit<BrokenRun, "violation">,
  ms: number,
  eventsMax: number,
  onStart: (run: SimRun) => void = () => {},
): RunViolation | null {
  const run = new SimRun({ plan, actions });
  onStart(run);
  try {
    while (run.nowMs < ms && run.violation === null && run.sim.eventCount < eventsMax) {
      run.advanceTo(Math.min(ms, run.nowMs + SLICE_MS));
    }
  } catch (error) {
    // The action names a member that was never added, because its addition was removed.
    if (!(error instanceof RangeError)) throw error;
    return null;
  }
  return run.violation;
}

/**
 * @param eventsMax as for `playTo`.
 * @param spentMax simulator events of all tried runs together, after which the best one so far is taken.
 */
export function shrinkRun<Found extends BrokenRun>(
  found: Found,
  eventsMax: number,
  spentMax = Infinity,
): Found {
  const { plan, actions, violation: result } = found;
  let spent = 0;
  const small = smallest<ClusterPlan, ClusterAction, RunViolation>(
    { plan, actions, result },
    {
      play: (plan, actions, best) => {
        if (spent > spentMax) return null;
        // A failed try is as long as the best run.
        spent += best.result.eventNumber;
        const violation = playTo({ plan, actions }, Math.ceil(best.result.atMs) + LATER_MS, eventsMax);
        if (violation === null || violationKey(violation) !== violationKey(best.result)) return null;
        return { plan, actions: actions.filter(({ atMs }) => atMs <= violation.atMs), result: violation };
      },
      eventCountOf: ({ eventNumber }) => eventNumber,
      simpler: SIMPLER,
      triesMax: TRIES_MAX,
    },
  );
  return { ...found, plan: small.plan, actions: small.actions, violation: small.result };
}

const SIMPLER: readonly ((plan: ClusterPlan) => ClusterPlan)[] = [
  (plan) => withoutLimit(plan, "duplicatePerMille"),
  (plan) => withoutLimit(withoutLimit(plan, "diskDelayMsMin"), "diskDelayMsMax"),
  (plan) => withoutLimit(withoutLimit(plan, "delayMsMin"), "delayMsMax"),
  (plan) => withoutLimit(plan, "appendBytesMax"),
];

function withoutLimit(plan: ClusterPlan, name: keyof NonNullable<ClusterPlan["limits"]>): ClusterPlan {
  const { [name]: _, ...limits } = plan.limits ?? {};
  return { ...plan, limits };
}
