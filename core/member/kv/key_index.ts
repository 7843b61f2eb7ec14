// The index from keys to their newest versions (etcd's mvcc/index.go). Older versions are found from there,
// in the log.

import type { Pace, Steps } from "../../base/steps.ts";
import { isSingleKey, type KeySpan, type KeyText } from "./key_text.ts";
import { fromSortedTexts, orderedByText, type OrderedMap } from "./ordered_map.ts";
import type { ChangeNumber } from "./record_page.ts";
import { UnsortedKeys } from "./unsorted_keys.ts";

export interface KeyIndexState {
  readonly newest: OrderedMap<KeyText, ChangeNumber>;
  readonly liveCount: number;
}

const BREAK = { break: true } as const;

export class KeyIndex {
  /**
   * Unsorted until the order of the keys is first needed. Comparing, deleting and compacting single keys, which
   * is all that Kubernetes writes to the log, does not need it.
   */
  #newest: OrderedMap<KeyText, ChangeNumber> | UnsortedKeys;
  #liveCount: number;

  constructor(state?: KeyIndexState) {
    this.#newest = state === undefined ? orderedByText() : state.newest.clone();
    this.#liveCount = state === undefined ? 0 : state.liveCount;
  }

  /** An index for recovery, which takes over the keys. Call `sort` before clients are served. */
  static unsorted(newest: UnsortedKeys): KeyIndex {
    const index = new KeyIndex();
    index.#newest = newest;
    for (const number of newest.numbers) index.#liveCount += Number(number > 0);
    return index;
  }

  sort(): OrderedMap<KeyText, ChangeNumber> {
    if (!(this.#newest instanceof UnsortedKeys)) return this.#newest;
    const { keys, numbers } = this.#newest, places = Array.from(this.#newest.order());
    return this.#newest = fromSortedTexts(places.map((at) => keys[at]!), places.map((at) => numbers[at]!));
  }

  /** A frozen copy, in O(1). */
  capture(): KeyIndexState {
    return { newest: this.sort().clone(), liveCount: this.#liveCount };
  }

  /** Number of keys that exist now. */
  get liveCount(): number {
    return this.#liveCount;
  }

  /** The key's newest change, deletions included; 0 when it has none. */
  newest(key: KeyText): ChangeNumber {
    return this.#newest.get(key) ?? 0;
  }

  /** Number of keys in the span, up to `countMax`. Deleted ones count until they are compacted. */
  countIn({ from, end }: KeySpan, countMax: number): number {
    let count = 0;
    if (from >= end) return count;
    this.sort().forRange(from, end, false, () => ++count >= countMax ? BREAK : undefined);
    return count;
  }

  /** Whether `accepts` holds for the newest change of each key in the span. Stops at the first that fails. */
  everyIn({ from, end }: KeySpan, accepts: (newest: ChangeNumber) => boolean): boolean {
    let isAccepted = true;
    this.sort().forRange(from, end, false, (_, newest) => {
      isAccepted = accepts(newest);
      return isAccepted ? undefined : BREAK;
    });
    return isAccepted;
  }

  /**
   * Calls `onFound` for the keys of the span, each with its newest change, in key order, until it returns
   * true. The index must not change between the steps.
   */
  *walk(
    span: KeySpan,
    pace: Pace,
    onFound: (key: KeyText, newest: ChangeNumber) => boolean | void,
  ): Steps<void> {
    if (this.#skipsSorting(span)) return yield* this.#visit(span.from, pace, onFound);
    let rest: KeySpan | null = span;
    while (rest !== null) {
      yield* pace.rest();
      let isOver = false;
      const { from, end }: KeySpan = rest;
      rest = null;
      if (from >= end) return;
      this.sort().forRange(from, end, false, (key, newest) => {
        if (pace.left <= 0) {
          rest = { from: key, end };
          return BREAK;
        }
        pace.spend(1);
        isOver = onFound(key, newest) === true;
        return isOver ? BREAK : undefined;
      });
      if (isOver) return;
    }
  }

  /**
   * Gives the keys of the span the newest changes that `change` returns, in key order. One search finds them
   * all. The index must not change between the steps.
   */
  *rewrite(
    span: KeySpan,
    pace: Pace,
    change: (key: KeyText, newest: ChangeNumber) => ChangeNumber,
  ): Steps<void> {
    if (this.#skipsSorting(span)) {
      return yield* this.#visit(span.from, pace, (key, newest) => this.set(key, change(key, newest), newest));
    }
    for (let rest: KeySpan | null = span; rest !== null;) {
      yield* pace.rest();
      const { from, end }: KeySpan = rest;
      rest = null;
      if (from >= end) return;
      this.sort().editRange(from, end, false, (key, newest) => {
        if (pace.left <= 0) {
          rest = { from: key, end };
          return BREAK;
        }
        pace.spend(1);
        const value = change(key, newest);
        if (value === newest) return;
        this.#liveCount += Number(value > 0) - Number(newest > 0);
        return { value };
      });
    }
  }

  /** @param before the key's newest change until now, 0 for none. */
  set(key: KeyText, number: ChangeNumber, before: ChangeNumber): void {
    this.#newest.set(key, number);
    this.#liveCount += Number(number > 0) - Number(before > 0);
  }

  /** Removes a key whose deletion is compacted. */
  remove(key: KeyText): void {
    this.#newest.delete(key);
  }

  #skipsSorting(span: KeySpan): boolean {
    return this.#newest instanceof UnsortedKeys && isSingleKey(span);
  }

  /** Takes the same steps as a walk of the sorted index, so that recorded runs replay unchanged. */
  *#visit(key: KeyText, pace: Pace, onFound: (key: KeyText, newest: ChangeNumber) => unknown): Steps<void> {
    yield* pace.rest();
    const newest = this.newest(key);
    if (newest === 0) return;
    pace.spend(1);
    onFound(key, newest);
  }
}
