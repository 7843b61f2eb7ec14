// Runs the Timing panel's trials, so that the stage keeps moving.

import "../../browser/polyfills.ts";
import { settingsOf } from "#core/cluster/sim/sim_settings.ts";
import {
  crashLeader,
  type Failover,
  failoverLimitMs,
  type QuietMinute,
  watchQuietMinute,
} from "#core/teaching/timing/failover_trials.ts";
import type { TrialCluster } from "#core/teaching/timing/trial_cluster.ts";
import { serveJobs, withReports } from "../serve_jobs.ts";

export interface TrialResults {
  readonly failovers: readonly Failover[];
  readonly limitMs: number;
  /** It comes last. */
  readonly quietMinute?: QuietMinute;
}

export type TrialJobs = typeof JOBS;

function* trials(
  { plan, change }: TrialCluster,
  seeds: readonly number[],
): Generator<TrialResults, TrialResults> {
  const setup = { settings: settingsOf(plan), change };
  const failovers: Failover[] = [];
  const limitMs = failoverLimitMs(setup);
  for (const seed of seeds) {
    failovers.push(crashLeader(setup, seed));
    yield { failovers, limitMs };
  }
  return { failovers, limitMs, quietMinute: watchQuietMinute(setup, seeds[0] ?? 0) };
}

const JOBS = {
  runTrials: (cluster: TrialCluster, seeds: readonly number[]) => withReports(trials(cluster, seeds)),
};
serveJobs(JOBS);
