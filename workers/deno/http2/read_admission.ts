// Lets the reads of one connection begin only as fast as its client takes their responses. A request is small and
// its response may be large, so thousands of them at once would exceed the limit of unsent data.

import type net from "node:net";
import { afterIo } from "../turns.ts";

/** Each holds about 256 KiB of its response at most, which makes half of that limit. */
const RUNNING_COUNT_MAX = 512;
/** No read begins while the socket holds more. */
const BUFFERED_BYTES_MAX = 4 * 1024 * 1024;

export class ReadAdmission {
  readonly #socket: net.Socket;
  /** By stream ID, oldest first. */
  readonly #waiting = new Map<number, () => void>();
  #runningCount = 0;
  #isScheduled = false;

  constructor(socket: net.Socket) {
    this.#socket = socket;
    socket.on("drain", () => this.#admitSoon());
  }

  enter(streamId: number, begin: () => void): void {
    if (this.#waiting.size === 0 && this.#hasRoom) this.#admit(begin);
    else this.#waiting.set(streamId, begin);
  }

  /** Call this once for each stream that has entered, when it is over. */
  leave(streamId: number): void {
    if (!this.#waiting.delete(streamId)) this.#runningCount -= 1;
    this.#admitSoon();
  }

  get #hasRoom(): boolean {
    return this.#runningCount < RUNNING_COUNT_MAX && this.#socket.writableLength <= BUFFERED_BYTES_MAX;
  }

  #admit(begin: () => void): void {
    this.#runningCount += 1;
    begin();
  }

  /** Waits until the responses of this turn have reached the socket, where they are counted. */
  #admitSoon(): void {
    if (this.#waiting.size === 0 || this.#isScheduled) return;
    this.#isScheduled = true;
    afterIo(() => {
      this.#isScheduled = false;
      // A read that a proxy answers from its cache leaves at once.
      for (const [streamId, begin] of this.#waiting.entries().take(RUNNING_COUNT_MAX)) {
        if (!this.#hasRoom) return;
        this.#waiting.delete(streamId);
        this.#admit(begin);
      }
    });
  }
}
