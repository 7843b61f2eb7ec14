// Scripts the gallery's runs for the liveness rules. Removing one violates no invariant at any single event,
// so each run instead marks an interval in which the cluster makes no progress.

import { RunBuilder } from "#core/cluster/timeline/classic_scenarios/run_builder.ts";
import type { ClusterPlan } from "#core/cluster/plan.ts";
import type { TimedAction } from "#core/cluster/actions/actions.ts";

export type ProgressRuleKey = "randomTimeouts" | "askBeforeTerm" | "onlyPresentLeaderHoldsOff";

export interface ScriptedProgress {
  readonly plan: ClusterPlan;
  readonly actions: readonly TimedAction[];
  /** The virtual times at which the fault begins and the run ends. */
  readonly fromMs: number;
  readonly endMs: number;
}

/**
 * A flapping link. It is down for longer than any election timeout, and up for long enough to deliver
 * messages.
 */
const AWAY_MS = 700;
const THERE_MS = 300;
const FLAPS = 4;
const WATCHED_MS = 4_000;

const PLAN = { size: 3, profile: "teaching", rules: "textbook", seed: 1 } as const;

/**
 * The run that shows a cluster without this rule.
 * @throws BuildError when it cannot be scripted.
 */
export function scriptProgress(key: ProgressRuleKey): ScriptedProgress {
  switch (key) {
    case "randomTimeouts":
      // Members that start together with equal timeouts campaign together. Equal delays keep them in step.
      return {
        plan: { ...PLAN, broken: key, limits: { delayMsMin: 45, delayMsMax: 45 } },
        actions: [],
        fromMs: 0,
        endMs: WATCHED_MS,
      };
    case "askBeforeTerm":
      return flappingLink({ ...PLAN, rules: "etcd", broken: key });
    case "onlyPresentLeaderHoldsOff":
      return deafLeader({ ...PLAN, broken: key });
  }
}

function flappingLink(plan: ClusterPlan): ScriptedProgress {
  const builder = new RunBuilder(plan);
  builder.settle(1);
  builder.release();
  const fromMs = builder.run.nowMs;
  for (let flap = 0; flap < FLAPS; flap++) {
    builder.partition([1, 2], [3]);
    builder.wait(AWAY_MS);
    builder.heal();
    builder.wait(THERE_MS);
  }
  return { plan, actions: builder.run.actions, fromMs, endMs: builder.run.nowMs };
}

function deafLeader(plan: ClusterPlan): ScriptedProgress {
  const builder = new RunBuilder(plan);
  builder.settle(1);
  const fromMs = builder.run.nowMs;
  builder.mute(2, [1]);
  builder.mute(3, [1]);
  builder.elect(2);
  builder.until("infra2 leads", () => builder.leads(2));
  builder.release();
  builder.crash(2);
  builder.wait(100);
  builder.restart(2);
  builder.wait(WATCHED_MS);
  return { plan, actions: builder.run.actions, fromMs, endMs: builder.run.nowMs };
}
