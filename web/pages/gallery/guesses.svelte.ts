// The visitor's guesses, and the rules of which a run was opened. Stored in the browser where it allows
// storage.

import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import { StoredRecords } from "#web/kit/stored_records.svelte.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";

/** The key in the progress store, which also holds the lessons' records under their slugs. */
const KEY = "broken-raft";

export interface Guess {
  /** The index of the chosen option. */
  readonly said: number;
  /** The run was opened. */
  readonly seen: boolean;
}

type GuessesByRule = Readonly<Record<string, Guess>>;

export class Guesses extends StoredRecords<GuessesByRule> {
  constructor() {
    super(PROGRESS, (value, key) => key === KEY ? asGuesses(value) : null);
  }

  of(rule: BrokenRuleKey): Guess | null {
    return this.records.get(KEY)?.[rule] ?? null;
  }

  seenAmong(rules: readonly BrokenRuleKey[]): number {
    return rules.filter((rule) => this.of(rule)?.seen).length;
  }

  /**
   * A later guess does not replace the first. The page opens the run with the guess, so the rule counts as
   * seen.
   */
  commit(rule: BrokenRuleKey, said: number): void {
    void this.change(KEY, (all) => ({ ...all, [rule]: { said: all?.[rule]?.said ?? said, seen: true } }));
  }
}

function asGuesses(value: unknown): GuessesByRule {
  const isGuess = (guess: Partial<Guess> | null) =>
    typeof guess?.seen === "boolean" && [0, 1, 2].includes(guess.said!);
  return Object.fromEntries(Object.entries(value ?? {}).filter(([, guess]) => isGuess(guess)));
}

let guesses: Guesses | null = null;

/** One instance for the visit: the page and the run share the same guesses. */
export function visitorsGuesses(): Guesses {
  return guesses ??= new Guesses();
}
