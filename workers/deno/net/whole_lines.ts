// Regroups bytes into lines, for relays of a JSON stream: WebSockets send each line as a message, and some HTTP
// clients parse each chunk as one.

import { Buffer } from "node:buffer";

/**
 * The longest message of a JSON stream that is sent as one HTTP chunk. JSON takes less than six times the bytes of
 * protobuf, so only a watch's response with a single revision can be longer.
 */
export const CHUNK_BYTES_MAX = 8 * 1024 * 1024;
export const LINE_END = 0x0a;

export class WholeLines {
  #parts: Uint8Array[] = [];
  #heldBytes = 0;

  /** Size of the incomplete line. */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  /** @returns the lines that these bytes complete, each with its newline. */
  add(bytes: Uint8Array): Buffer[] {
    const lines: Buffer[] = [];
    let from = 0;
    for (let end = bytes.indexOf(LINE_END); end !== -1; end = bytes.indexOf(LINE_END, from)) {
      this.#hold(bytes.subarray(from, end + 1));
      lines.push(this.takeRest());
      from = end + 1;
    }
    if (from < bytes.length) this.#hold(bytes.subarray(from));
    return lines;
  }

  /** Removes and returns the incomplete line. */
  takeRest(): Buffer {
    const rest = Buffer.concat(this.#parts);
    this.#parts = [];
    this.#heldBytes = 0;
    return rest;
  }

  #hold(part: Uint8Array): void {
    this.#parts.push(part);
    this.#heldBytes += part.length;
  }
}
