// The proxy's Watch service. For the cluster, a thousand clients that watch one key are one watch: each
// client's watch joins a running one for the same keys, if that one has not reported events that the client
// still needs. Only clients with the same token share a watch, so that no client gets events without
// permission.

import { create, type MessageInitShape, toBinary } from "@bufbuild/protobuf";
import { ETCD_ERRORS, type GrpcCode, otherError } from "#core/base/etcd_error.ts";
import { concatBytes } from "#core/base/bytes.ts";
import { type Event, Event_EventType as EventType } from "#core/member/wire/gen/kv_pb.ts";
import {
  type ResponseHeader,
  Watch,
  type WatchCreateRequest,
  WatchCreateRequest_FilterType as FilterType,
  type WatchRequest,
  type WatchResponse,
  WatchResponseSchema,
} from "#core/member/wire/gen/rpc_pb.ts";
import { call, type CallHandler, type CallReply, pathOf } from "#core/member/wire/rpc.ts";
import type { GrpcChannel } from "../client/grpc_channel.ts";
import type { StreamMethod } from "../grpc/grpc_stream.ts";
import { forwardedHeaders, type Metadata, requiresLeader } from "./forwarded_headers.ts";
import { IdleStreams } from "./idle_streams.ts";
import type { Namespace } from "./namespace.ts";
import { SharedWatch, type WatchListener, WHOLE_STREAM } from "./shared_watch.ts";
import { EventEncoder } from "./watch_encoding.ts";
import { type PackedEvents, packEvents } from "./watch_packing.ts";

/**
 * The limit of unacknowledged bytes per client. Above it, the upstream watch pauses or, if other clients
 * share it, this client's stream ends.
 */
const UNACKED_BYTES_MAX = 32 * 1024 * 1024;
type WatchFields = MessageInitShape<typeof WatchResponseSchema>;
const PATH = pathOf(Watch.method.watch);

export class WatchService {
  readonly #channel: GrpcChannel;
  readonly namespace: Namespace;
  readonly encoder: EventEncoder;
  readonly idle: IdleStreams;
  /** By token and keys. */
  readonly #shared = new Map<string, Set<SharedWatch>>();

  constructor(channel: GrpcChannel, namespace: Namespace) {
    this.#channel = channel;
    this.namespace = namespace;
    this.encoder = new EventEncoder(namespace);
    this.idle = new IdleStreams(channel);
  }

  /** The method for the gRPC server, with its path. */
  get method(): readonly [path: string, method: StreamMethod] {
    const watch = call(Watch.method.watch, (metadata: Metadata, reply: CallReply<WatchFields>) => {
      return new WatchClient(this, metadata, reply);
    });
    return [PATH, { takesMany: true, open: (sink, metadata) => watch.open(metadata, sink) }];
  }

  /** Finds or opens a watch for these keys, given without a namespace. */
  join(
    metadata: Metadata,
    keys: Pick<WatchCreateRequest, "key" | "rangeEnd">,
    listener: WatchListener,
  ): SharedWatch {
    const headers = forwardedHeaders(metadata);
    const name = JSON.stringify([headers, keys.key.toHex(), keys.rangeEnd.toHex()]);
    const alike = this.#shared.getOrInsert(name, new Set());
    for (const watch of alike) if (watch.join(listener)) return watch;
    const { startRevision } = listener;
    const fresh: SharedWatch = new SharedWatch(
      { key: keys.key, rangeEnd: keys.rangeEnd, startRevision },
      {
        open: (upstream) => this.#channel.open(PATH, upstream, headers),
        isImpatient: requiresLeader(metadata),
        onOver: () => {
          alike.delete(fresh);
          if (alike.size === 0 && this.#shared.get(name) === alike) this.#shared.delete(name);
        },
      },
    );
    alike.add(fresh);
    fresh.join(listener);
    return fresh;
  }
}

/** One client's stream. */
class WatchClient implements CallHandler<WatchRequest> {
  readonly #service: WatchService;
  readonly #metadata: Metadata;
  readonly #reply: CallReply<WatchFields>;
  readonly #watches = new Map<bigint, ClientWatch>();
  /**
   * Messages that wait until a watch is created: clients assign the responses by their order, and a message
   * may be about that watch.
   */
  readonly #waiting: WatchRequest[] = [];
  #isCreating = false;
  #isTaking = false;
  /** The size of each response without an acknowledgement, oldest first. */
  readonly #unacked: number[] = [];
  #unackedBytes = 0;

