// The selected result and crash, and the cluster that the visitor came from. They outlast the page, so the way back
// from a played crash leads to its dot, and from there to that cluster.

import { type CrashChoice, printAddress } from "#core/teaching/timing/experiment_address.ts";
import { byTime } from "#core/teaching/timing/failover_figures.ts";
import { crashesHash } from "#web/addresses/crashes.ts";
import { OWN_ADDRESS } from "#web/watch/model/lane.ts";
import { trials } from "#web/watch/parts/timing/trials.svelte.ts";

class Choice {
  resultIndex = $state(0);
  crashIndex: number | null = $state(null);
  /** The address of "Back to the cluster". */
  clusterHash = OWN_ADDRESS;

  /** The crashes of the selected result, the quickest first. */
  readonly #order = $derived(byTime(trials.resultsOf(trials.experiments[this.resultIndex]!).failovers));

  /** The crash to play: the selected one, or else the slowest. */
  get played(): CrashChoice {
    return { resultIndex: this.resultIndex, crashIndex: this.crashIndex ?? this.#order.at(-1) ?? 0 };
  }

  get playedHash(): string {
    return crashesHash(printAddress({ experiments: trials.experiments, played: this.played }));
  }

  select(resultIndex: number, crashIndex: number | null = null): void {
    this.resultIndex = resultIndex;
    this.crashIndex = crashIndex;
  }

  /** Moves this many crashes towards the slowest. The first step begins at an end. */
  step(count: number): void {
    const order = this.#order;
    const outside = count > 0 ? -1 : order.length;
    const from = this.crashIndex === null ? outside : order.indexOf(this.crashIndex);
    this.crashIndex = order[Math.min(Math.max(from + count, 0), order.length - 1)] ?? null;
  }
}

export const choice = new Choice();
