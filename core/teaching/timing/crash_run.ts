// One crash of an experiment as a run, which Watch can play.

import { settingsOf } from "../../cluster/sim/sim_settings.ts";
import { SimRun } from "../../cluster/timeline/run.ts";
import { type Experiment, trialClusterOf } from "./experiment.ts";
import { failoverLimitMs, recordCrash, type RecordedCrash } from "./failover_trials.ts";

/** The leader is on the stage for this long before it crashes: about a second at the usual speed. */
const LEAD_MS = 12;

export interface CrashRun extends Omit<RecordedCrash, "actions"> {
  /** It stands just before the crash, or at its start if there is none. */
  readonly run: SimRun;
  /** False if no first leader was elected. */
  readonly hasCrash: boolean;
  /** When the new leader has won, or the trial gave up. */
  readonly endMs: number;
}

export function crashRun(experiment: Experiment, crashIndex: number): CrashRun {
  const seed = experiment.seed + crashIndex;
  const { plan, change } = trialClusterOf({ ...experiment, seed });
  const setup = { settings: settingsOf(plan), change };
  const { failover, actions, steppedDownMs } = recordCrash(setup, seed);
  const last = actions.at(-1)!;
  const hasCrash = last.action.kind === "crash";
  const endMs = last.atMs + (failover?.ms ?? failoverLimitMs(setup));

  const run = new SimRun({ plan, actions });
  run.advanceTo(hasCrash ? Math.max(0, last.atMs - LEAD_MS) : last.atMs);
  return { run, failover, steppedDownMs, hasCrash, endMs };
}
