// Delays the acknowledgement of a ping. To estimate the bandwidth, grpc-go pings after a response, unless a ping is
// still unanswered, so a prompt answer would cost both sides a ping for each request. Only large responses gain from
// that estimate, by a larger window, and they take the acknowledgement along at once.

import { later } from "../net/later.ts";
import { FLAG, frame, type Http2Frame, sizeOfFrames, TYPE } from "./frames.ts";

/** After one tick, any write takes the acknowledgement along. After two, it is sent alone. */
const TICK_MS = 25;
const LARGE_BYTES_MIN = 8 * 1024;

export class PingAck {
  /** All connections share one timer. */
  static readonly #waiting = new Set<PingAck>();

  readonly #sendAlone: (ack: Uint8Array) => void;
  #ack: Uint8Array | null = null;
  #isDue = false;

  constructor(sendAlone: (ack: Uint8Array) => void) {
    this.#sendAlone = sendAlone;
  }

  onPing(payload: Uint8Array): void {
    if (this.#ack !== null) this.#sendAlone(this.#ack);
    this.#ack = frame(TYPE.ping, FLAG.ack, 0, payload);
    this.#isDue = false;
    if (PingAck.#waiting.size === 0) later(TICK_MS, PingAck.#tickAll);
    PingAck.#waiting.add(this);
  }

  /** Call this with the frames of each write. */
  addTo(frames: (Http2Frame | Uint8Array)[]): void {
    if (this.#ack === null || (!this.#isDue && sizeOfFrames(frames) < LARGE_BYTES_MIN)) return;
    frames.push(this.#ack);
    this.#ack = null;
  }

  static #tickAll(): void {
    for (const one of PingAck.#waiting) one.#tick();
    if (PingAck.#waiting.size > 0) later(TICK_MS, PingAck.#tickAll);
  }

  #tick(): void {
    const ack = this.#ack;
    if (ack !== null && !this.#isDue) {
      this.#isDue = true;
      return;
    }
    PingAck.#waiting.delete(this);
    this.#ack = null;
    if (ack !== null) this.#sendAlone(ack);
  }
}
