// The state of a terminal's input line, with command history and completion.

import { type Completion, plainWords } from "#core/etcd/ctl/mod.ts";
import { storedList, storeList } from "../../base/tab_storage.ts";

const HISTORY_MAX = 200;
const FOUND_MAX = 8;

export class LineInput {
  input = $state("");
  completion: Completion | null = $state.raw(null);
  /** Index of the chosen suggestion in the completion. */
  chosen = $state(0);
  readonly #historyKey: string;
  #history: string[];
  #historyAt: number | null = null;
  #draft = "";

  /** @param historyKey where the tab keeps the lines that were typed. */
  constructor(historyKey: string) {
    this.#historyKey = historyKey;
    this.#history = storedList(historyKey).filter((line) => typeof line === "string");
  }

  /** Moves through the lines that were typed before. */
  recallLine(by: -1 | 1): void {
    if (this.#history.length === 0) return;
    if (this.#historyAt === null) {
      if (by === 1) return;
      this.#draft = this.input;
      this.#historyAt = this.#history.length;
    }
    const at = this.#historyAt + by;
    if (at >= this.#history.length) {
      this.#historyAt = null;
      this.input = this.#draft;
    } else {
      this.#historyAt = Math.max(0, at);
      this.input = this.#history[this.#historyAt]!;
    }
    this.completion = null;
  }

  /**
   * Handles Ctrl+R: lists the history lines that contain the input, newest first. Pressing it again selects
   * the next one.
   */
  searchHistory(): void {
    if (this.completion !== null) return this.moveChoice(1);
    const found = [...new Set(this.#history.toReversed())].filter((line) => line.includes(this.input.trim()));
    this.offer({ from: 0, suggestions: plainWords(found.slice(0, FOUND_MAX)) });
  }

  /** A single match is inserted, several are offered. */
  offer(found: Completion): void {
    if (found.suggestions.length === 0) return;
    this.completion = found;
    this.chosen = 0;
    if (found.suggestions.length === 1) this.accept();
  }

  moveChoice(by: -1 | 1): void {
    const count = this.completion?.suggestions.length ?? 0;
    if (count > 0) this.chosen = (this.chosen + by + count) % count;
  }

  accept(at = this.chosen): void {
    const { completion } = this;
    const suggestion = completion?.suggestions[at];
    this.completion = null;
    if (completion === null || suggestion === undefined) return;
    // A value, or a file in the folder, follows without a space.
    const space = /[=/:]$/.test(suggestion.text) ? "" : " ";
    this.input = this.input.slice(0, completion.from) + suggestion.text + space;
  }

  /** Keeps a line that was run. */
  protected remember(line: string): void {
    this.#historyAt = null;
    if (this.#history[this.#history.length - 1] !== line) this.#history.push(line);
    this.#history = this.#history.slice(-HISTORY_MAX);
    storeList(this.#historyKey, this.#history);
  }
}
