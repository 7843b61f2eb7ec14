// One watch on the cluster for all clients of a proxy with the same keys. Each of its events goes to all of
// them. When its connection breaks, it continues at another member from the first revision that was not
// reported yet, and the clients notice nothing. (proxy/grpcproxy/watch_broadcast.go)

import { create, fromBinary, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import type { GrpcCode } from "#core/base/etcd_error.ts";
import type { Event } from "#core/member/wire/gen/kv_pb.ts";
import {
  type ResponseHeader,
  ResponseHeaderSchema,
  WatchRequestSchema,
  type WatchResponse,
  WatchResponseSchema,
} from "#core/member/wire/gen/rpc_pb.ts";
import type { GrpcCall, GrpcListener } from "../client/grpc_channel.ts";

/** Time between two attempts to continue. */
const REOPEN_MS = 200;
/** How long a joining client waits for the cluster's revision. */
const JOIN_MS_MAX = 500;
/** The watch id of responses about a whole stream. */
export const WHOLE_STREAM = -1n;

/** The keys, without a namespace, and the first revision; 0 for now. */
export interface WatchSpan {
  readonly key: Uint8Array;
  readonly rangeEnd: Uint8Array;
  readonly startRevision: bigint;
}

/** One client's watch. */
export interface WatchListener {
  readonly startRevision: bigint;
  onCreated(header: ResponseHeader): void;
  onEvents(header: ResponseHeader, events: readonly Event[]): void;
  onProgress(header: ResponseHeader): void;
  /** It has joined but cannot be created here, and needs another watch. */
  onTurnedAway(): void;
  /** The cluster has cancelled the watch. */
  onCancelled(response: WatchResponse): void;
  /** The stream of this watch has ended. */
  onEnd(code: GrpcCode, message: string): void;
}

export interface SharedWatchOptions {
  /** Opens a watch stream with the clients' headers. */
  readonly open: (listener: GrpcListener) => GrpcCall;
  /** The clients require a leader, so report unavailability instead of retrying. */
  readonly isImpatient: boolean;
  /** The watch has ended and takes no more clients. */
  readonly onOver: () => void;
}

export class SharedWatch {
  readonly #span: WatchSpan;
  readonly #options: SharedWatchOptions;
  readonly #listeners = new Set<WatchListener>();
  /** Called when the cluster reports its progress. */
  readonly #progressListeners = new Set<(header: ResponseHeader) => void>();
  /** The first revision without reported events; null before the first response. */
  #nextRevision: bigint | null = null;
  #header: ResponseHeader = create(ResponseHeaderSchema);
  #call: GrpcCall;
  #timer: ReturnType<typeof setTimeout> | null = null;
  /**
   * etcd ignores progress requests while a watch is behind, or starts after the newest revision, as a reopened
   * one does until the next write. (mvcc: progressIfSync)
   */
  #reportsProgress = true;
  #isHeld = false;
  #isOver = false;

  constructor(span: WatchSpan, options: SharedWatchOptions) {
    this.#span = span;
    this.#options = options;
    this.#call = this.#open();
  }

  /** The revision up to which all events were reported. */
  get reportedRevision(): bigint {
    return (this.#nextRevision ?? 1n) - 1n;
  }

  /** Adds a client, unless it needs events that were reported before. */
  join(listener: WatchListener): boolean {
    if (this.#isOver || this.#isHeld) return false;
    const { startRevision } = listener;
    const isAlike = startRevision === this.#span.startRevision;
    if (this.#nextRevision === null || startRevision === 0n) {
      if (!isAlike) return false;
      if (this.#nextRevision !== null && !this.#reportsProgress) return false;
      this.#listeners.add(listener);
      if (this.#nextRevision !== null) this.#createFromNow(listener);
      return true;
    }
    if (startRevision < this.#nextRevision) return false;
    this.#listeners.add(listener);
    listener.onCreated(this.#header);
    return true;
  }

  /** "From now on" means after the cluster's newest revision, not after the last one that this watch has got. */
  #createFromNow(listener: WatchListener): void {
    const timer = setTimeout(() => {
      if (!this.#listeners.has(listener)) return;
      this.#reportsProgress = false;
      this.leave(listener);
      listener.onTurnedAway();
    }, JOIN_MS_MAX);
    this.requestProgress((header) => {
      clearTimeout(timer);
      if (this.#listeners.has(listener)) listener.onCreated(header);
    });
  }

  /** The watch ends with its last client. */
  leave(listener: WatchListener): void {
    this.#listeners.delete(listener);
    if (this.#listeners.size === 0) this.#close();
  }

  /** Asks the cluster for its progress. All events up to it have been reported when `onAnswer` is called. */
  requestProgress(onAnswer: (header: ResponseHeader) => void): void {
    // An earlier request may have been ignored.
    this.#send({ case: "progressRequest", value: {} });
    this.#progressListeners.add(onAnswer);
  }

  /**
   * Call this when a client is too slow.
   * @returns false when other clients would have to wait for it.
   */
  hold(): boolean {
    if (this.#listeners.size > 1) return false;
    this.#isHeld = true;
    this.#call.hold();
    return true;
  }

  resume(): void {
    if (!this.#isHeld) return;
    this.#isHeld = false;
    this.#call.resume();
  }

  #open(): GrpcCall {
    this.#call = this.#options.open({
      onMessage: (bytes) => this.#handleResponse(fromBinary(WatchResponseSchema, bytes)),
      onStatus: (code, message) => this.#onStreamError(code, message),
    });
    const { key, rangeEnd, startRevision } = this.#span;
    const from = this.#nextRevision ?? startRevision;
    // Request everything that any client may need. Each listener leaves out what its client did not request.
    const value = { key, rangeEnd, startRevision: from, prevKv: true, progressNotify: true };
    this.#send({ case: "createRequest", value });
    if (this.#progressListeners.size > 0) this.#send({ case: "progressRequest", value: {} });
    if (this.#isHeld) this.#call.hold();
    return this.#call;
  }

  #send(requestUnion: MessageInitShape<typeof WatchRequestSchema>["requestUnion"]): void {
    this.#call.send(
      toBinary(WatchRequestSchema, create(WatchRequestSchema, { requestUnion: requestUnion! })),
    );
  }

  #handleResponse(response: WatchResponse): void {
    if (this.#isOver) return;
    const header = response.header ?? this.#header;
    if (response.canceled) {
      const listeners = [...this.#listeners];
      this.#close();
      return listeners.forEach((listener) => listener.onCancelled(response));
    }
    this.#header = header;
    if (response.created) return this.#onCreated(header);
    const last = response.events.at(-1)?.kv?.modRevision;
    const nextRevision = (last ?? header.revision) + 1n;
    // A watch from a future revision has no events before it.
    if (this.#nextRevision === null || nextRevision > this.#nextRevision) this.#nextRevision = nextRevision;
    if (last !== undefined) {
      for (const listener of [...this.#listeners]) listener.onEvents(header, response.events);
    } else if (response.watchId === WHOLE_STREAM) {
      const requesters = [...this.#progressListeners];
      this.#progressListeners.clear();
      for (const onAnswer of requesters) onAnswer(header);
    } else for (const listener of [...this.#listeners]) listener.onProgress(header);
  }

  #onCreated(header: ResponseHeader): void {
    // The watch was reopened at another member. Its clients already have their "created" response.
    if (this.#nextRevision !== null) return;
    const { startRevision } = this.#span;
    this.#nextRevision = startRevision === 0n ? header.revision + 1n : startRevision;
    for (const listener of [...this.#listeners]) listener.onCreated(header);
  }

  #onStreamError(code: GrpcCode, message: string): void {
    if (this.#isOver) return;
    if (code === "unavailable" && !this.#options.isImpatient) {
      if (this.#nextRevision !== null) this.#reportsProgress = false;
      this.#timer = setTimeout(() => this.#open(), REOPEN_MS);
      return;
    }
    const listeners = [...this.#listeners];
    this.#close();
    for (const listener of listeners) listener.onEnd(code, message);
  }

  #close(): void {
    if (this.#isOver) return;
    this.#isOver = true;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#call.cancel();
    this.#listeners.clear();
    this.#options.onOver();
  }
}
