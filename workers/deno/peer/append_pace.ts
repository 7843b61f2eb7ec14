// Under steady load, batches the appends that no client is waiting for. This saves both members a message, a
// reply and their system calls. There are two cases:
//
// - An empty append only carries the commit index, which the next append carries too.
// - Entries for a follower outside the fastest quorum are batched for a few milliseconds and synced once. If
//   a faster follower stalls, one write is delayed by that time, and then batching stops for this follower.
//
// Nothing is delayed after an isolated write, or for a follower that has its own clients. The cost: after a
// leader crash, often only the faster follower is up-to-date enough to be elected.

import type { LogIndex } from "#core/base/ids.ts";
import type { Message } from "#core/member/raft/message.ts";
import { decodeMessage } from "#core/member/wire/peer_codec.ts";

/** The maximum delay of an append. Writes with shorter pauses between them count as steady load. */
const WAIT_MS = 10;
/** Larger batches are sent immediately. */
const WAITING_BYTES_MAX = 16 * 1024;
/** A follower that has sent a request within this time has clients that wait. */
const REQUEST_MS = 100;
/** The first bytes of a raftpb.Message: its type. */
const TYPE_FIELD = 0x08, APPEND_REPLY = 4, HEARTBEAT_REPLY = 9;

export class AppendPace {
  /** Appends with entries that this process has delayed. The storm checks that its load causes some. */
  static delayedCount = 0;
  readonly #send: (append: Message) => void;
  readonly #nowMs: () => number;
  #waiting: Message | null = null;
  #dueAtMs = 0;
  /** Not cancelled when an append is sent early, which is cheaper than one timer per append. */
  #timer: ReturnType<typeof setTimeout> | null = null;
  #appendedAtMs = -Infinity;
  #requestedAtMs = -Infinity;
  #isSteady = false;
  #acknowledged: LogIndex = 0;
  #commit: LogIndex = 0;
  /** The last commit was reached without this follower. */
  #isSpare = false;

  constructor(send: (append: Message) => void, nowMs = () => performance.now()) {
    this.#send = send;
    this.#nowMs = nowMs;
  }

  /**
   * A frame of the follower arrived. All but its acknowledgements are requests: a proposal, a read, other
   * entries.
   */
  onFrame(frame: Uint8Array): void {
    const type = frame[0] === TYPE_FIELD ? frame[1] : null;
    if (type === HEARTBEAT_REPLY) return;
    const reply = type === APPEND_REPLY ? decodeMessage(frame) : null;
    if (reply?.kind === "appendReply" && !reply.reject) this.#acknowledged = reply.index;
    else {
      this.#requestedAtMs = this.#nowMs();
      this.#release();
    }
  }

  /** Sends an append, now or within `WAIT_MS`. */
  add(append: Message): void {
    const now = this.#nowMs();
    // The pause is counted from the last commit, so that slow writes can be steady too.
    if (append.entries.length > 0) this.#isSteady = now - this.#appendedAtMs < WAIT_MS;
    this.#appendedAtMs = now;
    if (append.commit > this.#commit) this.#isSpare = this.#acknowledged < append.commit;
    this.#commit = append.commit;
    const both = this.#waiting && joined(this.#waiting, append);
    if (both === null) {
      this.#release();
      this.#dueAtMs = now + WAIT_MS;
    }
    const next = this.#waiting = both ?? append;
    const mayWait = next.entries.length === 0 || (this.#isSpare && isSmall(next));
    if (!mayWait || !this.#isSteady || now - this.#requestedAtMs < REQUEST_MS) this.#release();
    else this.#timer ??= setTimeout(this.#onTime, WAIT_MS);
    if (this.#waiting !== null && append.entries.length > 0) AppendPace.delayedCount += 1;
  }

  clear(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = this.#waiting = null;
  }

  #release(): void {
    const append = this.#waiting;
    this.#waiting = null;
    if (append !== null) this.#send(append);
  }

  readonly #onTime = (): void => {
    const leftMs = this.#dueAtMs - this.#nowMs();
    // A timer may fire a little early.
    this.#timer = this.#waiting !== null && leftMs >= 0.5 ? setTimeout(this.#onTime, leftMs) : null;
    if (this.#timer === null) this.#release();
  };
}

/** Merges two consecutive appends. Returns null if they cannot be merged. */
function joined(first: Message, second: Message): Message | null {
  if (second.term !== first.term || second.index !== first.index + first.entries.length) return null;
  if (first.entries.length === 0) return second;
  return isSmall(second)
    ? { ...first, entries: first.entries.concat(second.entries), commit: second.commit }
    : null;
}

function isSmall({ entries }: Message): boolean {
  return entries.reduce((bytes, { data }) => bytes + data.length, 0) <= WAITING_BYTES_MAX;
}
