// The watches on a store (etcd's mvcc/watchable_store.go and watcher.go). The hub stores no events, because
// the store's history has them all. Each watcher is a cursor into that history and moves on when its client
// can take more, so a slow client costs a few words of memory. A compaction keeps a copy of the history for the
// watches that were up to date (kept_history.ts). Any other watch that it overtakes is cancelled, and the client
// gets the compact revision.
//
// A watch stream is one client connection with any number of watches. Watch ids are unique within a stream.

import { violated } from "../../base/assert.ts";
import { ETCD_ERRORS, type EtcdError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import { Pace } from "../../base/steps.ts";
import type { Changes } from "./changes.ts";
import { type KeySpan, keySpanOf, type KeyText } from "./key_text.ts";
import { KeptHistory, type KeptHistoryState, LAG_BYTES_MAX } from "./kept_history.ts";
import type { KvStore } from "./kv_store.ts";
import { OverlappingHistory } from "./overlapping_history.ts";
import { firstIndex } from "./record_page.ts";
import { type SharedReading, SharedReadings } from "./shared_readings.ts";
import { SpanIndex } from "./span_index.ts";
import type { StoredEvents, WatchEvent } from "./stored_events.ts";
import { RESPONSE_BYTES_MAX, type WatchFilter, type WatchReading, type WatchStep } from "./watch_reading.ts";

/** The number of a stream, unique within a member and chosen by the host. */
export type WatchStreamId = number;
export type WatchId = number;

/**
 * In a request: let the stream choose the lowest id that it has not used yet, 0, 1, 2, …
 * (clientv3.AutoWatchID)
 */
export const AUTO_WATCH_ID: WatchId = 0;

/** The events of a larger response stay in the history until they are sent, piece by piece. */
const SMALL_EVENTS_MAX = 128;
const SMALL_BYTES_MAX = RESPONSE_BYTES_MAX / 4;
/** The cost of building and encoding an event, in visited changes and in bytes. */
const EVENT_WORK = 4;
const BYTES_PER_WORK = 512;
/** A response that is made later takes this part of the time. */
const STORED_WORK = 32;
/**
 * For a revision with more changes, each watch looks for its keys, instead of each change for its watches.
 */
const FEW_CHANGES_MAX = 1_000;

export interface WatchRequest {
  readonly watchId: WatchId;
  /** Empty stands for the smallest key, a single zero byte. */
  readonly key: Uint8Array;
  /** As in a range request. */
  readonly rangeEnd: Uint8Array;
  /** First revision to report; 0 for new events only. */
  readonly startRevision: Revision;
  /** Include the previous pair in each event. */
  readonly prevKv: boolean;
  /** Leave out puts, or deletions. (WatchCreateRequest.filters) */
  readonly noPut: boolean;
  readonly noDelete: boolean;
  /**
   * Parts of a response with more events than are made at once are below this size. Left out to keep them
   * together.
   */
  readonly fragmentBytes?: number;
  /** Report no progress before `startRevision`. */
  readonly withholdsEarlyProgress?: boolean;
}

export interface WatchCreated {
  readonly kind: "watchCreated";
  readonly watchId: WatchId;
  /** The store's revision when the watch was created. */
  readonly revision: Revision;
}

export interface WatchResponse {
  readonly kind: "watch";
  readonly watchId: WatchId;
  /** All events up to this revision have been delivered. Clients resume after it. */
  readonly revision: Revision;
  /** Whole revisions, oldest first. Empty in a progress report, and when the watch ends. */
  readonly events: readonly WatchEvent[] | StoredEvents;
  /**
   * Null while the watch continues. Otherwise it has ended, because history before this revision is
   * compacted.
   */
  readonly compactRevision: Revision | null;
}

/** The cursor of a watcher that lost history by compaction. It is below every revision. */
const OVERTAKEN: Revision = 0;

interface Watcher extends WatchFilter {
  readonly stream: WatchStreamId;
  readonly watchId: WatchId;
  /** First revision that may have events for this watcher. Valid only while the watcher is behind. */
  cursor: Revision;
  /**
   * A response that takes several steps to read. Left out while there is none, as in runs of earlier
   * releases.
   */
  reading?: WatchReading;
  /**
   * Its client does not keep up, or it began in the past: a compaction does not spare it. It is up to date
   * again when it has read all of the history.
   */
  isLate?: true;
  /**
   * Its start revision, if the store had not reached it. A client resumes after the last revision that was
   * reported to it, so an earlier report from a member that lags would make it get events twice.
   * (progressIfSync in mvcc/watchable_store.go)
   */
  readonly progressFrom?: Revision;
}

interface Stream {
  readonly watchers: Map<WatchId, Watcher>;
  /**
   * The watchers that have history to read (etcd: unsynced), longest waiting first. All others are up to
   * date.
   */
  readonly behind: Set<Watcher>;
  /** Whether all of `behind` are certainly late. */
  isLate: boolean;
  nextWatchId: WatchId;
}

/** Plain data. Streams by id, watchers by watch id, `behind` in waiting order. */
export interface WatchHubState {
  readonly heardRevision: Revision;
  readonly streams: readonly {
    readonly id: WatchStreamId;
    readonly nextWatchId: WatchId;
    readonly watchers: readonly Readonly<Watcher>[];
    readonly behind: readonly WatchId[];
  }[];
  /** Omitted when empty. */
  readonly kept?: KeptHistoryState;
}

export class WatchHub {
  readonly #streams = new Map<WatchStreamId, Stream>();
  readonly #singles = new Map<KeyText, Set<Watcher>>();
  readonly #ranges = new SpanIndex<Watcher>();
  /** The streams with watchers that are behind. Only these must be served after a step. */
  readonly #behind = new Set<WatchStreamId>();
  /** The newest revision that was reported to the hub. It must get every one. */
  #notifiedRevision: Revision;
  #kept: KeptHistory;

  /**
   * @param revision the store's.
   * @param keepsChangesOnce false only in old runs; see behaviour.ts.
   */
  constructor(revision: Revision, keepsChangesOnce = true) {
    this.#notifiedRevision = revision;
    this.#kept = keepsChangesOnce ? new KeptHistory() : new OverlappingHistory();
  }

  static restore(state: WatchHubState, keepsChangesOnce = true): WatchHub {
    const hub = new WatchHub(state.heardRevision);
    hub.#kept = keepsChangesOnce ? new KeptHistory(state.kept) : new OverlappingHistory(state.kept);
    for (const { id, nextWatchId, watchers, behind } of state.streams) {
      const stream: Stream = { watchers: new Map(), behind: new Set(), isLate: false, nextWatchId };
      hub.#streams.set(id, stream);
      for (const watcher of watchers) hub.#enter(stream, copyOf(watcher));
      for (const watchId of behind) stream.behind.add(stream.watchers.get(watchId)!);
      if (behind.length > 0) hub.#behind.add(id);
    }
    return hub;
  }

  capture(): WatchHubState {
    const streams = [...this.#streams].map(([id, stream]) => ({
      id,
      nextWatchId: stream.nextWatchId,
      watchers: [...stream.watchers.values()].map(copyOf),
      behind: [...stream.behind].map((watcher) => watcher.watchId),
    }));
    const kept = this.#kept.capture();
    return { heardRevision: this.#notifiedRevision, streams, ...(kept.length > 0 && { kept }) };
  }

  openStream(id: WatchStreamId): void {
    if (this.#streams.has(id)) violated(`watch stream ${id} is open already`);
    this.#streams.set(id, { watchers: new Map(), behind: new Set(), isLate: false, nextWatchId: 0 });
  }

  /** Ends a stream and its watches. */
  closeStream(id: WatchStreamId): void {
    for (const watcher of [...this.#stream(id).watchers.values()]) this.#leave(watcher);
    this.#streams.delete(id);
    this.#behind.delete(id);
  }

  /** Creates a watch, or returns the error with which etcd cancels it at once. */
  create(store: KvStore, streamId: WatchStreamId, request: WatchRequest): WatchCreated | EtcdError {
    const stream = this.#stream(streamId);
    const key = request.key.length === 0 ? new Uint8Array([0]) : request.key;
    const span = keySpanOf(key, request.rangeEnd);
    if (span.from >= span.end) return ETCD_ERRORS.watchRangeEmpty;
    if (request.watchId !== AUTO_WATCH_ID && stream.watchers.has(request.watchId)) {
      return ETCD_ERRORS.watchIdDuplicate;
    }

    const { prevKv, noPut, noDelete, startRevision, fragmentBytes } = request;
    const watcher: Watcher = {
      stream: streamId,
      watchId: request.watchId === AUTO_WATCH_ID ? freshWatchId(stream) : request.watchId,
      span,
      isSingle: request.rangeEnd.length === 0,
      prevKv,
      noPut,
      noDelete,
      ...(fragmentBytes !== undefined && { fragmentBytes }),
      ...(request.withholdsEarlyProgress && startRevision > store.revision &&
        { progressFrom: startRevision }),
      cursor: startRevision === 0 ? store.revision + 1 : startRevision,
    };
    this.#enter(stream, watcher);
    if (watcher.cursor <= store.revision) {
      watcher.isLate = true;
      this.#fallBehind(stream, watcher);
    }
    return { kind: "watchCreated", watchId: watcher.watchId, revision: store.revision };
  }

  /** Ends a watch; false when the stream has no such watch. */
  cancel(streamId: WatchStreamId, watchId: WatchId): boolean {
    const watcher = this.#stream(streamId).watchers.get(watchId);
    if (watcher !== undefined) this.#leave(watcher);
    return watcher !== undefined;
  }

  /**
   * Call this with the changes of each new revision, in order. It costs nothing for watchers of other keys.
   */
  onChanges(revision: Revision, changes: Changes): void {
    if (revision !== this.#notifiedRevision + 1) {
      violated(`heard of ${revision} after ${this.#notifiedRevision}`);
    }
    this.#notifiedRevision = revision;
    if (this.#singles.size === 0 && this.#ranges.size === 0) return;
    if (changes.count > FEW_CHANGES_MAX) return this.#onManyChanges(revision, changes);
    for (let i = 0; i < changes.count; i++) {
      const key = changes.keyAt(i);
      for (const watcher of this.#singles.get(key) ?? []) this.#wake(watcher, revision);
      for (const watcher of this.#ranges.holding(key)) this.#wake(watcher, revision);
    }
  }

  #onManyChanges(revision: Revision, changes: Changes): void {
    const isTouched = (span: KeySpan) => touches(changes, span);
    for (const watchers of this.#singles.values()) {
      for (const watcher of watchers) if (isTouched(watcher.span)) this.#wake(watcher, revision);
    }
    for (const watcher of this.#ranges.holdingAny(isTouched)) this.#wake(watcher, revision);
  }

  /** Call this when a snapshot has replaced the store, because revisions may have been skipped. */
  onStoreReplaced(store: KvStore): void {
    const unheard = this.#notifiedRevision + 1;
    this.#notifiedRevision = Math.max(this.#notifiedRevision, store.revision);
    for (const stream of this.#streams.values()) {
      for (const watcher of stream.watchers.values()) {
        delete watcher.reading;
        const from = Math.max(unheard, watcher.cursor);
        // A watcher that waits for a future revision has missed nothing.
        if (from <= store.revision) this.#wake(watcher, from);
      }
    }
    this.#kept.clear();
    this.onCompacted(store.compactRevision);
  }

  /** Call this before the store is compacted, so that the watches that were up to date lose nothing. */
  keepHistory(store: KvStore, revision: Revision): void {
    if (revision <= store.compactRevision || revision > store.revision) return;
    const watchers = [...this.#sparedUpTo(revision)];
    if (watchers.length === 0) return;
    const oldest = store.revisionBefore(LAG_BYTES_MAX);
    for (const watcher of watchers) if (watcher.cursor < oldest) stopSparing(watcher, store);
    const spared = watchers.filter(maySpare);
    if (spared.length === 0) return;
    const from = spared.reduce((first, { cursor }) => Math.min(first, cursor), revision);
    this.#kept.keep(store, revision, { from, prevKv: spared.some(({ prevKv }) => prevKv) });
    if (this.#kept instanceof OverlappingHistory) return;
    // What a watcher has found in the store so far may reach beyond the copy.
    for (const watcher of spared) if (watcher.cursor > store.compactRevision) delete watcher.reading;
  }

  /** Call this after each step. It frees compacted history that has been read, or is over its budget. */
  releaseHistory(store: KvStore): void {
    while (this.#kept.oldestRevision !== null) {
      for (const watcher of this.#sparedUpTo(this.#kept.oldestRevision)) {
        if (!this.#kept.isOverBudget(store)) return;
        stopSparing(watcher, store);
      }
      this.#kept.dropOldest();
    }
  }

  /** The watchers that are not late, and have yet to read this revision or an earlier one. */
  *#sparedUpTo(revision: Revision): Generator<Watcher> {
    for (const streamId of this.#behind) {
      for (const watcher of this.#stream(streamId).behind) {
        if (maySpare(watcher) && watcher.cursor <= revision) yield watcher;
      }
    }
  }

  /** Whether a watcher reads a copy instead of the store. */
  #readsKept(watcher: Watcher): boolean {
    return maySpare(watcher) && this.#kept.has(watcher.cursor);
  }

  /**
   * Call this when history up to `revision` was compacted. A watcher that has not read it has lost events,
   * unless it was kept. This includes a cursor at that very revision, as in etcd, although the deletions there stay.
   */
  onCompacted(revision: Revision): void {
    for (const streamId of this.#behind) {
      for (const watcher of this.#stream(streamId).behind) {
        if (watcher.cursor <= revision && !this.#readsKept(watcher)) overtake(watcher);
      }
    }
  }

  /** Whether `take` may have a response for any stream. */
  get isBehind(): boolean {
    return this.#behind.size > 0;
  }

  /** The streams for which `take` may have a response, in order of their numbers, beginning after `last`. */
  streamsBehind(last = 0): WatchStreamId[] {
    const streams = [...this.#behind];
    if (streams.length > 1) streams.sort((a, b) => a - b);
    return last === 0
      ? streams
      : [...streams.filter((id) => id > last), ...streams.filter((id) => id <= last)];
  }

  /** For members that keep no history: a stream's client cannot accept its pending events. */
  onFull(streamId: WatchStreamId): void {
    const stream = this.#stream(streamId);
    if (stream.isLate) return;
    for (const watcher of stream.behind) watcher.isLate = true;
    stream.isLate = true;
  }

  /** Whether the stream has watches that keep up, with events that are not read yet. */
  keepsUp(streamId: WatchStreamId): boolean {
    const { isLate, behind } = this.#stream(streamId);
    if (isLate) return false;
    for (const watcher of behind) if (!watcher.isLate) return true;
    return false;
  }

  /** True when `take` may have a response for the stream. */
  hasResponse(streamId: WatchStreamId): boolean {
    return this.#stream(streamId).behind.size > 0;
  }

  /** Whether a watch of the stream starts after the store's revision, so that no progress may be reported. */
  awaitsStart(store: KvStore, streamId: WatchStreamId): boolean {
    for (const watcher of this.#stream(streamId).watchers.values()) if (isEarly(watcher, store)) return true;
    return false;
  }

  /**
   * The next response for a stream, or null when all its watches are up to date or the step is over. Call it
   * only while the client can take more. The watches of a stream take turns.
   * @param shared the same for all calls of a step.
   */
  take(
    store: KvStore,
    streamId: WatchStreamId,
    step: WatchStep = { pace: new Pace(Infinity), seeksWatchedKeys: true, packsWatchResponses: true },
    shared = new SharedReadings(),
  ): WatchResponse | null {
    const { behind } = this.#stream(streamId);
    for (const watcher of behind) {
      const history = this.#readsKept(watcher) ? this.#kept.open(watcher.cursor, step.pace) : store;
      if (history === null) return null;
      const beginsAtCompaction = history === store && watcher.cursor === store.compactRevision &&
        watcher.reading === undefined;
      const mayMissDeletions = beginsAtCompaction && step.hasWholeCompactRevision?.() === false;
      if (watcher.cursor < history.compactRevision || mayMissDeletions) {
        this.#leave(watcher);
        // A client may start again at the revision that it is told.
        const compactRevision = store.compactRevision + (mayMissDeletions ? 1 : 0);
        return withoutEvents(watcher, store, compactRevision);
      }
      const read = readShared(watcher, history, { step, shared });
      if (read === null) return null;
      watcher.cursor = read.next;
      behind.delete(watcher);
      if (watcher.cursor <= store.revision) behind.add(watcher);
      else delete watcher.isLate;
      if (read.events === null) continue;
      const revision = step.packsWatchResponses ? read.next - 1 : history.revision;
      return {
        kind: "watch",
        watchId: watcher.watchId,
        revision,
        events: read.events,
        compactRevision: null,
      };
    }
    this.#behind.delete(streamId);
    return null;
  }

  /**
   * A progress report: the watch has got all events up to its revision. Null while the watch is behind,
   * before its start, or when it does not exist.
   */
  progress(store: KvStore, streamId: WatchStreamId, watchId: WatchId): WatchResponse | null {
    const stream = this.#stream(streamId);
    const watcher = stream.watchers.get(watchId);
    if (watcher === undefined || stream.behind.has(watcher) || isEarly(watcher, store)) return null;
    return withoutEvents(watcher, store, null);
  }

  #stream(id: WatchStreamId): Stream {
    const stream = this.#streams.get(id);
    if (stream === undefined) violated(`no watch stream ${id}`);
    return stream;
  }

  #enter(stream: Stream, watcher: Watcher): void {
    stream.watchers.set(watcher.watchId, watcher);
    if (!watcher.isSingle) {
      this.#ranges.add(watcher);
      return;
    }
    const ofKey = this.#singles.get(watcher.span.from);
    if (ofKey === undefined) this.#singles.set(watcher.span.from, new Set([watcher]));
    else ofKey.add(watcher);
  }

  #leave(watcher: Watcher): void {
    const stream = this.#stream(watcher.stream);
    stream.watchers.delete(watcher.watchId);
    stream.behind.delete(watcher);
    this.#ranges.delete(watcher);
    const ofKey = this.#singles.get(watcher.span.from);
    ofKey?.delete(watcher);
    if (ofKey?.size === 0) this.#singles.delete(watcher.span.from);
  }

  /** A watcher that was up to date has no events to read before `revision`. */
  #wake(watcher: Watcher, revision: Revision): void {
    const stream = this.#stream(watcher.stream);
    if (stream.behind.has(watcher) || watcher.cursor > revision) return;
    watcher.cursor = revision;
    this.#fallBehind(stream, watcher);
  }

  #fallBehind(stream: Stream, watcher: Watcher): void {
    stream.behind.add(watcher);
    stream.isLate &&= watcher.isLate === true;
    this.#behind.add(watcher.stream);
  }
}

function maySpare({ isLate, cursor }: Watcher): boolean {
  return !isLate && cursor !== OVERTAKEN;
}

function overtake(watcher: Watcher): void {
  watcher.cursor = OVERTAKEN;
  delete watcher.reading;
}

function stopSparing(watcher: Watcher, store: KvStore): void {
  watcher.isLate = true;
  if (watcher.cursor <= store.compactRevision) overtake(watcher);
}

function isEarly({ progressFrom = 0 }: Watcher, store: KvStore): boolean {
  return store.revision < progressFrom;
}

function freshWatchId(stream: Stream): WatchId {
  while (stream.watchers.has(stream.nextWatchId)) stream.nextWatchId += 1;
  return stream.nextWatchId++;
}

/** Whether a revision changes a key of the span. */
function touches(changes: Changes, { from, end }: KeySpan): boolean {
  const { partStarts, count } = changes;
  return partStarts.some((start, part) => {
    const length = (partStarts[part + 1] ?? count) - start;
    const position = firstIndex(length, (i) => changes.keyAt(start + i) >= from);
    return position < length && changes.keyAt(start + position) < end;
  });
}

type Read = Pick<SharedReading, "next" | "events">;

/** Like `readOn`, but takes another watcher's result if it is the same, and fits into the step. */
function readShared(
  watcher: Watcher,
  history: KvStore,
  { step, shared }: { readonly step: WatchStep; readonly shared: SharedReadings },
): Read | null {
  if (watcher.reading !== undefined) return readOn(watcher, history, step);
  const { pace } = step, from = watcher.cursor;
  const found = shared.find(history, watcher, from);
  if (found !== undefined && found.work < pace.left) {
    pace.spend(found.work);
    return found;
  }
  const leftBefore = pace.left;
  const read = readOn(watcher, history, step);
  if (read === null) return null;
  const { next, events } = read;
  shared.add({ history, filter: watcher, from, next, events, work: leftBefore - pace.left });
  return read;
}

/** Reads history from the cursor on, until a response is full or the history ends. Null if the step ends first. */
function readOn(watcher: Watcher, history: KvStore, step: WatchStep): Read | null {
  const reading = watcher.reading ?? history.beginWatch(watcher.cursor);
  const next = history.readWatch(watcher, reading, step);
  if (next === null) {
    watcher.reading = reading;
    return null;
  }
  delete watcher.reading;
  const { changes, wireBytes } = reading;
  if (changes.length === 0) return { next, events: null };
  const isMany = changes.length > SMALL_EVENTS_MAX || wireBytes > SMALL_BYTES_MAX;
  const work = changes.length * EVENT_WORK + Math.floor(wireBytes / BYTES_PER_WORK);
  step.pace.spend(isMany ? Math.floor(work / STORED_WORK) : work);
  return { next, events: history.eventsOf(reading, isMany) };
}

function withoutEvents(
  { watchId }: Watcher,
  { revision }: KvStore,
  compactRevision: Revision | null,
): WatchResponse {
  return { kind: "watch", watchId, revision, events: [], compactRevision };
}

function copyOf(watcher: Readonly<Watcher>): Watcher {
  const { reading } = watcher;
  if (reading === undefined) return { ...watcher };
  const { changes, previous, parts } = reading;
  return {
    ...watcher,
    reading: {
      ...reading,
      changes: changes.slice(),
      previous: previous.slice(),
      parts: parts.map((part) => ({ ...part })),
    },
  };
}
