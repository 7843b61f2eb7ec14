// "Crash the leader 100 times": the latest result and the one before it. They outlast the panel and the cluster, so
// that two sizes or two sets of rules can be compared.

import type { TrialCluster } from "#core/teaching/timing/trial_cluster.ts";
import { isAborted, runJob } from "#workers/jobs/job_worker.ts";
import type { TrialJobs, TrialResults } from "#workers/jobs/timing/trials_worker.ts";

export const CRASH_COUNT = 100;
/** Far longer than the slowest single trial takes on a phone. */
const SILENT_MS_MAX = 60_000;

export interface Experiment extends TrialResults {
  readonly cluster: TrialCluster;
}

class Trials {
  latest: Experiment | null = $state.raw(null);
  previous: Experiment | null = $state.raw(null);
  #running: AbortController | null = $state.raw(null);
  /** Each press draws other seeds, so a repeat shows how much is chance. */
  #trialCount = 0;

  get isRunning(): boolean {
    return this.#running !== null;
  }

  async run(cluster: TrialCluster): Promise<void> {
    if (this.isRunning) return;
    const { signal } = this.#running = new AbortController();
    const { latest, previous } = this;
    const seeds = Array.from({ length: CRASH_COUNT }, () => ++this.#trialCount);
    const show = (results: TrialResults) => this.latest = { ...results, cluster };
    this.previous = latest;
    show({ failovers: [], limitMs: 0 });
    try {
      const options = { signal, onProgress: show, silentMsMax: SILENT_MS_MAX };
      show(
        await runJob<TrialJobs, TrialResults, TrialResults>(
          startWorker,
          (api) => api.runTrials(cluster, seeds),
          options,
        ),
      );
    } catch (error) {
      if (this.latest?.failovers.length === 0) [this.latest, this.previous] = [latest, previous];
      if (!isAborted(error)) throw error;
    } finally {
      this.#running = null;
    }
  }

  stop(): void {
    this.#running?.abort();
  }
}

function startWorker(): Worker {
  return new Worker(new URL("../../../../workers/jobs/timing/trials_worker.ts", import.meta.url), {
    type: "module",
    name: "trials",
  });
}

export const trials = new Trials();
