// The proxy's keep-alives. Those of all clients go over one stream to the cluster, which answers in order.
// Clients share a stream only with clients that have the same token. (proxy/grpcproxy/lease.go)

import { fromBinary, toBinary } from "@bufbuild/protobuf";
import { ETCD_ERRORS, type EtcdError, otherError } from "#core/base/etcd_error.ts";
import {
  Lease,
  type LeaseKeepAliveRequest,
  LeaseKeepAliveRequestSchema,
  type LeaseKeepAliveResponse,
  LeaseKeepAliveResponseSchema,
} from "#core/member/wire/gen/rpc_pb.ts";
import { call, type CallHandler, type CallReply, pathOf } from "#core/member/wire/rpc.ts";
import type { GrpcCall, GrpcChannel } from "../client/grpc_channel.ts";
import type { StreamMethod } from "../grpc/grpc_stream.ts";
import { forwardedHeaders, type Metadata } from "./forwarded_headers.ts";

/** Limit of one client's keep-alives without an answer. */
const WAITING_COUNT_MAX = 65_536;
const PATH = pathOf(Lease.method.leaseKeepAlive);

/** The method for the gRPC server, with its path. */
export function keepAliveMethod(channel: GrpcChannel): readonly [path: string, method: StreamMethod] {
  const streams = new Map<string, SharedStream>();
  const sharedWith = (metadata: Metadata): SharedStream => {
    const headers = forwardedHeaders(metadata), name = JSON.stringify(headers);
    const known = streams.get(name);
    if (known !== undefined) return known;
    const fresh: SharedStream = new SharedStream(
      (listener) => channel.open(PATH, listener, headers),
      () => streams.get(name) === fresh && streams.delete(name),
    );
    streams.set(name, fresh);
    return fresh;
  };
  const keepAlive = call(
    Lease.method.leaseKeepAlive,
    (metadata: Metadata, reply: CallReply<LeaseKeepAliveResponse>) =>
      new KeepAliveClient(sharedWith, metadata, reply),
  );
  return [PATH, { takesMany: true, open: (sink, metadata) => keepAlive.open(metadata, sink) }];
}

/** One stream to the cluster. It is open while clients wait for answers or may send more keep-alives. */
class SharedStream {
  readonly clients = new Set<KeepAliveClient>();
  /** The client of each keep-alive without an answer, oldest first. */
  readonly #requesters: KeepAliveClient[] = [];
  readonly #call: GrpcCall;
  readonly #onOver: () => void;

  constructor(open: (listener: Parameters<GrpcChannel["open"]>[1]) => GrpcCall, onOver: () => void) {
    this.#onOver = onOver;
    this.#call = open({
      onMessage: (bytes) => this.#requesters.shift()?.answer(fromBinary(LeaseKeepAliveResponseSchema, bytes)),
      // etcd's clients open a new stream by themselves and repeat the keep-alive.
      onStatus: (code, message) => {
        this.#onOver();
        for (const client of this.clients) {
          client.end(otherError(message, code === "ok" ? "unavailable" : code));
        }
      },
    });
  }

  renew(client: KeepAliveClient, request: LeaseKeepAliveRequest): void {
    this.#requesters.push(client);
    this.#call.send(toBinary(LeaseKeepAliveRequestSchema, request));
  }

  leave(client: KeepAliveClient): void {
    this.clients.delete(client);
    if (this.clients.size > 0) return;
    this.#onOver();
    this.#call.cancel();
  }
}

class KeepAliveClient implements CallHandler<LeaseKeepAliveRequest> {
  readonly #shared: SharedStream;
  readonly #reply: CallReply<LeaseKeepAliveResponse>;
  #waitingCount = 0;
  #isHalfClosed = false;

  constructor(
    sharedWith: (metadata: Metadata) => SharedStream,
    metadata: Metadata,
    reply: CallReply<LeaseKeepAliveResponse>,
  ) {
    this.#reply = reply;
    this.#shared = sharedWith(metadata);
    this.#shared.clients.add(this);
  }

  take(request: LeaseKeepAliveRequest): void {
    if (this.#waitingCount >= WAITING_COUNT_MAX) return this.end(ETCD_ERRORS.tooManyRequests);
    this.#waitingCount += 1;
    this.#shared.renew(this, request);
  }

  halfClose(): void {
    this.#isHalfClosed = true;
    if (this.#waitingCount === 0) this.end(null);
  }

  cancel(): void {
    this.#shared.leave(this);
  }

  ackResponses(): void {}

  answer(response: LeaseKeepAliveResponse): void {
    this.#waitingCount -= 1;
    this.#reply.send(response);
    if (this.#isHalfClosed && this.#waitingCount === 0) this.end(null);
  }

  end(error: EtcdError | null): void {
    this.#shared.leave(this);
    this.#reply.end(error);
  }
}
