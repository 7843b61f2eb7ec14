// Linearizable reads without a log entry (thesis §6.4). The leader records its commit index, confirms by a
// round of heartbeats that it still leads, and then allows the read once that index is applied. Reads are
// numbered in order of arrival. A heartbeat carries the newest number, so one round confirms all reads before
// it. etcd's readOnly.

import { EMPTY_BYTES, newBytes } from "../../base/bytes.ts";
import { readUint56, writeUint56 } from "../../base/little_endian.ts";
import type { LogIndex, MemberId } from "../../base/ids.ts";
import { quorumIndex, type Voters } from "./quorum.ts";

/** Reads that may wait on a leader. It refuses more. */
export const READS_WAITING_MAX = 65536;

export interface ReadIndexRequest {
  /** The member that serves the read: this one, or the follower that forwarded it. */
  readonly from: MemberId;
  readonly context: Uint8Array;
}

export interface ReadGrant extends ReadIndexRequest {
  readonly index: LogIndex;
}

/** The queue as plain data, as `capture` gives it. Saved runs have these names. */
export type ReadIndexQueueCapture = Readonly<ReturnType<ReadIndexQueue["capture"]>>;

const NONE: readonly never[] = [];

/** The reads of one leadership. A new term begins with an empty queue. */
export class ReadIndexQueue {
  /**
   * Reads from before the leader's first commit in its term. Only after that commit is its commit index the
   * newest.
   */
  #postponed: ReadIndexRequest[] = [];
  #unconfirmed: ReadGrant[] = [];
  /** Reads confirmed in this term. The oldest unconfirmed read has the next number. */
  #confirmedCount = 0;
  /** By member: the number of the newest read for which it has confirmed the leadership. */
  #acks = new Map<MemberId, number>();

  get waitingCount(): number {
    return this.#postponed.length + this.#unconfirmed.length;
  }

  isFull(): boolean {
    return this.waitingCount >= READS_WAITING_MAX;
  }

  postpone(request: ReadIndexRequest): void {
    this.#postponed.push(request);
  }

  takePostponed(): readonly ReadIndexRequest[] {
    if (this.#postponed.length === 0) return NONE;
    const requests = this.#postponed;
    this.#postponed = [];
    return requests;
  }

  /** Adds a read that may be served at `index` once the leadership is confirmed. */
  add(request: ReadIndexRequest, index: LogIndex): void {
    this.#unconfirmed.push({ ...request, index });
  }

  /**
   * The number of the newest read, as heartbeats carry it (8 bytes, little endian). Empty when no read waits.
   */
  heartbeatContext(): Uint8Array {
    if (this.#unconfirmed.length === 0) return EMPTY_BYTES;
    const bytes = newBytes(8);
    writeUint56(bytes, 0, this.#newest());
    return bytes;
  }

  #newest(): number {
    return this.#confirmedCount + this.#unconfirmed.length;
  }

  /** A member has answered a heartbeat with this `context`. */
  acknowledge(from: MemberId, context: Uint8Array): void {
    if (context.length !== 8) return;
    const number = readUint56(context, 0);
    this.#acks.set(from, Math.max(this.#acks.get(from) ?? 0, number));
  }

  /**
   * Takes out the reads that a quorum has confirmed, oldest first.
   * @param quorumOf how many voters make a quorum.
   */
  takeConfirmed(config: Voters, quorumOf: (voterCount: number) => number): readonly ReadGrant[] {
    if (this.#unconfirmed.length === 0) return NONE;
    const confirmed = Math.min(quorumIndex(config, this.#ackOf, quorumOf), this.#newest());
    if (confirmed <= this.#confirmedCount) return NONE;
    const grants = this.#unconfirmed.splice(0, confirmed - this.#confirmedCount);
    this.#confirmedCount = confirmed;
    return grants;
  }

  confirmers(): readonly MemberId[] {
    if (this.#confirmedCount === 0) return NONE;
    return [...this.#acks].filter(([, number]) => number >= this.#confirmedCount).map(([id]) => id);
  }

  readonly #ackOf = (id: MemberId): number | undefined => this.#acks.get(id);

  capture() {
    return {
      postponed: this.#postponed.slice(),
      unconfirmed: this.#unconfirmed.slice(),
      confirmedCount: this.#confirmedCount,
      acks: new Map(this.#acks),
    };
  }

  static restore(capture: ReadIndexQueueCapture): ReadIndexQueue {
    const queue = new ReadIndexQueue();
    queue.#postponed = capture.postponed.slice();
    queue.#unconfirmed = capture.unconfirmed.slice();
    queue.#confirmedCount = capture.confirmedCount;
    queue.#acks = new Map(capture.acks);
    return queue;
  }
}
