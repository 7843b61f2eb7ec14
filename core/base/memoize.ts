// Memoizes a function over its most recent byte strings. In a simulation, all members decode the same log
// entries in quick succession; a leader decodes a forwarded proposal on arrival and again when applying it.

import { equalBytes } from "./bytes.ts";

const CACHE_SIZE = 32;
/** Longer strings are not worth the memory. */
const BYTES_MAX = 1024;

/**
 * Memoizes `make`. Neither the bytes nor the results may be mutated, because results are shared.
 * @param byContent also matches copies of the bytes, such as entries re-read from disk. Use it if `make` is
 * slow.
 */
export function memoizeRecent<T>(
  make: (bytes: Uint8Array) => T,
  { byContent = false } = {},
): (bytes: Uint8Array) => T {
  const known: (Uint8Array | null)[] = new Array(CACHE_SIZE).fill(null);
  const results: T[] = [];
  let next = 0;
  return (bytes) => {
    if (bytes.length > BYTES_MAX) return make(bytes);
    let slot = known.indexOf(bytes);
    if (slot < 0 && byContent) {
      slot = known.findIndex((each) => each !== null && equalBytes(each, bytes));
      // Cache a copy: the bytes may be a view of a large buffer, and may stay cached for a long time.
      if (slot < 0) bytes = bytes.slice();
    }
    if (slot >= 0) return results[slot]!;
    const result = make(bytes);
    known[next] = bytes;
    results[next] = result;
    next = (next + 1) % CACHE_SIZE;
    return result;
  };
}
