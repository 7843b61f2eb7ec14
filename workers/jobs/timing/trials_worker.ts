// Runs the Timing panel's trials, so that the page keeps responding.

import "../../browser/polyfills.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import {
  crashLeader,
  type Failover,
  failoverLimitMs,
  type QuietMinute,
  watchQuietMinute,
} from "#core/teaching/timing/failover_trials.ts";
import { CRASH_COUNT, type Experiment, trialClusterOf } from "#core/teaching/timing/experiment.ts";
import { serveJobs, withReports } from "../serve_jobs.ts";

export interface TrialResults {
  readonly failovers: readonly Failover[];
  readonly limitMs: number;
  /** It comes last. */
  readonly quietMinute?: QuietMinute;
}

export type TrialJobs = typeof JOBS;

function* trials(experiment: Experiment): Generator<TrialResults, TrialResults> {
  const { plan, change } = trialClusterOf(experiment);
  const setup = { settings: settingsOf(plan), change };
  const failovers: Failover[] = [];
  const limitMs = failoverLimitMs(setup);
  for (let at = 0; at < CRASH_COUNT; at++) {
    failovers.push(crashLeader(setup, experiment.seed + at));
    yield { failovers, limitMs };
  }
  return { failovers, limitMs, quietMinute: watchQuietMinute(setup, experiment.seed) };
}

const JOBS = {
  runTrials: (experiment: Experiment) => withReports(trials(experiment)),
};
serveJobs(JOBS);
