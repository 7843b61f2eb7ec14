// How many bytes a compaction frees, known before it has removed anything. A put becomes garbage with the next
// change of its key, and a deletion is garbage itself. So running totals over the changes give the answer for
// any revision. They are kept at checkpoints, and the few changes after a checkpoint are read again.

import { type ChangeNumber, firstIndex } from "./record_page.ts";

/** The most changes that are read again, in one step. Other requests wait meanwhile. */
const CHECKPOINT_CHANGES = 128;

/** The garbage that one change makes, or the total of the changes before `end`. */
export interface Garbage {
  /** Of the puts that were overwritten or deleted. */
  readonly supersededBytes: number;
  readonly deletionBytes: number;
}

interface Total extends Garbage {
  readonly end: ChangeNumber;
}

export interface GarbageTotalsState extends Garbage {
  /** In order. The first is at the end of the compacted history, because earlier changes may be gone. */
  readonly checkpoints: readonly Total[];
  readonly compactedBytes: number;
}

export class GarbageTotals {
  #supersededBytes: number;
  #deletionBytes: number;
  #checkpoints: Total[];
  #compactedBytes: number;

  constructor(state?: GarbageTotalsState) {
    this.#supersededBytes = state?.supersededBytes ?? 0;
    this.#deletionBytes = state?.deletionBytes ?? 0;
    this.#checkpoints = state?.checkpoints.slice() ?? [{ end: 0, supersededBytes: 0, deletionBytes: 0 }];
    this.#compactedBytes = state?.compactedBytes ?? 0;
  }

  capture(): GarbageTotalsState {
    return {
      supersededBytes: this.#supersededBytes,
      deletionBytes: this.#deletionBytes,
      checkpoints: this.#checkpoints.slice(),
      compactedBytes: this.#compactedBytes,
    };
  }

  /** What all compactions so far have freed, or will have freed once they end. */
  get compactedBytes(): number {
    return this.#compactedBytes;
  }

  /** Call this for every change, in order. */
  add(number: ChangeNumber, { supersededBytes, deletionBytes }: Garbage): void {
    this.#supersededBytes += supersededBytes;
    this.#deletionBytes += deletionBytes;
    if (number % CHECKPOINT_CHANGES !== 0) return;
    const total = { supersededBytes: this.#supersededBytes, deletionBytes: this.#deletionBytes };
    this.#checkpoints.push({ end: Math.abs(number) + 1, ...total });
  }

  /**
   * Counts a compaction, which must not have removed anything yet.
   * @param read the garbage of the changes from `from` up to `end`.
   */
  compact(
    { end, deletionsFrom }: { readonly end: ChangeNumber; readonly deletionsFrom: ChangeNumber },
    read: (from: ChangeNumber, end: ChangeNumber) => Iterable<Garbage>,
  ): void {
    const totalBefore = (end: ChangeNumber): Total => {
      const checkpoint = this.#checkpoints[this.#countUpTo(end) - 1]!;
      let { supersededBytes, deletionBytes } = checkpoint;
      for (const garbage of read(checkpoint.end, end)) {
        supersededBytes += garbage.supersededBytes;
        deletionBytes += garbage.deletionBytes;
      }
      return { end, supersededBytes, deletionBytes };
    };
    const total = totalBefore(end);
    const { deletionBytes } = deletionsFrom === end ? total : totalBefore(deletionsFrom);
    this.#compactedBytes = total.supersededBytes + deletionBytes;
    this.#checkpoints = [total, ...this.#checkpoints.slice(this.#countUpTo(end))];
  }

  #countUpTo(end: ChangeNumber): number {
    return firstIndex(this.#checkpoints.length, (at) => this.#checkpoints[at]!.end > end);
  }
}
