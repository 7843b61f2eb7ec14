// Shrinks a failing run: fewer actions, a simpler plan and shorter waits, as long as the same invariant
// breaks. Actions are removed by halves, then by quarters, down to single ones (Zeller's ddmin, 1999). The
// smaller run need not be a part of the larger one: without an action, the random draws change. It is another
// run that breaks the same invariant.

import type { ClusterAction, OperatorAction, TimedAction } from "../actions/actions.ts";
import { violationKey } from "../violation.ts";
import { runPlan } from "./gallery.ts";
import type { HuntPlan, HuntResult } from "./hunt.ts";

export interface Candidate<Plan, Action extends ClusterAction, Result> {
  readonly plan: Plan;
  readonly actions: readonly TimedAction<Action>[];
  readonly result: Result;
}

export interface ShrinkRules<Plan, Action extends ClusterAction, Result> {
  /** Plays the actions. Null when the run does not fail in the same way as the best one so far. */
  readonly play: (
    plan: Plan,
    actions: readonly TimedAction<Action>[],
    best: Candidate<Plan, Action, Result>,
  ) => Candidate<Plan, Action, Result> | null;
  readonly eventCountOf: (result: Result) => number;
  /** Each makes a plan simpler in one way. */
  readonly simpler: readonly ((plan: Plan) => Plan)[];
  /** Highest number of runs to try. */
  readonly triesMax: number;
}

/** The smallest run that was found, and the number of runs that were tried. */
export function smallest<Plan, Action extends ClusterAction, Result>(
  found: Candidate<Plan, Action, Result>,
  { play, eventCountOf, simpler, triesMax }: ShrinkRules<Plan, Action, Result>,
): Candidate<Plan, Action, Result> & { readonly triedCount: number } {
  let best = found;
  let triedCount = 0;
  const attempt = (plan: Plan, actions: readonly TimedAction<Action>[]): boolean => {
    if (triedCount >= triesMax) return false;
    triedCount += 1;
    const tried = play(plan, actions, best);
    if (tried === null) return false;
    const savedCount = eventCountOf(best.result) - eventCountOf(tried.result);
    const isSmaller = actions.length < best.actions.length || savedCount > 0 ||
      (savedCount === 0 && plan !== best.plan);
    if (isSmaller) best = tried;
    return isSmaller;
  };
  const removeActions = () => {
    for (let chunk = Math.ceil(best.actions.length / 2); chunk >= 1; chunk = chunk >> 1) {
      for (let at = 0; at < best.actions.length;) {
        const { actions } = best;
        if (!attempt(best.plan, [...actions.slice(0, at), ...actions.slice(at + chunk)])) at += chunk;
      }
    }
  };
  const simplifyPlan = () => {
    for (const simplify of simpler) {
      const plan = simplify(best.plan);
      if (JSON.stringify(plan) !== JSON.stringify(best.plan)) attempt(plan, best.actions);
    }
  };
  /** Shortens the wait before each action in turn, which moves all later actions earlier too. */
  const shortenWaits = () => {
    for (let at = 0; at < best.actions.length; at++) {
      const { actions } = best;
      const waitMs = actions[at]!.atMs - (actions[at - 1]?.atMs ?? 0);
      [0.8, 0.5, 0.2].map((share) => Math.floor(waitMs * share)).some((savedMs) =>
        savedMs > 0 && attempt(
          best.plan,
          actions.map((timed, place) => place < at ? timed : { ...timed, atMs: timed.atMs - savedMs }),
        )
      );
    }
  };
  for (let before = Infinity; eventCountOf(best.result) < before;) {
    before = eventCountOf(best.result);
    removeActions();
    simplifyPlan();
    shortenWaits();
  }
  return { ...best, triedCount };
}

/**
 * Shrinks a finding of the fault search, whose clients draw their requests from the plan.
 * @param found a failing run, with its plan.
 */
export function shrink(plan: HuntPlan, found: HuntResult, triesMax = 400) {
  const targetViolation = violationKey(found.failure!);
  return smallest<HuntPlan, OperatorAction, HuntResult>(
    { plan, actions: found.actions, result: found },
    {
      play: (plan, script) => {
        const result = runPlan(plan, script);
        if (result.failure === null || violationKey(result.failure) !== targetViolation) return null;
        // Without the actions that had no effect or came after the end.
        return { plan, actions: result.actions, result };
      },
      eventCountOf: ({ eventCount }) => eventCount,
      simpler: SIMPLER,
      triesMax,
    },
  );
}

const SIMPLER: readonly ((plan: HuntPlan) => HuntPlan)[] = [
  (plan) => ({ ...plan, workload: { ...plan.workload, clientCount: 0 } }),
  (plan) => ({ ...plan, workload: { ...plan.workload, clientCount: 1 } }),
  (plan) => ({ ...plan, workload: { ...plan.workload, pauseMsMax: plan.workload.pauseMsMax * 4 } }),
  (plan) => ({ ...plan, cluster: { ...plan.cluster, link: { ...plan.cluster.link, lossPerMille: 0 } } }),
  (plan) => ({ ...plan, cluster: { ...plan.cluster, link: { ...plan.cluster.link, duplicatePerMille: 0 } } }),
  (plan) => ({ ...plan, cluster: { ...plan.cluster, clockDriftPerMille: 0 } }),
  (plan) => ({ ...plan, cluster: { ...plan.cluster, snapshotCount: 100_000 } }),
  (plan) => ({ ...plan, cluster: { ...plan.cluster, segmentBytesMax: 65_536 } }),
];
