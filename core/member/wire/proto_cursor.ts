// Protobuf's wire format for what is read and written most: messages between members, and requests for keys.
// Varints, ids and lengths are written into one buffer and read in place. The protobuf library serves all
// other messages. It makes a bigint of every number and an object of every nested message, which took a fifth
// of a simulated cluster's time.

import { violated } from "../../base/assert.ts";
import { copyBytes, copyInto, hexDigit, hexOfUint64 } from "../../base/bytes.ts";
import type { SharedBuffer } from "../../base/shared_buffer.ts";
import { saturate } from "./integers.ts";
import { MalformedBytes } from "./malformed.ts";

// Wire types: the kind of value after a field's number.
const VARINT = 0;
const FIXED64 = 1;
const BYTES = 2;
const FIXED32 = 5;
const VARINT_BYTES_MAX = 10;
const SPARE_BYTES = 1024;
/** A buffer that has grown beyond this size, for a large snapshot, is not kept. */
const KEPT_BYTES_MAX = 256 * 1024;

/**
 * Writes one message after another into the same buffer. `finish` ends each of them; `begin` drops one that
 * was not finished.
 */
export class ProtoWriter {
  #bytes = new Uint8Array(SPARE_BYTES);
  #at = 0;

  begin(): this {
    this.#at = 0;
    return this;
  }

