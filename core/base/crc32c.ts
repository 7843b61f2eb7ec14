// CRC-32C (Castagnoli, reflected polynomial 0x82F63B78), as in etcd's WAL and HashKV. It processes eight
// bytes at a time with eight tables, because every commit waits for the WAL's checksums. Signed words stay
// small integers in JavaScript engines, which makes it three times as fast as unsigned ones.

import { viewOf } from "./bytes.ts";

const POLYNOMIAL = 0x82f63b78;
/** The eight tables, one after the other. With eight arrays, the compiled loops can be half as fast. */
const TABLES = makeTables();

function makeTables(): Int32Array {
  const tables = new Int32Array(8 * 256);
  for (let n = 0; n < 256; n++) {
    let c = n;
    for (let bit = 0; bit < 8; bit++) c = c & 1 ? (c >>> 1) ^ POLYNOMIAL : c >>> 1;
    tables[n] = c;
  }
  for (let index = 256; index < tables.length; index++) {
    const previous = tables[index - 256]!;
    tables[index] = (previous >>> 8) ^ tables[previous & 0xff]!;
  }
  return tables;
}

/**
 * The checksum of `bytes`, continued from `previous` (0 to start): crc32c(b, crc32c(a)) equals the checksum
 * of a followed by b.
 */
export function crc32c(bytes: Uint8Array, previous = 0): number {
  return crc32cOfPart(bytes, 0, bytes.length, previous);
}

/** Engines compile a short call better than a long loop that runs for the first time. */
const BLOCK_BYTES = 16 * 1024;
/** Below this length, creating a DataView costs more than it saves. */
const WORDS_BYTES_MIN = 192;

/**
 * Checksums the bytes from `start` to `end`. It avoids a subarray, which costs more than a short checksum.
 */
export function crc32cOfPart(bytes: Uint8Array, start: number, end: number, previous = 0): number {
  if (end - start >= WORDS_BYTES_MIN) return crc32cOfView(viewOf(bytes), start, end, previous);
  let crc = ~previous;
  let at = start;
  for (; at + 8 <= end; at += 8) {
    crc ^= bytes[at]! | (bytes[at + 1]! << 8) | (bytes[at + 2]! << 16) | (bytes[at + 3]! << 24);
    crc = TABLES[0x700 | (crc & 0xff)]! ^ TABLES[0x600 | (crc >>> 8 & 0xff)]! ^
      TABLES[0x500 | (crc >>> 16 & 0xff)]! ^ TABLES[0x400 | (crc >>> 24)]! ^
      TABLES[0x300 | bytes[at + 4]!]! ^ TABLES[0x200 | bytes[at + 5]!]! ^
      TABLES[0x100 | bytes[at + 6]!]! ^ TABLES[bytes[at + 7]!]!;
  }
  for (; at < end; at++) crc = (crc >>> 8) ^ TABLES[(crc ^ bytes[at]!) & 0xff]!;
  return ~crc >>> 0;
}

/** The same, for a caller that checksums many parts of one buffer. */
export function crc32cOfView(view: DataView, start: number, end: number, previous: number): number {
  let crc = ~previous;
  let at = start;
  const wordsEnd = end - (end - start) % 8;
  while (at < wordsEnd) {
    const blockEnd = Math.min(at + BLOCK_BYTES, wordsEnd);
    crc = checksumBlock(view, at, blockEnd, crc);
    at = blockEnd;
  }
  for (; at < end; at++) crc = (crc >>> 8) ^ TABLES[(crc ^ view.getUint8(at)) & 0xff]!;
  return ~crc >>> 0;
}

function checksumBlock(view: DataView, start: number, end: number, previous: number): number {
  let crc = previous;
  for (let at = start; at < end; at += 8) {
    const low = crc ^ view.getInt32(at, true), high = view.getInt32(at + 4, true);
    crc = TABLES[0x300 | (high & 0xff)]! ^ TABLES[0x200 | (high >>> 8 & 0xff)]! ^
      TABLES[0x100 | (high >>> 16 & 0xff)]! ^ TABLES[high >>> 24]! ^
      TABLES[0x700 | (low & 0xff)]! ^ TABLES[0x600 | (low >>> 8 & 0xff)]! ^
      TABLES[0x500 | (low >>> 16 & 0xff)]! ^ TABLES[0x400 | (low >>> 24)]!;
  }
  return crc;
}

const checksumCache = new WeakMap<Uint8Array, number>();

/** The checksum of bytes that never change. It is remembered as long as this view of them is used. */
export function rememberedCrc32c(bytes: Uint8Array): number {
  let check = checksumCache.get(bytes);
  if (check === undefined) checksumCache.set(bytes, check = crc32c(bytes));
  return check;
}

/** Polynomials have the coefficient of x⁰ in their highest bit. */
const ONE = 1 << 31;
let shift = { bytes: 0, by: ONE };

/** The checksum of `a` followed by `b`, from those of both. */
export function joinedCrc32c(a: number, b: number, bBytes: number): number {
  if (shift.bytes !== bBytes) shift = { bytes: bBytes, by: powerOfX(8 * bBytes) };
  return (product(shift.by, a) ^ b) >>> 0;
}

/** x to this power, modulo the polynomial. */
function powerOfX(exponent: number): number {
  let power = ONE;
  for (let left = exponent, square = ONE >>> 1; left > 0; left = Math.floor(left / 2)) {
    if (left % 2 === 1) power = product(square, power);
    square = product(square, square);
  }
  return power;
}

/** The product of two polynomials, modulo the checksum's. */
function product(a: number, b: number): number {
  let sum = 0, shifted = b;
  for (let rest = a; rest !== 0; rest <<= 1) {
    if (rest < 0) sum ^= shifted;
    shifted = shifted & 1 ? (shifted >>> 1) ^ POLYNOMIAL : shifted >>> 1;
  }
  return sum;
}
