// One crash of an experiment as a run, which Watch can play.

import { settingsOf } from "../../cluster/sim/sim_settings.ts";
import { SimRun } from "../../cluster/timeline/run.ts";
import { type Experiment, trialClusterOf } from "./experiment.ts";
import { type Failover, failoverLimitMs, recordCrash } from "./failover_trials.ts";

/** The leader is on the stage for this long before it crashes: about a second at the usual speed. */
const LEAD_MS = 12;

export interface CrashRun {
  /** It stands just before the crash, or at its start if there is none. */
  readonly run: SimRun;
  readonly failover: Failover;
  /** False if no first leader was elected. */
  readonly hasCrash: boolean;
  readonly limitMs: number;
  /** When the new leader has won, or the trial gave up. */
  readonly endMs: number;
}

export function crashRun(experiment: Experiment, crashIndex: number): CrashRun {
  const seed = experiment.seed + crashIndex;
  const { plan, change } = trialClusterOf({ ...experiment, seed });
  const setup = { settings: settingsOf(plan), change };
  const { failover, actions } = recordCrash(setup, seed);
  const last = actions.at(-1)!;
  const hasCrash = last.action.kind === "crash";
  const limitMs = failoverLimitMs(setup);

  const run = new SimRun({ plan, actions });
  run.advanceTo(hasCrash ? Math.max(0, last.atMs - LEAD_MS) : last.atMs);
  return { run, failover, hasCrash, limitMs, endMs: last.atMs + (failover?.ms ?? limitMs) };
}
