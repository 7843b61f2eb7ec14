// Linearizable reads, many to a round. Reads that arrive while a round asks the quorum share the next round,
// so a thousand reads cost one exchange of heartbeats, as in etcd's linearizableReadLoop. (Thesis §6.4)
//
//   waiting ──startRound──▶ asking ──onConfirmed(index)──▶ ready ──takeServable when applied >= index──▶ served

import {
  describeState,
  listOf,
  type LiveOf,
  omitIfDefault,
  orNull,
  plain,
  type SavedOf,
  setOf,
} from "../../base/state.ts";
import { fromUtf8, utf8 } from "../../base/bytes.ts";
import type { LogIndex, Term } from "../../base/ids.ts";

const ROUND = describeState({
  round: plain(0),
  requestIds: setOf<number>(),
  ticks: plain(0),
  term: omitIfDefault(plain<Term>(0)),
});
/** The reads of a confirmed round. They may be served once `index` is applied. */
const BATCH = describeState({ index: plain<LogIndex>(0), requestIds: setOf<number>() });
// Each read is in one of the first three until it is served or removed. Sets keep them in order of arrival.
const STATE = describeState({
  waiting: setOf<number>(),
  asking: orNull(ROUND),
  ready: listOf(BATCH),
  nextRound: plain(1),
});
export type ReadQueueState = SavedOf<typeof STATE>;

const NONE: readonly number[] = [];

export class ReadQueue {
  readonly #state: LiveOf<typeof STATE>;

  constructor(from?: ReadQueueState) {
    this.#state = STATE.load(from);
  }

  capture(): ReadQueueState {
    return STATE.save(this.#state);
  }

  add(requestId: number): void {
    this.#state.waiting.add(requestId);
  }

  /** Removes a read that was cancelled or timed out. */
  remove(requestId: number): void {
    this.#state.waiting.delete(requestId);
    this.#state.asking?.requestIds.delete(requestId);
    for (const { requestIds } of this.#state.ready) requestIds.delete(requestId);
  }

  /**
   * The number of the round to start now; null while one is running or no read is waiting. A round from an earlier
   * term is restarted, because no leader will confirm it.
   */
  startRound(term: Term): number | null {
    if (this.#state.asking && this.#state.asking.term !== term) this.postponeRound();
    if (this.#state.asking || this.#state.waiting.size === 0) return null;
    this.#state.asking = { round: this.#state.nextRound++, requestIds: this.#state.waiting, ticks: 0, term };
    this.#state.waiting = new Set();
    return this.#state.asking.round;
  }

  /** The round could not start, for want of a leader: its reads wait again. */
  postponeRound(): void {
    if (!this.#state.asking) return;
    const { requestIds } = this.#state.asking;
    for (const requestId of this.#state.waiting) requestIds.add(requestId);
    this.#state.waiting = requestIds;
    this.#state.asking = null;
  }

  /**
   * A quorum confirmed `round`: its reads may be served once `index` is applied. Other rounds are ignored as
   * too old.
   */
  onConfirmed(round: number, index: LogIndex): void {
    if (this.#state.asking?.round !== round) return;
    this.#state.ready.push({ index, requestIds: this.#state.asking.requestIds });
    this.#state.asking = null;
  }

  /** Counts a tick. A round without a result for `ticksMax` starts again, since its messages may be lost. */
  tick(ticksMax: number): void {
    if (!this.#state.asking) return;
    this.#state.asking.ticks += 1;
    if (this.#state.asking.ticks >= ticksMax) this.postponeRound();
  }

  /** Takes out the reads that may be served at `applied`. */
  takeServable(applied: LogIndex): readonly number[] {
    if (this.#state.ready.length === 0) return NONE;
    const servable: number[] = [], later: LiveOf<typeof BATCH>[] = [];
    for (const batch of this.#state.ready) {
      if (batch.index > applied) later.push(batch);
      else for (const requestId of batch.requestIds) servable.push(requestId);
    }
    this.#state.ready = later;
    return servable;
  }
}

/**
 * Identifies a round on the network. The tag belongs to one start of the member, since older rounds must not
 * count.
 */
export function roundContext(startTag: string, round: number): Uint8Array {
  return utf8(`${startTag}/${round}`);
}

/** The round in a read's context; null when the context belongs to another start. */
export function roundOf(startTag: string, context: Uint8Array): number | null {
  const text = fromUtf8(context);
  return text.startsWith(`${startTag}/`) ? Number(text.slice(startTag.length + 1)) : null;
}
