// "Crash the leader 100 times": the experiments that were shown last, and their results. They outlast the page and
// the cluster, so that two sizes or two sets of rules can be compared.

import { SvelteMap } from "svelte/reactivity";
import { CRASH_COUNT, type Experiment } from "#core/teaching/timing/experiment.ts";
import { EXPERIMENT_COUNT_MAX, keyOf, printAddress } from "#core/teaching/timing/experiment_address.ts";
import { crashesHash } from "#web/addresses/crashes.ts";
import { isAborted, runJob } from "#workers/jobs/job_worker.ts";
import type { TrialJobs, TrialResults } from "#workers/jobs/timing/trials_worker.ts";

/** Far longer than the slowest single trial takes on a phone. */
const SILENT_MS_MAX = 60_000;
const NO_RESULTS: TrialResults = { failovers: [], limitMs: 0 };

class Trials {
  experiments: readonly Experiment[] = $state.raw([]);
  readonly #resultsByKey = new SvelteMap<string, TrialResults>();
  readonly finished = $derived(
    this.experiments.filter((one) => this.resultsOf(one).quietMinute !== undefined),
  );

  /** As far as they have come. They are complete once they have the quiet minute. */
  resultsOf(experiment: Experiment): TrialResults {
    return this.#resultsByKey.get(keyOf(experiment)) ?? NO_RESULTS;
  }

  /** The finished experiments and one more. A repeat takes the next hundred seeds, and so shows how much is chance. */
  with(added: Experiment): readonly Experiment[] {
    const isRepeat = this.finished.some((one) => keyOf(one) === keyOf(added));
    if (isRepeat) return this.with({ ...added, seed: added.seed + CRASH_COUNT });
    return [...this.finished, added].slice(-EXPERIMENT_COUNT_MAX);
  }

  /** Takes these experiments, and keeps the complete results that they already have. */
  show(experiments: readonly Experiment[]): void {
    this.experiments = experiments;
    const keys = experiments.map(keyOf);
    for (const [key, { quietMinute }] of this.#resultsByKey) {
      if (!keys.includes(key) || quietMinute === undefined) this.#resultsByKey.delete(key);
    }
  }

  /** Computes the missing results, one after another. */
  async complete(signal: AbortSignal): Promise<void> {
    try {
      for (const experiment of this.experiments) {
        if (!this.finished.includes(experiment)) await this.#run(experiment, signal);
      }
    } catch (error) {
      if (!isAborted(error)) throw error;
    }
  }

  async #run(experiment: Experiment, signal: AbortSignal): Promise<void> {
    const key = keyOf(experiment);
    const onProgress = (results: TrialResults) => this.#resultsByKey.set(key, results);
    const results = await runJob<TrialJobs, TrialResults, TrialResults>(
      startWorker,
      (api) => api.runTrials(experiment),
      { signal, onProgress, silentMsMax: SILENT_MS_MAX },
    );
    this.#resultsByKey.set(key, results);
  }
}

export function resultsHash(experiments: readonly Experiment[]): string {
  return crashesHash(printAddress({ experiments, played: null }));
}

function startWorker(): Worker {
  return new Worker(new URL("../../../../workers/jobs/timing/trials_worker.ts", import.meta.url), {
    type: "module",
    name: "trials",
  });
}

export const trials = new Trials();
