// Lets the reads of one connection begin only as fast as its client takes their responses. A request is small and
// its response may be large, so thousands of them at once would exceed the limit of unsent data. This includes
// reads that wait for a quorum, since they all complete together when it returns. Serializable reads need no
// quorum, so they have a separate lane for when the common one is full.

import type net from "node:net";
import { afterIo } from "../turns.ts";

/** Each read holds about 256 KiB of its response at most, so both lanes together fill 5/8 of that limit. */
const COMMON_COUNT_MAX = 512;
const SERIALIZABLE_COUNT_MAX = 128;
/** No read begins while the socket holds more. */
const BUFFERED_BYTES_MAX = 4 * 1024 * 1024;

export interface Read {
  /** Called only if the read would have to wait. */
  isSerializable(): boolean;
  begin(): void;
  /** Called instead of `begin`. */
  timeOut(): void;
}

/** Streams by their ID. */
interface Lane {
  readonly countMax: number;
  readonly running: Set<number>;
  /** Oldest first. */
  readonly waiting: Map<number, Read>;
}

export class ReadAdmission {
  readonly #socket: net.Socket;
  readonly #common = newLane(COMMON_COUNT_MAX);
  readonly #serializable = newLane(SERIALIZABLE_COUNT_MAX);
  #isScheduled = false;

  constructor(socket: net.Socket) {
    this.#socket = socket;
    socket.on("drain", () => this.#admitSoon());
  }

  enter(streamId: number, read: Read): void {
    const lane = this.#isOpen(this.#common) || !read.isSerializable() ? this.#common : this.#serializable;
    if (this.#isOpen(lane)) admit(lane, streamId, read);
    else lane.waiting.set(streamId, read);
  }

  /** Call this once for each stream that has entered, when it is over. */
  leave(streamId: number): void {
    if (!remove(this.#common, streamId)) remove(this.#serializable, streamId);
    this.#admitSoon();
  }

  /**
   * Call this when a request has timed out without a quorum. Otherwise the queued requests would time out in
   * turn, each after a whole timeout. In etcd, too, all waiting reads fail together. (linearizableReadLoop)
   */
  timeOutWaiting(): void {
    const reads = [...this.#common.waiting.values()];
    this.#common.waiting.clear();
    for (const read of reads) read.timeOut();
  }

  #isOpen(lane: Lane): boolean {
    return lane.waiting.size === 0 && this.#hasRoom(lane);
  }

  #hasRoom({ running, countMax }: Lane): boolean {
    return running.size < countMax && this.#socket.writableLength <= BUFFERED_BYTES_MAX;
  }

  /** Waits until the responses of this turn have reached the socket, where they are counted. */
  #admitSoon(): void {
    if (this.#isScheduled || this.#common.waiting.size + this.#serializable.waiting.size === 0) return;
    this.#isScheduled = true;
    afterIo(() => {
      this.#isScheduled = false;
      this.#admitWaiting(this.#serializable);
      this.#admitWaiting(this.#common);
    });
  }

  #admitWaiting(lane: Lane): void {
    // A read that a proxy answers from its cache leaves at once.
    for (const [streamId, read] of lane.waiting.entries().take(lane.countMax)) {
      if (!this.#hasRoom(lane)) return;
      lane.waiting.delete(streamId);
      admit(lane, streamId, read);
    }
  }
}

function newLane(countMax: number): Lane {
  return { countMax, running: new Set(), waiting: new Map() };
}

function admit(lane: Lane, streamId: number, read: Read): void {
  lane.running.add(streamId);
  read.begin();
}

function remove({ running, waiting }: Lane, streamId: number): boolean {
  return running.delete(streamId) || waiting.delete(streamId);
}
