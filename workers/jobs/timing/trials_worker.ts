// Runs the Timing panel's trials, so that the page keeps responding.

import "../../browser/polyfills.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import {
  crashLeader,
  type Failover,
  failoverLimitMs,
  longestStallMs,
  type QuietMinute,
  watchQuietMinute,
} from "#core/teaching/timing/failover_trials.ts";
import { CRASH_COUNT, type Experiment, trialClusterOf } from "#core/teaching/timing/experiment.ts";
import { serveJobs, withReports } from "../serve_jobs.ts";

export interface TrialResults {
  readonly failovers: readonly Failover[];
  readonly limitMs: number;
  /** As `longestStallMs` gives it. These two come last. */
  readonly stallMs?: number | null;
  readonly quietMinute?: QuietMinute;
}

export type TrialJobs = typeof JOBS;

function* trials(experiment: Experiment): Generator<TrialResults, TrialResults> {
  const { plan, change } = trialClusterOf(experiment);
  const setup = { settings: settingsOf(plan), change };
  const failovers: Failover[] = [];
  const limitMs = failoverLimitMs(setup);
  const seeds = Array.from({ length: CRASH_COUNT }, (_, at) => experiment.seed + at);
  for (const seed of seeds) {
    failovers.push(crashLeader(setup, seed));
    yield { failovers, limitMs };
  }
  const search = longestStallMs(setup, seeds);
  let step = search.next();
  for (; !step.done; step = search.next()) yield { failovers, limitMs };
  return { failovers, limitMs, stallMs: step.value, quietMinute: watchQuietMinute(setup, experiment.seed) };
}

const JOBS = {
  runTrials: (experiment: Experiment) => withReports(trials(experiment)),
};
serveJobs(JOBS);
