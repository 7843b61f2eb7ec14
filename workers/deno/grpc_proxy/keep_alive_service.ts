// The proxy's keep-alives. Those of all clients go over one stream to the cluster, which answers in order.
// Clients share a stream only with clients that have the same token. (proxy/grpcproxy/lease.go)
//
// That stream always requires a leader, as that of etcd's proxy does, so it leaves a member that is cut off. A
// client that requires one too gets the error. The renewals of the others are sent again, to the next member.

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
import {
  type GrpcCall,
  type GrpcChannel,
  type GrpcListener,
  REQUIRE_LEADER,
} from "../client/grpc_channel.ts";
import type { StreamMethod } from "../grpc/grpc_stream.ts";
import { type Metadata, requiresLeader, tokenHeaders } from "./forwarded_headers.ts";

/** Limit of one client's keep-alives without an answer. */
const WAITING_COUNT_MAX = 65_536;
/** Time between two attempts to continue. */
const REOPEN_MS = 200;
/** A renewal is not sent again after this long: etcd's request timeout. */
const RENEWAL_MS_MAX = 7_000;
const PATH = pathOf(Lease.method.leaseKeepAlive);

/** The method for the gRPC server, with its path. */
export function keepAliveMethod(channel: GrpcChannel): readonly [path: string, method: StreamMethod] {
  const streams = new Map<string, SharedStream>();
  const sharedWith = (metadata: Metadata): SharedStream => {
    const headers = tokenHeaders(metadata), name = JSON.stringify(headers);
    return streams.getOrInsertComputed(name, () =>
      new SharedStream(
        (listener) => channel.open(PATH, listener, [...headers, REQUIRE_LEADER]),
        () => streams.delete(name),
      ));
  };
  const keepAlive = call(
    Lease.method.leaseKeepAlive,
    (metadata: Metadata, reply: CallReply<LeaseKeepAliveResponse>) =>
      new KeepAliveClient(sharedWith(metadata), requiresLeader(metadata), reply),
  );
  return [PATH, { takesMany: true, open: (sink, metadata) => keepAlive.open(metadata, sink) }];
}

interface Renewal {
  readonly client: KeepAliveClient;
  readonly message: Uint8Array;
  readonly deadlineMs: number;
}

/** One stream to the cluster, for as long as it has clients. */
class SharedStream {
  readonly #clients = new Set<KeepAliveClient>();
  readonly #openCall: (listener: GrpcListener) => GrpcCall;
  readonly #onOver: () => void;
  /** The renewals without an answer, oldest first. */
  #renewals: Renewal[] = [];
  /** Null between two attempts. */
  #call: GrpcCall | null = null;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(openCall: (listener: GrpcListener) => GrpcCall, onOver: () => void) {
    this.#openCall = openCall;
    this.#onOver = onOver;
    this.#open();
  }

  join(client: KeepAliveClient): void {
    this.#clients.add(client);
  }

  renew(client: KeepAliveClient, request: LeaseKeepAliveRequest): void {
    const message = toBinary(LeaseKeepAliveRequestSchema, request);
    this.#renewals.push({ client, message, deadlineMs: performance.now() + RENEWAL_MS_MAX });
    this.#call?.send(message);
  }

  leave(client: KeepAliveClient): void {
    if (!this.#clients.delete(client) || this.#clients.size > 0) return;
    this.#onOver();
    clearTimeout(this.#timer);
    this.#call?.cancel();
  }

  #open(): void {
    this.#call = this.#openCall({
      onMessage: (bytes) =>
        this.#renewals.shift()?.client.answer(fromBinary(LeaseKeepAliveResponseSchema, bytes)),
      onStatus: (code, message) => this.#onEnd(otherError(message, code === "ok" ? "unavailable" : code)),
    });
    this.#renewals = this.#renewals.filter(({ client }) => this.#clients.has(client));
    for (const { message } of this.#renewals) this.#call.send(message);
  }

  #onEnd(error: EtcdError): void {
    this.#call = null;
    for (const client of this.#clients) {
      if (client.requiresLeader || error.code !== "unavailable") client.end(error);
    }
    for (const { client, deadlineMs } of this.#renewals) {
      if (deadlineMs <= performance.now()) client.end(error);
    }
    if (this.#clients.size > 0) this.#timer = setTimeout(() => this.#open(), REOPEN_MS);
  }
}

class KeepAliveClient implements CallHandler<LeaseKeepAliveRequest> {
  readonly requiresLeader: boolean;
  readonly #shared: SharedStream;
  readonly #reply: CallReply<LeaseKeepAliveResponse>;
  #waitingCount = 0;
  #isHalfClosed = false;

  constructor(shared: SharedStream, requiresLeader: boolean, reply: CallReply<LeaseKeepAliveResponse>) {
    this.requiresLeader = requiresLeader;
    this.#reply = reply;
    this.#shared = shared;
    shared.join(this);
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