  constructor(service: WatchService, metadata: Metadata, reply: CallReply<WatchFields>) {
    this.#service = service;
    this.#metadata = metadata;
    this.#reply = reply;
    this.#noteIfIdle();
  }

  take(message: WatchRequest): void {
    this.#waiting.push(message);
    this.#takeWaiting();
  }

  #takeWaiting(): void {
    if (this.#isTaking) return;
    this.#isTaking = true;
    while (!this.#isCreating && this.#waiting.length > 0) this.#execute(this.#waiting.shift()!);
    this.#isTaking = false;
  }

  #execute({ requestUnion }: WatchRequest): void {
    switch (requestUnion.case) {
      case "createRequest":
        return this.#create(requestUnion.value);
      case "cancelRequest": {
        const watch = this.#watches.get(requestUnion.value.watchId);
        if (watch === undefined) return;
        this.forget(watch);
        watch.leave();
        return this.send({ header: watch.header!, watchId: watch.id, canceled: true });
      }
      case "progressRequest":
        return this.#requestProgress();
      case undefined:
        return;
    }
  }

  // A client that sends no more messages still gets events.
  halfClose(): void {}

  cancel(): void {
    for (const watch of this.#watches.values()) watch.leave();
    this.#watches.clear();
    this.#service.idle.delete(this);
  }

  ackResponses(count: number): void {
    for (const bytes of this.#unacked.splice(0, count)) this.#unackedBytes -= bytes;
    if (this.#unackedBytes > UNACKED_BYTES_MAX / 2) return;
    for (const watch of this.#watches.values()) watch.shared?.resume();
  }

  send(response: WatchFields): void {
    this.#unacked.push(0);
    this.#reply.send(response);
  }

  sendEvents(
    watch: ClientWatch,
    header: ResponseHeader,
    { events, sizeBytes, fragment }: PackedEvents,
  ): void {
    const fields = { header: { ...header, revision: events.at(-1)!.revision }, watchId: watch.id, fragment };
    const head = toBinary(WatchResponseSchema, create(WatchResponseSchema, fields));
    this.#unacked.push(sizeBytes);
    this.#unackedBytes += sizeBytes;
    const toBytes = () => concatBytes([head, ...events.map(({ bytes }) => bytes)]);
    this.#reply.sendEncoded({ toBytes, toJson: () => null, large: null });
    if (this.#unackedBytes <= UNACKED_BYTES_MAX || watch.shared!.hold()) return;
    // etcd's clients resume their watches where they were, and then have a watch of their own.
    this.end("unavailable", "etcdserver: the watcher reads too slowly");
  }

  end(code: GrpcCode, message: string): void {
    this.cancel();
    this.#reply.end(otherError(message, code));
  }

  /** The response to a create request was sent. */
  created(): void {
    this.#isCreating = false;
    this.#takeWaiting();
  }

  forget(watch: ClientWatch): void {
    if (this.#watches.delete(watch.id)) this.#noteIfIdle();
  }

  #noteIfIdle(): void {
    if (this.#watches.size === 0 && requiresLeader(this.#metadata)) this.#service.idle.add(this);
  }

  #create(request: WatchCreateRequest): void {
    if (request.watchId !== 0n && this.#watches.has(request.watchId)) {
      const cancelReason = ETCD_ERRORS.watchIdDuplicate.message;
      return this.send({ watchId: WHOLE_STREAM, created: true, canceled: true, cancelReason });
    }
    this.#isCreating = true;
    let id = request.watchId;
    while (this.#watches.has(id)) id += 1n;
    const watch = new ClientWatch(this, { id, request, encoder: this.#service.encoder });
    this.#watches.set(id, watch);
    this.#service.idle.delete(this);
    this.join(watch, request);
  }

  join(watch: ClientWatch, { key, rangeEnd }: WatchCreateRequest): void {
    const keys = { key, rangeEnd };
    this.#service.namespace.enter(keys);
    watch.shared = this.#service.join(this.#metadata, keys, watch);
  }

  /**
   * Reports the progress of the stream: the lowest revision up to which each of its watches has got all
   * events.
   */
  #requestProgress(): void {
    const asked = new Set(this.#watches.values().flatMap(({ shared }) => shared ? [shared] : []));
    let lowest: ResponseHeader | null = null;
    for (const shared of asked) {
      shared.requestProgress((header) => {
        asked.delete(shared);
        if (lowest === null || header.revision < lowest.revision) lowest = header;
        const { revision } = lowest;
        if (asked.size > 0) return;
        // A watch may have been created since the request, and still be catching up.
        for (const watch of this.#watches.values()) {
          if (watch.isBeyond(revision) || watch.isBefore(revision)) return;
        }
        this.send({ header: lowest, watchId: WHOLE_STREAM });
      });
    }
  }
}

interface ClientWatchOptions {
  readonly id: bigint;
  readonly request: WatchCreateRequest;
  readonly encoder: EventEncoder;
}

class ClientWatch implements WatchListener {
  readonly id: bigint;
  readonly startRevision: bigint;
  shared: SharedWatch | null = null;
  /** The newest header; null until the watch is created. */
  header: ResponseHeader | null = null;
  readonly #client: WatchClient;
  readonly #request: WatchCreateRequest;
  readonly #encoder: EventEncoder;
  /** Events before this revision are left out. */
  #from = 0n;

  constructor(client: WatchClient, { id, request, encoder }: ClientWatchOptions) {
    this.id = id;
    this.startRevision = request.startRevision > 0n ? request.startRevision : 0n;
    this.#client = client;
    this.#request = request;
    this.#encoder = encoder;
  }

  leave(): void {
    this.shared?.leave(this);
  }

  onTurnedAway(): void {
    this.#client.join(this, this.#request);
  }

  onCreated(header: ResponseHeader): void {
    this.header = header;
    this.#from = this.startRevision === 0n ? header.revision + 1n : this.startRevision;
    this.#client.send({ header, watchId: this.id, created: true });
    this.#client.created();
  }

  onEvents(header: ResponseHeader, events: readonly Event[]): void {
    if (this.header === null) return;
    this.header = header;
    const { filters } = this.#request;
    const wanted = events.filter(({ type, kv }) =>
      kv!.modRevision >= this.#from &&
      !filters.includes(type === EventType.PUT ? FilterType.NOPUT : FilterType.NODELETE)
    );
    if (wanted.length === 0) return;
    const encoded = wanted.map((event) => this.#encoder.encode(event, { withPrevKv: this.#request.prevKv }));
    for (const packed of packEvents(encoded, this.#request.fragment)) {
      this.#client.sendEvents(this, header, packed);
    }
  }

  /**
   * Whether a progress report at this revision would move the client back. The shared watch may have begun
   * before this one, or continue at a member that lags.
   */
  isBeyond(revision: bigint): boolean {
    return revision < this.startRevision || revision < (this.shared?.reportedRevision ?? 0n);
  }

  /** Whether a progress report at this revision would make the client skip events. */
  isBefore(revision: bigint): boolean {
    return this.header !== null && this.shared!.reportedRevision < revision;
  }

  onProgress(header: ResponseHeader): void {
    if (this.header === null || this.isBeyond(header.revision)) return;
    this.header = header;
    if (this.#request.progressNotify) this.#client.send({ header, watchId: this.id });
  }

  onCancelled({ header, cancelReason, compactRevision }: WatchResponse): void {
    const created = this.header === null;
    const watchId = created && compactRevision === 0n ? WHOLE_STREAM : this.id;
    this.#client.forget(this);
    this.#client.send({
      ...(header ? { header } : {}),
      watchId,
      created,
      canceled: true,
      cancelReason,
      compactRevision,
    });
    if (created) this.#client.created();
  }

  onEnd(code: GrpcCode, message: string): void {
    this.#client.end(code, message);
  }
}
