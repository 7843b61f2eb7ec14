// Turns a failing run of the fault search into a run of the page: the same plan and the same actions, stopped
// at the failure.

import { assert } from "../../base/assert.ts";
import type { HuntFailure, HuntPlan, HuntResult } from "../verification/hunt.ts";
import { planOf } from "../sim/sim_settings.ts";
import type { RunViolation } from "../violation.ts";
import { SimRun } from "./run.ts";
import { shrinkRun } from "./shrink_run.ts";

/**
 * The failed run, stopped at the moment of its failure.
 * @throws InvariantViolation when the search found no failure, or when the replay differs from the original
 * run.
 */
export function failingRun(plan: HuntPlan, { deeds, failure, traceHash }: HuntResult): SimRun {
  assert(failure !== null, "nothing failed in this run");
  const origin = { plan: planOf(plan.cluster), actions: deeds };
  const run = new SimRun(origin);
  run.advanceTo(failure.atMs);
  const { eventNumber, nowMs } = run;
  // An invariant can also break after the last actions of a millisecond.
  run.advanceTo(failure.atMs + 1);
  if (run.violation !== null) {
    assert(run.hash === traceHash, () => `the run took another course: trace ${run.hash}, not ${traceHash}`);
    return run;
  }
  // Some checks of the search need more than the replay has: its clients, or the recovery after the faults.
  // What they found is attached as the verdict.
  const withVerdict = new SimRun({
    ...origin,
    verdict: { ...violationFields(failure), atMs: nowMs, eventNumber },
  });
  withVerdict.advanceTo(failure.atMs);
  return withVerdict;
}

/**
 * The shortest version of the failed run that still fails in the same way, stopped at the failure. Clients'
 * requests that the failure does not need are removed too.
 */
export function smallestRun(plan: HuntPlan, found: HuntResult): SimRun {
  const run = failingRun(plan, found);
  // Shrinking needs a failure that the replay itself detects.
  if (run.verdict !== null) return run;
  const eventsMax = 2 * run.sim.eventCount;
  const { plan: smallestPlan, actions, violation } = shrinkRun(
    { plan: run.plan, actions: run.actions, violation: run.violation! },
    eventsMax,
  );
  const smallest = new SimRun({ plan: smallestPlan, actions });
  smallest.advanceTo(Math.ceil(violation.atMs) + 1);
  return smallest;
}

function violationFields({ invariant, members, message }: HuntFailure) {
  return {
    invariant: (invariant === "InvariantViolation" ? "assertion" : invariant) as RunViolation["invariant"],
    members,
    message,
  };
}
