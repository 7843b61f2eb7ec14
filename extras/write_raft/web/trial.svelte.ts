// The state behind the Run button: the current search, its progress and its verdict.

import type { CheckProgress, SolutionVerdict } from "../core/verdict.ts";
import { type Reason, reasonOf } from "#core/base/reason.ts";

/** Searches for a run in which code breaks an invariant, on all cores. */
export interface Searcher {
  /** Resolves with null when it was stopped. Rejects when the search itself fails. */
  search(code: string, onProgress: (progress: CheckProgress) => void): Promise<SolutionVerdict | null>;
  stop(): void;
}

export class Trial {
  /** Null while nothing is searched. */
  progress: CheckProgress | null = $state.raw(null);
  verdict: SolutionVerdict | null = $state.raw(null);
  /** The code of the verdict. */
  code = $state("");
  /** The last search was ended by the visitor. */
  stopped = $state(false);
  /** Why there is no verdict, although nobody stopped the search. */
  error: Reason | null = $state.raw(null);
  readonly #searcher: Searcher;
  /** Counts the searches, so that the result of a discarded one is ignored. */
  #number = 0;

  constructor(searcher: Searcher) {
    this.#searcher = searcher;
  }

  /** @returns the verdict; null when there is none. */
  async run(code: string): Promise<SolutionVerdict | null> {
    this.discard();
    const number = this.#number, isWanted = () => number === this.#number;
    this.progress = { runs: 0, events: 0, share: 0 };
    try {
      const verdict = await this.#searcher.search(code, (progress) => {
        if (isWanted() && this.progress !== null) this.progress = progress;
      });
      if (!isWanted()) return null;
      this.verdict = verdict;
      this.code = code;
      this.stopped = verdict === null;
    } catch (error) {
      if (!isWanted()) return null;
      this.error = reasonOf(error);
    }
    this.progress = null;
    return this.verdict;
  }

  stop(): void {
    this.#searcher.stop();
  }

  /** Ends the search, and forgets the answer. */
  discard(): void {
    this.#number += 1;
    this.#searcher.stop();
    this.progress = this.verdict = this.error = null;
    this.stopped = false;
  }
}
