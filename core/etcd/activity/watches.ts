// The watches that clients have open at one member, and those that the member has ended.

import type { Revision } from "../../base/ids.ts";
import { Queue } from "../../base/queue.ts";
import { UNACKED_EVENTS_MAX } from "../../member/clients/watch_server.ts";
import type { WatchCreate, WatchResult } from "../../member/io.ts";
import { keySpanOf } from "../../member/kv/key_text.ts";
import type { WatchId } from "../../member/kv/watch_hub.ts";
import {
  type ClientReport,
  type EndedWatches,
  KEY_BYTES_MAX,
  LISTED_COUNT_MAX,
  type WatchedRange,
} from "../../member/view/client_report.ts";

/** A client that has taken no response for this long, although many wait, is slow. */
const SLOW_AFTER_MS = 1_000;

interface Watch {
  /** Null if it is too long to be listed. */
  readonly range: Pick<WatchedRange, "from" | "end" | "noPut" | "noDelete"> | null;
  /** Equal for watches that are listed together. */
  readonly group: string;
  sentRevision: Revision;
}

interface Stream {
  /** The member answers these in order. */
  readonly creating: Queue<Watch>;
  readonly watches: Map<WatchId, Watch>;
  unackedCount: number;
  /** Since when it has had no room for events. */
  fullAtMs: number | null;
}

export class Watches {
  readonly #streams = new Map<number, Stream>();
  readonly #nowMs: () => number;
  /** Null without a reader. */
  #ended: Map<string, EndedWatches> | null = null;

  constructor(nowMs: () => number) {
    this.#nowMs = nowMs;
  }

  get count(): number {
    return this.#streams.values().reduce((sum, { watches }) => sum + watches.size, 0);
  }

  setRead(isRead: boolean): void {
    this.#ended = isRead ? this.#ended ?? new Map() : null;
  }

  open(streamId: number): void {
    this.#streams.set(streamId, {
      creating: new Queue(),
      watches: new Map(),
      unackedCount: 0,
      fullAtMs: null,
    });
  }

  onCreate(streamId: number, { key, rangeEnd, noPut, noDelete, startRevision }: WatchCreate): void {
    const isListed = Math.max(key.length + 1, rangeEnd.length) < KEY_BYTES_MAX;
    const range = isListed ? { ...keySpanOf(key, rangeEnd), noPut, noDelete } : null;
    const watch = { range, group: JSON.stringify(range), sentRevision: startRevision - 1 };
    this.#streams.get(streamId)?.creating.push(watch);
  }

  onResponse(
    streamId: number,
    { watchId, created, cancelled, compactRevision, revision }: WatchResult,
  ): void {
    const stream = this.#streams.get(streamId);
    if (stream === undefined) return;
    if (++stream.unackedCount >= UNACKED_EVENTS_MAX) stream.fullAtMs ??= this.#nowMs();
    const watch = created ? stream.creating.shift() : stream.watches.get(watchId);
    if (watch === undefined) return;
    if (cancelled) {
      stream.watches.delete(watchId);
      if (compactRevision > 0) this.#noteEnd(watch, "compacted");
      return;
    }
    if (created) stream.watches.set(watchId, watch);
    if (!created || watch.sentRevision < 0) watch.sentRevision = revision;
  }

  onAcked(streamId: number, count: number): void {
    const stream = this.#streams.get(streamId);
    if (stream === undefined) return;
    stream.unackedCount = Math.max(0, stream.unackedCount - count);
    stream.fullAtMs = null;
  }

  /** @param hasLostLeader the member has ended the stream, because it requires a leader. */
  close(streamId: number, hasLostLeader: boolean): void {
    if (hasLostLeader) this.#streams.get(streamId)?.watches.forEach((one) => this.#noteEnd(one, "noLeader"));
    this.#streams.delete(streamId);
  }

  #noteEnd({ range, group }: Watch, why: EndedWatches["why"]): void {
    const ended = this.#ended;
    if (ended === null) return;
    const isListed = range !== null && (ended.has(why + group) || ended.size < LISTED_COUNT_MAX);
    const key = isListed ? why + group : why;
    const count = (ended.get(key)?.count ?? 0) + 1;
    ended.set(key, { why, count, ...(isListed && { range: { from: range.from, end: range.end } }) });
  }

  /** @param revision the store's. A client that keeps up has been sent every change. */
  takeReport(
    revision: Revision,
    showsKeys: boolean,
  ): Pick<ClientReport, "watches" | "watchCount" | "endedWatches"> {
    const ended = [...this.#ended?.values() ?? []];
    this.#ended?.clear();
    return {
      watches: showsKeys ? this.#ranges(revision) : [],
      watchCount: this.count,
      endedWatches: showsKeys ? ended : ended.map(({ why, count }) => ({ why, count })),
    };
  }

  #ranges(revision: Revision): WatchedRange[] {
    const nowMs = this.#nowMs(), listed = new Map<string, WatchedRange>();
    const isSlow = ({ fullAtMs }: Stream) => nowMs - (fullAtMs ?? nowMs) > SLOW_AFTER_MS;
    for (const listsSlow of [true, false]) {
      for (const stream of this.#streams.values().filter((one) => isSlow(one) === listsSlow)) {
        for (const { range, group, sentRevision } of stream.watches.values()) {
          const position = listsSlow ? sentRevision : Math.max(sentRevision, revision);
          const key = position === revision ? group : `${position}${group}`;
          const count = listed.get(key)?.count ?? 0;
          if (range === null || (count === 0 && listed.size >= LISTED_COUNT_MAX)) continue;
          listed.set(key, { ...range, count: count + 1, position, isSlow: position < revision });
        }
      }
    }
    return [...listed.values()];
  }
}
