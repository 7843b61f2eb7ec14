// Sorts many byte strings that lie within larger arrays, in steps and without an object for each. It is a radix
// sort from the first byte on, so the bytes that strings share are read once, and not in every comparison.

import type { Pace, Steps } from "./steps.ts";

/** A byte's value plus one, or 0 after the end of a string. */
const DIGIT_COUNT = 257;
/** Up to this many strings are sorted by comparing them. */
const COMPARED_COUNT_MAX = 16;
/** Strings that are looked at between two chances to pause, and the shared bytes of each that are skipped at once. */
const BATCH_COUNT = 1_024, SKIPPED_BYTES_MAX = 256;
/** Looking at this many strings, or comparing this many bytes, takes as long as the pace's unit: reading a record. */
const STRINGS_PER_WORK = 8, BYTES_PER_WORK = 256;

/** A range of positions in the order. Its strings share their first `depth` bytes. */
interface Group {
  readonly from: number;
  readonly to: number;
  readonly depth: number;
}

export class SpanSorter {
  readonly #isDescending: boolean;
  readonly #pace: Pace;
  readonly #sources: Uint8Array[] = [];
  readonly #starts: Uint32Array;
  readonly #lengths: Uint32Array;
  readonly #order: Uint32Array;
  /** The digit and the string at each position, while a group is split. */
  readonly #digits: Uint16Array;
  readonly #unsplit: Uint32Array;

  /** @param count the number of strings that will be added. */
  constructor(
    count: number,
    { isDescending, pace }: { readonly isDescending: boolean; readonly pace: Pace },
  ) {
    this.#isDescending = isDescending;
    this.#pace = pace;
    this.#starts = new Uint32Array(count);
    this.#lengths = new Uint32Array(count);
    this.#order = new Uint32Array(count);
    this.#digits = new Uint16Array(count);
    this.#unsplit = new Uint32Array(count);
  }

  add(source: Uint8Array, { start, length }: { readonly start: number; readonly length: number }): void {
    const index = this.#sources.push(source) - 1;
    this.#starts[index] = start;
    this.#lengths[index] = length;
    this.#order[index] = index;
  }

  /** The strings' indices, in their new order. Equal strings stay in the order in which they were added. */
  *sort(): Steps<Uint32Array> {
    const groups: Group[] = [{ from: 0, to: this.#order.length, depth: 0 }];
    while (groups.length > 0) {
      const group = groups.pop()!, count = group.to - group.from;
      if (count > COMPARED_COUNT_MAX) groups.push(...yield* this.#split(group));
      else this.#sortByComparing(group);
      if (this.#pace.spend(1)) yield* this.#pace.rest();
    }
    return this.#order;
  }

  /** Orders a group by its next digit that is not shared. Returns the parts that are not sorted yet. */
  *#split(group: Group): Steps<Group[]> {
    const order = this.#order, digits = this.#digits, unsplit = this.#unsplit;
    const first = order[group.from]!;
    let depth = Math.min(group.depth + SKIPPED_BYTES_MAX, this.#lengths[first]!);
    yield* this.#visit(group, (at) => {
      depth = this.#firstDifference(first, order[at]!, { from: group.depth, to: depth });
    });
    const counts = new Uint32Array(DIGIT_COUNT);
    yield* this.#visit(group, (at) => {
      unsplit[at] = order[at]!;
      digits[at] = this.#digitOf(order[at]!, depth);
      counts[digits[at]]! += 1;
    });
    const parts: Group[] = [], nextPositions = new Uint32Array(DIGIT_COUNT);
    for (let rank = 0, from = group.from; rank < DIGIT_COUNT; rank++) {
      const digit = this.#isDescending ? DIGIT_COUNT - 1 - rank : rank, count = counts[digit]!;
      if (digit > 0 && count > 1) parts.push({ from, to: from + count, depth: depth + 1 });
      nextPositions[digit] = from;
      from += count;
    }
    yield* this.#visit(group, (at) => {
      order[nextPositions[digits[at]!]!++] = unsplit[at]!;
    });
    return parts;
  }

  *#visit({ from, to }: Group, visit: (at: number) => void): Steps<void> {
    for (let start = from; start < to; start += BATCH_COUNT) {
      const end = Math.min(to, start + BATCH_COUNT);
      forEachNumber(start, end, visit);
      if (this.#pace.spend((end - start) / STRINGS_PER_WORK)) yield* this.#pace.rest();
    }
  }

  /** An insertion sort. */
  #sortByComparing({ from, to, depth }: Group): void {
    const order = this.#order, direction = this.#isDescending ? -1 : 1;
    for (let next = from + 1; next < to; next++) {
      const moved = order[next]!;
      let at = next;
      for (; at > from && direction * this.#compare(order[at - 1]!, moved, depth) > 0; at--) {
        order[at] = order[at - 1]!;
      }
      order[at] = moved;
    }
  }

  #compare(a: number, b: number, sharedBytes: number): number {
    const depth = this.#firstDifference(a, b, { from: sharedBytes, to: this.#lengths[a]! });
    return this.#digitOf(a, depth) - this.#digitOf(b, depth);
  }

  /** Where two strings differ, or `b` ends; `to` at the latest, which must not be beyond the end of `a`. */
  #firstDifference(
    a: number,
    b: number,
    { from, to }: { readonly from: number; readonly to: number },
  ): number {
    const sourceA = this.#sources[a]!, startA = this.#starts[a]!;
    const sourceB = this.#sources[b]!, startB = this.#starts[b]!;
    const end = Math.min(to, this.#lengths[b]!);
    let depth = from;
    while (depth < end && sourceA[startA + depth] === sourceB[startB + depth]) depth += 1;
    this.#pace.spend((depth - from) / BYTES_PER_WORK);
    return depth;
  }

  #digitOf(index: number, depth: number): number {
    return depth < this.#lengths[index]! ? this.#sources[index]![this.#starts[index]! + depth]! + 1 : 0;
  }
}

/** Engines optimize a loop far better outside a generator. */
function forEachNumber(from: number, to: number, visit: (at: number) => void): void {
  for (let at = from; at < to; at++) visit(at);
}
