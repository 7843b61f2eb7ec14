// The newest change of each key during recovery: a hash table, which is sorted once at the end.
//
// With hundreds of thousands of keys, the time goes into cache misses. A `Map` and `Array.sort` visit a
// string for every comparison. Here hashes and parts of the keys are compared as numbers in typed arrays
// instead.

import type { KeyText } from "./key_text.ts";
import type { ChangeNumber } from "./record_page.ts";

/** A sort key packs three characters of a key, at nine bits each, and the key's position into 53 bits. */
const PART_LENGTH = 3;
const PLACE_COUNT_MAX = 2 ** 26;
/** Small groups, and groups that would recurse too deeply, use a comparison sort. */
const RADIX_COUNT_MIN = 16;
const RADIX_DEPTH_MAX = 32;

export class UnsortedKeys {
  readonly keys: KeyText[] = [];
  readonly numbers: ChangeNumber[] = [];
  readonly #seed: number;
  /**
   * Pairs of a hash and a place in `keys`, counted from 1. Open addressing; at most half of them are used.
   */
  #slots = new Int32Array(32);

  /** @param seed varies the hash function, which makes hash flooding with chosen keys harder. */
  constructor(seed: number) {
    this.#seed = seed;
  }

  get size(): number {
    return this.keys.length;
  }

  get(key: KeyText): ChangeNumber | undefined {
    const place = this.#slots[this.#slotOf(this.#hash(key), key) + 1]!;
    return place === 0 ? undefined : this.numbers[place - 1];
  }

  set(key: KeyText, number: ChangeNumber): void {
    const hash = this.#hash(key), slot = this.#slotOf(hash, key);
    this.#slots[slot] = hash;
    this.numbers[(this.#slots[slot + 1] ||= this.keys.push(key)) - 1] = number;
    if (4 * this.size > this.#slots.length) this.#grow();
  }

  /** The last key takes the place of the deleted one. */
  delete(key: KeyText): void {
    const slot = this.#slotOf(this.#hash(key), key), place = this.#slots[slot + 1]!;
    if (place === 0) return;
    const last = this.keys.at(-1)!;
    this.#slots[this.#slotOf(this.#hash(last), last) + 1] = place;
    this.keys[place - 1] = last;
    this.numbers[place - 1] = this.numbers.at(-1)!;
    this.keys.pop();
    this.numbers.pop();
    this.#free(slot);
  }

  /** The places of the keys, in key order. */
  order(): Uint32Array {
    const places = new Uint32Array(this.size).map((_, place) => place);
    this.#sort(places, 0, 0);
    return places;
  }

  #hash(key: KeyText): number {
    let hash = this.#seed;
    for (let at = 0; at < key.length; at++) {
      hash = Math.imul(hash ^ key.charCodeAt(at), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    return hash | 0;
  }

  /** The slot that has this key, or the free one for it. Null stands for a key that is not there. */
  #slotOf(hash: number, key: KeyText | null): number {
    const slots = this.#slots, mask = slots.length - 2;
    for (let slot = hash & mask;; slot = (slot + 2) & mask) {
      const place = slots[slot + 1]!;
      if (place === 0 || (slots[slot] === hash && this.keys[place - 1] === key)) return slot;
    }
  }

  /** Backward-shift deletion: a gap would end the search for the keys that have probed past it. */
  #free(gap: number): void {
    const slots = this.#slots, mask = slots.length - 2;
    for (let slot = (gap + 2) & mask; slots[slot + 1] !== 0; slot = (slot + 2) & mask) {
      const home = slots[slot]! & mask;
      if (((slot - home) & mask) < ((slot - gap) & mask)) continue;
      slots.copyWithin(gap, slot, slot + 2);
      gap = slot;
    }
    slots[gap + 1] = 0;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(2 * old.length);
    for (let at = 0; at < old.length; at += 2) {
      if (old[at + 1] === 0) continue;
      const slot = this.#slotOf(old[at]!, null);
      this.#slots[slot] = old[at]!;
      this.#slots[slot + 1] = old[at + 1]!;
    }
  }

  /**
   * A radix sort of keys that are equal up to `from`: by the first characters that differ, then each group by
   * the rest.
   */
  #sort(places: Uint32Array, from: number, depth: number): void {
    const { keys } = this;
    if (places.length < RADIX_COUNT_MIN || depth > RADIX_DEPTH_MAX) {
      return void places.sort((a, b) => keys[a]! < keys[b]! ? -1 : 1);
    }
    const first = keys[places[0]!]!;
    let start = first.length;
    for (const place of places) {
      for (let at = from; at < start; at++) {
        if (keys[place]!.charCodeAt(at) !== first.charCodeAt(at)) start = at;
      }
    }
    const sorted = new Float64Array(places).map((place) =>
      partOf(keys[place]!, start) * PLACE_COUNT_MAX + place
    )
      .sort();
    for (let begin = 0, at = 0; at < sorted.length; at++) {
      const place = places[at] = sorted[at]! % PLACE_COUNT_MAX;
      if (at + 1 < sorted.length && sorted[at + 1]! < sorted[at]! - place + PLACE_COUNT_MAX) continue;
      if (at > begin) this.#sort(places.subarray(begin, at + 1), start + PART_LENGTH, depth + 1);
      begin = at + 1;
    }
  }
}

/** The end of a key sorts before every character. */
function partOf(key: KeyText, start: number): number {
  let part = 0;
  for (let at = start; at < start + PART_LENGTH; at++) {
    part = (part << 9) | (at < key.length ? key.charCodeAt(at) + 1 : 0);
  }
  return part;
}
