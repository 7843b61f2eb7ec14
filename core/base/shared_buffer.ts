// An arena for short, long-lived byte strings, such as values and log entries. A separate buffer for each
// would add 500 bytes of overhead. A shared buffer is freed once nothing in it is referenced.

import { copyInto, EMPTY_BYTES } from "./bytes.ts";

const FIRST_BUFFER_BYTES = 2 * 1024;
const BUFFER_BYTES_MAX = 64 * 1024;
/** Longer strings have their own buffers. */
export const SHARED_BYTES_MAX = 4 * 1024;

export class SharedBuffer {
  #buffer: Uint8Array = EMPTY_BYTES;
  #usedBytes = 0;
  readonly #bufferBytesMax: number;

  /** @param bufferBytesMax at least `SHARED_BYTES_MAX`. One string that is kept keeps this much. */
  constructor(bufferBytesMax = BUFFER_BYTES_MAX) {
    this.#bufferBytesMax = bufferBytesMax;
  }

  /** Holds the bytes that were added last. */
  get buffer(): Uint8Array {
    return this.#buffer;
  }

  /**
   * Copies at most `SHARED_BYTES_MAX` bytes.
   * @returns where in `buffer` they begin.
   */
  add(bytes: Uint8Array): number {
    const start = this.#reserve(bytes.length);
    copyInto(this.#buffer, start, bytes);
    return start;
  }

  #reserve(length: number): number {
    if (this.#usedBytes + length > this.#buffer.length) {
      // Each is larger than the one before, because a few strings need no large buffer.
      const sizeBytes = Math.max(FIRST_BUFFER_BYTES, length, 2 * this.#buffer.length);
      this.#buffer = new Uint8Array(Math.min(sizeBytes, this.#bufferBytesMax));
      this.#usedBytes = 0;
    }
    const start = this.#usedBytes;
    this.#usedBytes += length;
    return start;
  }

  /** Allocates zeroed bytes for the caller to fill. */
  room(length: number): Uint8Array {
    if (length > SHARED_BYTES_MAX) return new Uint8Array(length);
    const start = this.#reserve(length);
    return this.#buffer.subarray(start, start + length);
  }

  /** A copy of `bytes`, of any length. */
  copy(bytes: Uint8Array): Uint8Array {
    if (bytes.length > SHARED_BYTES_MAX) return new Uint8Array(bytes);
    const start = this.add(bytes);
    return this.#buffer.subarray(start, start + bytes.length);
  }
}
