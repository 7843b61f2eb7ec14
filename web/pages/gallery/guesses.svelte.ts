// The visitor's guesses, and the rules of which a run was opened. Stored in the browser where it allows
// storage.

import { SvelteMap } from "svelte/reactivity";
import { BROKEN_RULES, type BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import { PROGRESS, RecordStore } from "#workers/browser/record_store.ts";

/** The key in the progress store, which also holds the lessons' records under their slugs. */
const KEY = "broken-raft";

export interface Guess {
  /** The index of the chosen option. */
  readonly said: number;
  /** The run was opened. */
  readonly seen: boolean;
}

export class Guesses {
  readonly #all = new SvelteMap<BrokenRuleKey, Guess>();
  #store: RecordStore | null = null;

  constructor() {
    void this.#open();
  }

  of(rule: BrokenRuleKey): Guess | null {
    return this.#all.get(rule) ?? null;
  }

  seenAmong(rules: readonly BrokenRuleKey[]): number {
    return rules.filter((rule) => this.of(rule)?.seen).length;
  }

  /**
   * A later guess does not replace the first. The page opens the run with the guess, so the rule counts as
   * seen.
   */
  commit(rule: BrokenRuleKey, said: number): void {
    this.#all.set(rule, { said: this.of(rule)?.said ?? said, seen: true });
    // Without storage, only the "seen" marks are lost.
    this.#store?.save(KEY, Object.fromEntries(this.#all)).catch(() => (this.#store = null));
  }

  async #open(): Promise<void> {
    const opened = await RecordStore.open(PROGRESS);
    if (opened.kind === "failed") return;
    this.#store = opened.store;
    const kept = (opened.records.get(KEY) ?? {}) as Readonly<Record<string, Partial<Guess> | undefined>>;
    for (const { key } of BROKEN_RULES) {
      const { said, seen } = kept[key] ?? {};
      if (this.#all.has(key) || typeof seen !== "boolean" || ![0, 1, 2].includes(said!)) continue;
      this.#all.set(key, { said: said!, seen });
    }
  }
}

let guesses: Guesses | null = null;

/** One instance for the visit: the page and the run share the same guesses. */
export function visitorsGuesses(): Guesses {
  return guesses ??= new Guesses();
}
