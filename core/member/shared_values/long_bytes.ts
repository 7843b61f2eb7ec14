// Entry data or a request's value in a recorded cluster. Once the key history holds the values in it, they
// are replaced by references to the history, to save memory.
//
//   at first   id key value lease          later   id key ····· lease
//                                                         └─▶ a page of the history

import { copyInto, EMPTY_BYTES, newBytes } from "../../base/bytes.ts";
import type { RecordPage } from "../kv/record_page.ts";

/** Below this size, references save no memory. */
export const LONG_BYTES_MIN = 512;

/** A value in the history of keys. */
export interface ValuePlace {
  readonly page: RecordPage;
  readonly slot: number;
}

/** A value that occurs at offset `start` of a LongBytes. */
export interface HeldValue extends ValuePlace {
  readonly start: number;
}

export class LongBytes {
  readonly length: number;
  /** Null when the history of keys holds the values. */
  #whole: Uint8Array | null;
  /** Everything but the values. */
  #rest: Uint8Array = EMPTY_BYTES;
  #values: readonly HeldValue[] = [];

  constructor(whole: Uint8Array) {
    this.length = whole.length;
    this.#whole = whole;
  }

  get bytes(): Uint8Array {
    return this.#whole ?? this.#join();
  }

  #join(): Uint8Array {
    const whole = new Uint8Array(this.length);
    let at = 0, restAt = 0;
    for (const { start, page, slot } of this.#values) {
      const restEnd = restAt + start - at;
      copyInto(whole, at, this.#rest.subarray(restAt, restEnd));
      at = copyInto(whole, start, page.recordAt(slot).value);
      restAt = restEnd;
    }
    copyInto(whole, at, this.#rest.subarray(restAt));
    return whole;
  }

  /** The buffers that this keeps in memory. */
  get buffers(): readonly ArrayBufferLike[] {
    return this.#whole === null ? this.#values.map(({ page }) => page.bytes.buffer) : [this.#whole.buffer];
  }

  /** Replaces these values, sorted by offset, with references to the history. */
  settle(values: readonly HeldValue[]): void {
    const whole = this.#whole;
    if (whole === null) return;
    const gaps: Uint8Array[] = [];
    let at = 0;
    for (const { start, page, slot } of values) {
      gaps.push(whole.subarray(at, start));
      at = start + page.recordAt(slot).valueBytes;
    }
    gaps.push(whole.subarray(at));
    this.#rest = newBytes(gaps.reduce((sum, { length }) => sum + length, 0));
    let restAt = 0;
    for (const gap of gaps) restAt = copyInto(this.#rest, restAt, gap);
    this.#values = values;
    this.#whole = null;
  }
}

const LONG = Symbol("long bytes");

interface Holder {
  readonly [LONG]?: LongBytes;
}

/** All holders share this getter, so that JavaScript engines give them the same shape. */
const fromLong: PropertyDescriptor & ThisType<Holder> = {
  get() {
    return this[LONG]!.bytes;
  },
  enumerable: true,
  configurable: true,
};

/** The long bytes of an entry or a put; null when it holds its bytes itself. */
export function longBytesOf(holder: object): LongBytes | null {
  return (holder as Holder)[LONG] ?? null;
}

/** Copies `fields` and adds a getter `name` that returns the bytes of `long`. */
export function withLong<T extends object, Name extends string>(
  fields: T,
  name: Name,
  long: LongBytes,
): T & { readonly [name in Name]: Uint8Array } {
  const holder = { ...fields };
  holdLong(holder, name, long);
  return holder as T & { readonly [name in Name]: Uint8Array };
}

/** Defines that getter in place. If the field already exists, this takes more memory than `withLong`. */
export function holdLong(holder: object, name: string, long: LongBytes): void {
  Object.defineProperty(holder, LONG, { value: long, configurable: true });
  Object.defineProperty(holder, name, fromLong);
}
