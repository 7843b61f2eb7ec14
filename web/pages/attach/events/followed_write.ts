// Determines from the members' traces the outcome of a write that the page sent, and that was not acknowledged.
// A response does not identify the write's entry, and a trace may omit its key. So every new entry that could
// be the write is tracked, and there is a result only if they agree.

import type { LogIndex } from "#core/base/ids.ts";
import type { LogPosition } from "#core/member/raft/log_position.ts";
import type { ViewSummary } from "#core/member/view/trace_line.ts";
import type { EntryCaption } from "#core/member/facts/entry_labels.ts";
import type { LogCell } from "#core/member/view/view.ts";

export type TracedLog = Pick<ViewSummary, "id" | "log" | "commit" | "lastIndex">;

export interface WriteVerdict {
  readonly fate: "committed" | "lost";
  /** Null if several entries could have been the write. */
  readonly index: LogIndex | null;
}

export class FollowedWrite {
  readonly #caption: EntryCaption;
  /** The entries that were there before, or that hold another command. */
  readonly #others = new Set<string>();
  /** The entries that may be the write, and whether a later leader has ruled each out. */
  readonly #candidates = new Map<string, LogPosition & { isRuledOut: boolean }>();
  readonly #lastIndexes = new Map<string, LogIndex>();
  #committedIndex: LogIndex | null = null;
  #hasMissedEntries = false;
  #isAnswered = false;

  /** @param logs as they were when the write was sent. */
  constructor(caption: EntryCaption, logs: readonly TracedLog[]) {
    this.#caption = caption;
    for (const { id, log, lastIndex } of logs) {
      for (const cell of log) this.#others.add(keyOf(cell));
      this.#lastIndexes.set(id, lastIndex);
    }
  }

  /** After the error, a new entry with the same command is a retry. */
  fail(): void {
    this.#isAnswered = true;
  }

  look(logs: readonly TracedLog[]): void {
    for (const traced of logs) this.#collect(traced);
    for (const { log, commit } of logs) {
      for (const cell of log) if (cell.index <= commit) this.#takeCommitted(cell);
    }
  }

  get verdict(): WriteVerdict | null {
    if (!this.#isAnswered) return null;
    if (this.#committedIndex !== null) return { fate: "committed", index: this.#committedIndex };
    const candidates = [...this.#candidates.values()];
    const isLost = candidates.length > 0 && candidates.every(({ isRuledOut }) => isRuledOut);
    if (!isLost || this.#hasMissedEntries) return null;
    return { fate: "lost", index: candidates.length === 1 ? candidates[0]!.index : null };
  }

  #collect({ id, log, lastIndex }: TracedLog): void {
    const seenIndex = this.#lastIndexes.get(id);
    // The trace of a member that has just come back also has entries from before the write.
    const isKnownLog = seenIndex !== undefined;
    const isNew = isKnownLog && !this.#isAnswered;
    if (isNew && (log[0]?.index ?? lastIndex + 1) > seenIndex + 1) this.#hasMissedEntries = true;
    if (isKnownLog) this.#lastIndexes.set(id, lastIndex);
    for (const cell of log) {
      const key = keyOf(cell);
      if (!this.#isShown(cell) && !this.#isWithheld(cell)) this.#others.add(key);
      if (this.#others.has(key)) this.#candidates.delete(key);
      else if (isNew && !this.#candidates.has(key)) {
        this.#candidates.set(key, { index: cell.index, term: cell.term, isRuledOut: false });
      }
    }
  }

  /** Every later leader has each committed entry, and no entry of an older term can follow one. (§5.4) */
  #takeCommitted(cell: LogCell): void {
    if (this.#candidates.has(keyOf(cell)) && this.#isShown(cell)) this.#committedIndex ??= cell.index;
    for (const candidate of this.#candidates.values()) {
      const isReplaced = cell.index === candidate.index && cell.term !== candidate.term;
      if (isReplaced || (cell.index < candidate.index && cell.term > candidate.term)) {
        candidate.isRuledOut = true;
      }
    }
  }

  #isShown({ label, details }: LogCell): boolean {
    const own = this.#caption;
    if (label !== own.label) return false;
    return details ? JSON.stringify(details) === JSON.stringify(own.details) : label !== "txn";
  }

  #isWithheld({ label, details }: LogCell): boolean {
    if (this.#caption.details?.kind === "txn") return label === "txn" && !details;
    return label === "put";
  }
}

function keyOf({ index, term }: LogPosition): string {
  return `${index} ${term}`;
}