  /**
   * A copy of what was written.
   * @param shared where a message that is kept for long is copied to.
   */
  finish(shared?: SharedBuffer): Uint8Array {
    const message = shared
      ? shared.copy(this.#bytes.subarray(0, this.#at))
      : copyBytes(this.#bytes, 0, this.#at);
    if (this.#bytes.length > KEPT_BYTES_MAX) this.#bytes = new Uint8Array(SPARE_BYTES);
    return message;
  }

  /** @param value a safe integer >= 0; zero is written too, as etcd's raftpb does. */
  number(field: number, value: number): void {
    if (!(Number.isSafeInteger(value) && value >= 0)) violated(`protobuf field ${field}: ${value}`);
    this.#reserve(2 * VARINT_BYTES_MAX);
    this.#varint((field << 3) | VARINT);
    this.#varint(value);
  }

  /** An int64. Negative numbers take ten bytes. */
  signed(field: number, value: number): void {
    if (value >= 0) this.number(field, value);
    else this.id(field, BigInt.asUintN(64, BigInt(value)).toString(16));
  }

  bool(field: number, value: boolean): void {
    this.number(field, value ? 1 : 0);
  }

  /** The unsigned 64-bit integer of 16 hex digits. */
  id(field: number, id: string): void {
    this.#reserve(2 * VARINT_BYTES_MAX);
    this.#varint((field << 3) | VARINT);
    let high = uint32At(id, 0);
    let low = uint32At(id, 8);
    while (high > 0 || low >= 0x80) {
      this.#bytes[this.#at++] = (low & 0x7f) | 0x80;
      low = ((low >>> 7) | (high << 25)) >>> 0;
      high >>>= 7;
    }
    this.#bytes[this.#at++] = low;
  }

  bytes(field: number, value: Uint8Array): void {
    this.#reserve(2 * VARINT_BYTES_MAX + value.length);
    this.#varint((field << 3) | BYTES);
    this.#varint(value.length);
    this.#at = copyInto(this.#bytes, this.#at, value);
  }

  /** Fields that are encoded already. */
  fields(encoded: Uint8Array): void {
    this.#reserve(encoded.length);
    this.#at = copyInto(this.#bytes, this.#at, encoded);
  }

  /**
   * Begins a nested message.
   * @returns the argument for `close`.
   */
  open(field: number): number {
    this.#reserve(VARINT_BYTES_MAX);
    this.#varint((field << 3) | BYTES);
    // Most nested messages are short enough for a length of one byte.
    return ++this.#at;
  }

  close(start: number): void {
    const length = this.#at - start;
    const end = this.#at;
    this.#reserve(VARINT_BYTES_MAX);
    this.#at = start - 1;
    if (length >= 0x80) {
      const lengthBytes = length < 0x4000 ? 2 : length < 0x20_0000 ? 3 : length < 0x1000_0000 ? 4 : 5;
      this.#bytes.copyWithin(start - 1 + lengthBytes, start, end);
    }
    this.#varint(length);
    this.#at += length;
  }

  #varint(value: number): void {
    let rest = value;
    while (rest >= 0x80) {
      this.#bytes[this.#at++] = (rest % 0x80) | 0x80;
      rest = Math.floor(rest / 0x80);
    }
    this.#bytes[this.#at++] = rest;
  }

  #reserve(moreBytes: number): void {
    if (this.#at + moreBytes <= this.#bytes.length) return;
    const larger = new Uint8Array(2 * (this.#at + moreBytes));
    larger.set(this.#bytes.subarray(0, this.#at));
    this.#bytes = larger;
  }
}

/**
 * Reads a message field by field, and nested messages in place. Invalid bytes throw MalformedBytes, and so
 * does reading a field as another type than it has.
 */
export class ProtoReader {
  readonly #bytes: Uint8Array;
  #at = 0;
  /** End of the message that is being read. */
  #end: number;
  #field = 0;
  #wireType = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#end = bytes.length;
  }

  /** Moves to the next field, which must then be read or skipped. False at the end of the message. */
  next(): boolean {
    if (this.#at >= this.#end) return false;
    const tag = this.#varint();
    this.#field = Math.floor(tag / 8);
    this.#wireType = tag % 8;
    if (this.#field === 0) throw new MalformedBytes("field 0 is out of place");
    return true;
  }

  /** The number of the present field. */
  get field(): number {
    return this.#field;
  }

  /** A safe integer. `what` names it in the error for a larger one. */
  number(what: string): number {
    this.#expect(VARINT);
    const value = this.#varint();
    if (value <= Number.MAX_SAFE_INTEGER) return value;
    throw new MalformedBytes(`${what} ${value} is beyond the safe integers`);
  }

  /**
   * An int64 as a safe integer. A larger number becomes the nearest safe integer. No revision, version or
   * count gets that large, so every comparison with it has the same result.
   */
  signed(): number {
    const start = this.#at;
    this.#expect(VARINT);
    const value = this.#varint();
    if (value <= Number.MAX_SAFE_INTEGER) return value;
    this.#at = start;
    return saturate(BigInt.asIntN(64, BigInt(`0x${this.id()}`)));
  }

  bool(): boolean {
    this.#expect(VARINT);
    return this.#varint() !== 0;
  }

  /**
   * An unsigned 64-bit integer as 16 hex digits.
   * @param recurs false for the id of an entry, which is not worth remembering.
   */
  id(recurs = true): string {
    this.#expect(VARINT);
    let low = 0;
    let high = 0;
    for (let shift = 0; shift < 7 * VARINT_BYTES_MAX; shift += 7) {
      const byte = this.#byte();
      const bits = byte & 0x7f;
      if (shift < 32) low |= bits << shift;
      if (shift === 28) high = bits >>> 4;
      else if (shift > 28) high |= bits << (shift - 32);
      if (byte < 0x80) return recurs ? idOf(high >>> 0, low >>> 0) : hexOfUint64(high, low);
    }
    throw new MalformedBytes("a varint without end");
  }

  /** A copy, because a part of the frame would keep the whole frame in memory. */
  bytes(): Uint8Array {
    const end = this.#endOfBytes();
    const bytes = copyBytes(this.#bytes, this.#at, end);
    this.#at = end;
    return bytes;
  }

  /** The field's bytes in place, without a copy. */
  view(): Uint8Array {
    const end = this.#endOfBytes();
    const bytes = this.#bytes.subarray(this.#at, end);
    this.#at = end;
    return bytes;
  }

  nested<T>(read: (reader: ProtoReader) => T): T {
    const outerEnd = this.enter();
    const value = read(this);
    this.leave(outerEnd);
    return value;
  }

  /**
   * Begins to read a nested message, which must be read to its end.
   * @returns the argument for `leave`.
   */
  enter(): number {
    const outerEnd = this.#end;
    this.#end = this.#endOfBytes();
    return outerEnd;
  }

  leave(outerEnd: number): void {
    this.#end = outerEnd;
  }

  /** Skips a field of bytes if it is equal to `expected`. */
  skipIfSame(expected: Uint8Array): boolean {
    const start = this.#at;
    const end = this.#endOfBytes();
    let isSame = end - this.#at === expected.length;
    for (let i = 0; isSame && i < expected.length; i++) isSame = this.#bytes[this.#at + i] === expected[i];
    this.#at = isSame ? end : start;
    return isSame;
  }

  /**
   * Skips a field of a newer schema. Groups are refused, because protobuf has not used them for twenty years.
   */
  skip(): void {
    switch (this.#wireType) {
      case VARINT:
        this.#varint();
        return;
      case BYTES:
        this.#at = this.#endOfBytes();
        return;
      case FIXED64:
      case FIXED32:
        this.#at += this.#wireType === FIXED64 ? 8 : 4;
        if (this.#at > this.#end) throw new MalformedBytes("premature EOF");
        return;
      default:
        throw new MalformedBytes(`field ${this.#field} is of no known type`);
    }
  }

  #expect(wireType: number): void {
    if (this.#wireType !== wireType) throw new MalformedBytes(`field ${this.#field} is out of place`);
  }

  #endOfBytes(): number {
    this.#expect(BYTES);
    const length = this.#varint();
    if (length > this.#end - this.#at) throw new MalformedBytes("premature EOF");
    return this.#at + length;
  }

  /** Exact up to 2^53. Beyond that, callers only need to detect that it is too large. */
  #varint(): number {
    let value = this.#byte();
    if (value < 0x80) return value;
    value &= 0x7f;
    for (let i = 1, scale = 0x80; i < VARINT_BYTES_MAX; i++, scale *= 0x80) {
      const byte = this.#byte();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) return value;
    }
    throw new MalformedBytes("a varint without end");
  }

  #byte(): number {
    if (this.#at >= this.#end) throw new MalformedBytes("premature EOF");
    return this.#bytes[this.#at++]!;
  }
}

/**
 * The ids that were read last, by their lower half. There are few different ones, and it is slow to create
 * and compare strings.
 */
const known = new Map<number, { readonly high: number; readonly id: string }>();
const KNOWN_COUNT_MAX = 1024;

function idOf(high: number, low: number): string {
  // A map finds 32-bit signed integers faster than larger numbers.
  const key = low | 0;
  const met = known.get(key);
  if (met?.high === high) return met.id;
  const id = hexOfUint64(high, low);
  if (known.size >= KNOWN_COUNT_MAX) known.clear();
  known.set(key, { high, id });
  return id;
}

/** The value of eight hex digits. */
function uint32At(id: string, start: number): number {
  let value = 0;
  for (let at = start; at < start + 8; at++) value = (value << 4) | hexDigit(id.charCodeAt(at));
  return value >>> 0;
}
