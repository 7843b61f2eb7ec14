// Serves the watch streams of one member, on top of the store's `WatchHub` (etcd's api/v3rpc/watch.go). Each
// member serves its own store, so a watch at a follower costs the leader nothing.
//
// A slow client costs a few responses, of which the server encodes one at a time. A stream with too many in
// flight gets no more events: they stay in the store's history, and the watch reads them from there later. If it
// lags too far when a compaction removes them, it is cancelled with the compact revision, as in etcd. Responses to
// the client's own messages cannot wait in the history. Their number has its own limit, and a stream that exceeds
// it is ended.

import {
  copied,
  describeState,
  type LiveOf,
  mapOf,
  omitIfDefault,
  plain,
  savedAs,
  type SavedOf,
} from "../../base/state.ts";
import type { Credentials } from "../auth/requests.ts";
import { ETCD_ERRORS, type EtcdError, isEtcdError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import { Pace } from "../../base/steps.ts";
import type { Changes } from "../kv/changes.ts";
import type { KvStore } from "../kv/kv_store.ts";
import { SharedReadings } from "../kv/shared_readings.ts";
import { StoredEvents } from "../kv/stored_events.ts";
import { WatchHub, type WatchHubState, type WatchId, type WatchResponse } from "../kv/watch_hub.ts";
import type { WatchCreate, WatchMessage, WatchResult } from "../io.ts";
import { UnsentEvents } from "./unsent_events.ts";
import { eventsResult, fragmentsOf, result } from "./watch_results.ts";

/** Unacknowledged responses at which a stream gets no more events. Each holds 1 MiB, or a single revision. */
export const UNACKED_EVENTS_MAX = 16;
/** Unacknowledged responses of any kind at which a stream is ended. */
export const UNACKED_COUNT_MAX = 65_536;
/** The watch id of responses that concern the whole stream. (clientv3.InvalidWatchID) */
export const NO_WATCH_ID: WatchId = -1;

/** Changes that one step looks at for watches: a few milliseconds. */
const STEP_CHANGES = 4_096;
/** A stream that requires a leader ends after this many checks without one, an election timeout apart. */
const LEADERLESS_CHECKS_MAX = 3;

export interface WatchServerOptions {
  readonly electionTicks: number;
  /** Interval of the progress reports of a watch that asked for them. */
  readonly progressTicks: number;
  /** Responses of a watch that allows fragments are split at this size. */
  readonly fragmentBytes: number;
  /** These are false only in old runs; see behaviour.ts. */
  readonly withholdsEarlyProgress: boolean;
  readonly packsWatchResponses: boolean;
  readonly seeksWatchedKeys: boolean;
  readonly keepsWatchedHistory: boolean;
  readonly keepsChangesOnce: boolean;
  readonly checksLeaderPeriodically: boolean;
  /** See `WatchStep`. */
  readonly hasWholeCompactRevision?: () => boolean;
}

const STREAM = describeState({
  requireLeader: plain(false),
  credentials: plain<Credentials | null>(null),
  openedAtTick: plain(0),
  /** Responses sent and not yet acknowledged by the host. */
  unackedCount: savedAs("untaken", plain(0)),
  /** Progress requests of the client without a response so far. */
  progressRequestCount: savedAs("progressOwed", plain(0)),
  /** Watches with progress reports; true when nothing was sent since the last report was due. */
  idle: savedAs("quiet", copied(() => new Map<WatchId, boolean>())),
  fragmented: copied(() => new Set<WatchId>()),
});
type Stream = LiveOf<typeof STREAM>;

const STATE = describeState({
  /** By the number of the request that opened the stream, which is also the hub's number for it. */
  streams: mapOf<number, Stream, SavedOf<typeof STREAM>>(STREAM),
  tick: plain(0),
  leaderlessTicks: plain(0),
  /** The round-robin position: the last stream served in a step that ran out of budget, or 0. */
  lastServed: omitIfDefault(plain(0)),
});
export type WatchServerState = { readonly hub: WatchHubState } & SavedOf<typeof STATE>;

/** Sends a response on a stream. `last` ends the stream. */
export type SendToStream = (requestId: number, response: WatchResult | EtcdError, last: boolean) => void;

export class WatchServer {
  readonly #options: WatchServerOptions;
  readonly #sendToStream: SendToStream;
  readonly #hub: WatchHub;
  readonly #state: LiveOf<typeof STATE>;
  /** The streams with a `progressRequestCount` above 0. */
  readonly #progressRequested = new Set<number>();
  readonly #unsent = new UnsentEvents();

  /** @param revision the store's, where no state is given. */
  constructor(
    options: WatchServerOptions,
    send: SendToStream,
    from: { readonly revision: Revision } | { readonly state: WatchServerState },
  ) {
    this.#options = options;
    this.#sendToStream = send;
    const state = "state" in from ? from.state : undefined;
    this.#hub = "state" in from
      ? WatchHub.restore(from.state.hub, options.keepsChangesOnce)
      : new WatchHub(from.revision, options.keepsChangesOnce);
    this.#state = STATE.load(state);
    for (const [id, { progressRequestCount }] of this.#state.streams) {
      if (progressRequestCount > 0) this.#progressRequested.add(id);
    }
  }

  capture(): WatchServerState {
    return { hub: this.#hub.capture(), ...STATE.save(this.#state) };
  }

  open(requestId: number, requireLeader: boolean, credentials: Credentials | null): void {
    this.#hub.openStream(requestId);
    this.#state.streams.set(requestId, {
      ...STREAM.first(),
      requireLeader,
      credentials,
      openedAtTick: this.#state.tick,
    });
  }

  /** The credentials that the stream was opened with; null when there were none, or no such stream. */
  credentialsOf(requestId: number): Credentials | null {
    return this.#state.streams.get(requestId)?.credentials ?? null;
  }

  /** Responds to a watch that is refused: created and cancelled in one response. */
  refuse(requestId: number, error: EtcdError, store: KvStore): void {
    const cancelReason = error.message;
    this.#send(
      requestId,
      result({ watchId: NO_WATCH_ID, store, created: true, cancelled: true, cancelReason }),
    );
  }

  /** Ends a stream without a response. False when there is no such stream. */
  close(requestId: number): boolean {
    if (!this.#state.streams.delete(requestId)) return false;
    this.#hub.closeStream(requestId);
    this.#unsent.close(requestId);
    this.#progressRequested.delete(requestId);
    return true;
  }

  onMessage(requestId: number, message: WatchMessage, store: KvStore): void {
    const stream = this.#state.streams.get(requestId);
    if (!stream) return;
    switch (message.kind) {
      case "create":
        return this.#create(requestId, message.create, store);
      case "cancel":
        if (!this.#hub.cancel(requestId, message.watchId)) return;
        removeWatch(stream, message.watchId);
        return this.#send(requestId, result({ watchId: message.watchId, store, cancelled: true }));
      case "progress":
        stream.progressRequestCount += 1;
        this.#progressRequested.add(requestId);
    }
  }

  onAcked(requestId: number, count: number): void {
    const stream = this.#state.streams.get(requestId);
    if (!stream) return;
    stream.unackedCount = Math.max(0, stream.unackedCount - count);
    this.#unsent.onAcked(requestId, stream.unackedCount);
  }

  onChanges(revision: Revision, changes: Changes): void {
    this.#hub.onChanges(revision, changes);
  }

  /** Call this before the store is compacted at `revision`. */
  beforeCompaction(store: KvStore, revision: Revision): void {
    this.serve(store);
    this.#unsent.detach();
    if (this.#options.keepsWatchedHistory) this.#hub.keepHistory(store, revision);
  }

  onCompacted(revision: Revision): void {
    this.#hub.onCompacted(revision);
  }

  onStoreReplaced(store: KvStore): void {
    this.#unsent.detach();
    this.#hub.onStoreReplaced(store);
  }

  tick(hasLeader: boolean, store: KvStore): void {
    this.#state.tick += 1;
    this.#state.leaderlessTicks = hasLeader ? 0 : this.#state.leaderlessTicks + 1;
    if (this.isLeaderLost) this.#endLeaderlessStreams();
    for (const [requestId, stream] of this.#state.streams) {
      const ticks = this.#state.tick - stream.openedAtTick;
      if (ticks % this.#options.progressTicks === 0) this.#reportProgress(requestId, stream, store);
    }
  }

  /**
   * Whether the clients that require a leader are sent away at this tick. The third check comes two to three
   * election timeouts after the leader has gone, so an ordinary election ends no stream. (v3rpc: monitorLeader)
   */
  get isLeaderLost(): boolean {
    const { electionTicks, checksLeaderPeriodically } = this.#options;
    const { tick, leaderlessTicks } = this.#state;
    if (!checksLeaderPeriodically) return leaderlessTicks >= LEADERLESS_CHECKS_MAX * electionTicks;
    return tick % electionTicks === 0 && leaderlessTicks > (LEADERLESS_CHECKS_MAX - 1) * electionTicks;
  }

  /** Whether a client has room for events that `serve` has not read yet. */
  get isBehind(): boolean {
    return this.#hub.isBehind && this.#waitingStreams().length > 0;
  }

  /** Whether a compaction would remove events from watches that keep up. */
  get needsHistory(): boolean {
    if (this.#options.keepsWatchedHistory) return false;
    return this.#waitingStreams().some((requestId) => this.#hub.keepsUp(requestId));
  }

  /** The streams that have events to read, and room for them. */
  #waitingStreams(): number[] {
    return this.#hub.streamsBehind().filter((id) =>
      this.#state.streams.get(id)!.unackedCount < UNACKED_EVENTS_MAX
    );
  }

  /** Sends the events that clients can accept, as many as fit into one step. Call it at the end of a step. */
  serve(store: KvStore): void {
    if (this.#hub.isBehind) this.#serveEvents(store);
    else this.#state.lastServed = 0;
    this.#hub.releaseHistory(store);
    if (this.#progressRequested.size === 0) return;
    for (const requestId of [...this.#progressRequested].sort((a, b) => a - b)) {
      this.#answerProgressRequests(requestId, store);
    }
  }

  #serveEvents(store: KvStore): void {
    const pace = new Pace(STEP_CHANGES), shared = new SharedReadings();
    let last = 0;
    for (const requestId of this.#hub.streamsBehind(this.#state.lastServed)) {
      if (pace.left <= 0) break;
      this.#sendPendingEvents(requestId, { store, pace, shared });
      last = requestId;
    }
    this.#state.lastServed = pace.left > 0 ? 0 : last;
  }

  #sendPendingEvents(
    requestId: number,
    { store, pace, shared }: {
      readonly store: KvStore;
      readonly pace: Pace;
      readonly shared: SharedReadings;
    },
  ): void {
    const stream = this.#state.streams.get(requestId);
    const { seeksWatchedKeys, packsWatchResponses, keepsWatchedHistory, hasWholeCompactRevision } =
      this.#options;
    const step = { pace, seeksWatchedKeys, packsWatchResponses, hasWholeCompactRevision };
    while (stream && stream.unackedCount < UNACKED_EVENTS_MAX) {
      const response = this.#hub.take(store, requestId, step, shared);
      if (response === null) return;
      const { watchId, compactRevision } = response;
      if (compactRevision !== null) {
        removeWatch(stream, watchId);
        // etcd sets no revision here, because the watch is not complete up to any revision.
        this.#send(requestId, result({ watchId, store, revision: 0, cancelled: true, compactRevision }));
      } else this.#sendEvents(requestId, stream, response);
    }
    if (stream && !keepsWatchedHistory) this.#hub.onFull(requestId);
  }

  /**
   * Progress of the whole stream is true only when none of its watches has events left, so it follows the
   * events.
   */
  #answerProgressRequests(requestId: number, store: KvStore): void {
    const stream = this.#state.streams.get(requestId)!;
    if (this.#hub.hasResponse(requestId)) return;
    // Dropped, as in etcd: the store may never get that far.
    if (this.#hub.awaitsStart(store, requestId)) stream.progressRequestCount = 0;
    while (stream.progressRequestCount > 0 && stream.unackedCount < UNACKED_EVENTS_MAX) {
      stream.progressRequestCount -= 1;
      this.#send(requestId, result({ watchId: NO_WATCH_ID, store }));
    }
    if (stream.progressRequestCount === 0) this.#progressRequested.delete(requestId);
  }

  #create(requestId: number, create: WatchCreate, store: KvStore): void {
    const { fragment, ...request } = create;
    const { fragmentBytes, withholdsEarlyProgress } = this.#options;
    const created = this.#hub.create(store, requestId, {
      ...request,
      ...(fragment && { fragmentBytes }),
      withholdsEarlyProgress,
    });
    if (isEtcdError(created)) return this.refuse(requestId, created, store);
    const { watchId } = created;
    const stream = this.#state.streams.get(requestId)!;
    if (create.progressNotify) stream.idle.set(watchId, true);
    if (create.fragment) stream.fragmented.add(watchId);
    this.#send(requestId, result({ watchId, store, created: true }));
  }

  #sendEvents(requestId: number, stream: Stream, { watchId, revision, events }: WatchResponse): void {
    if (stream.idle.has(watchId)) stream.idle.set(watchId, false);
    const parts = events instanceof StoredEvents
      ? events.parts()
      : stream.fragmented.has(watchId)
      ? fragmentsOf(events, this.#options.fragmentBytes)
      : [events];
    parts.forEach((part, i) => {
      if (this.#state.streams.has(requestId)) this.#unsent.add(requestId, part);
      this.#send(requestId, eventsResult({ watchId, revision, fragment: i < parts.length - 1 }, part));
    });
  }

  /** A watch gets a progress report only after a whole interval without any other response. */
  #reportProgress(requestId: number, stream: Stream, store: KvStore): void {
    for (const [watchId, wasIdle] of stream.idle) {
      stream.idle.set(watchId, true);
      if (!wasIdle || stream.unackedCount >= UNACKED_EVENTS_MAX) continue;
      if (this.#hub.progress(store, requestId, watchId)) this.#send(requestId, result({ watchId, store }));
    }
  }

  #endLeaderlessStreams(): void {
    for (const [requestId, { requireLeader }] of [...this.#state.streams]) {
      if (requireLeader) this.#end(requestId, ETCD_ERRORS.noLeader);
    }
  }

  #send(requestId: number, response: WatchResult): void {
    const stream = this.#state.streams.get(requestId);
    if (!stream) return;
    if (stream.unackedCount >= UNACKED_COUNT_MAX) return this.#end(requestId, ETCD_ERRORS.tooManyRequests);
    stream.unackedCount += 1;
    this.#sendToStream(requestId, response, false);
  }

  #end(requestId: number, error: EtcdError): void {
    this.close(requestId);
    this.#sendToStream(requestId, error, true);
  }
}

function removeWatch(stream: Stream, watchId: WatchId): void {
  stream.idle.delete(watchId);
  stream.fragmented.delete(watchId);
}
