// The unary calls of `etcd grpc-proxy`. They are forwarded to one of the members with the client's own token,
// and within a namespace if there is one. Serializable reads may be answered from a cache. (proxy/grpcproxy)

import {
  create,
  type DescMethod,
  type DescMethodUnary,
  fromBinary,
  isMessage,
  toBinary,
} from "@bufbuild/protobuf";
import { errorText } from "#core/base/refusal.ts";
import {
  Auth,
  Cluster,
  KV,
  Lease,
  Maintenance,
  MemberListResponseSchema,
} from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import type { GrpcChannel } from "../client/grpc_channel.ts";
import { forwardedHeaders, type Metadata } from "./forwarded_headers.ts";
import type { Namespace } from "./namespace.ts";
import type { GrpcAnswer, UnaryMethod } from "../grpc/grpc_server.ts";
import { RangeCache } from "./range_cache.ts";

export interface GrpcProxyOptions {
  readonly channel: GrpcChannel;
  /** The proxy lists this URL as the only member; "" to return the cluster's own list. */
  readonly advertiseClientUrl: string;
  readonly hostname: string;
  readonly namespace: Namespace;
}

/** etcd's request timeout, plus time for one election. */
const RESPONSE_MS_MAX = 10_000;

/** Read-only calls, which are safe to retry on another member. */
const READS: ReadonlySet<DescMethodUnary> = new Set<DescMethodUnary>([
  KV.method.range,
  Cluster.method.memberList,
  Maintenance.method.status,
  Maintenance.method.hash,
  Maintenance.method.hashKV,
  Lease.method.leaseTimeToLive,
  Lease.method.leaseLeases,
]);

/** Returns the proxy's handlers, keyed by gRPC path. */
export function grpcProxyMethods(options: GrpcProxyOptions): ReadonlyMap<string, UnaryMethod> {
  const proxy = new GrpcProxy(options);
  const methods = new Map<string, UnaryMethod>();
  for (const service of [KV, Cluster, Maintenance, Lease, Auth]) {
    for (const method of service.methods) {
      if (!isUnary(method)) continue;
      methods.set(pathOf(method), (message, reply, metadata) => {
        void proxy.answer(method, message, metadata).then(reply, (error) => reply(malformed(error)));
        return null;
      });
    }
  }
  return methods;
}

class GrpcProxy {
  readonly #channel: GrpcChannel;
  readonly #namespace: Namespace;
  readonly #cache = new RangeCache();
  readonly #memberList: Uint8Array | null;

  constructor({ channel, advertiseClientUrl, hostname, namespace }: GrpcProxyOptions) {
    this.#channel = channel;
    this.#namespace = namespace;
    // Clients that read the member list must not bypass the proxy.
    this.#memberList = advertiseClientUrl === "" ? null : toBinary(
      MemberListResponseSchema,
      create(MemberListResponseSchema, { members: [{ name: hostname, clientURLs: [advertiseClientUrl] }] }),
    );
  }

  /** Rejects when a message cannot be decoded. */
  async answer(method: DescMethodUnary, message: Uint8Array, metadata: Metadata): Promise<GrpcAnswer> {
    if (method === KV.method.range) return await this.#range(message, metadata);
    if (method === Cluster.method.memberList && this.#memberList !== null) {
      return { kind: "message", bytes: this.#memberList };
    }
    if (method.parent !== KV && method !== Lease.method.leaseTimeToLive) {
      return await this.#forward(method, message, metadata);
    }
    const request = fromBinary(method.input, message);
    this.#namespace.enter(request);
    // Invalidate before and after the call, because a concurrent read may cache the old values again.
    this.#cache.invalidate(request);
    const answer = await this.#forward(method, toBinary(method.input, request), metadata);
    this.#cache.invalidate(request);
    if (answer.kind === "error") return answer;
    if (isMessage(request, KV.method.compact.input)) this.#cache.compact(request.revision);
    return this.#stripNamespace(method, answer);
  }

  async #range(message: Uint8Array, metadata: Metadata): Promise<GrpcAnswer> {
    const { input } = KV.method.range;
    const request = fromBinary(input, message);
    this.#namespace.enter(request);
    const forwardedBytes = toBinary(input, request);
    // The result of a linearizable read is also valid for serializable ones.
    const isSerializable = request.serializable;
    request.serializable = true;
    const cacheKey = toBinary(input, request);
    // The cache has no permissions, so requests with a token always go to the cluster.
    const isAnonymous = forwardedHeaders(metadata).length === 0;
    const cached = isSerializable && isAnonymous ? this.#cache.get(cacheKey) : null;
    if (cached !== null) return cached;
    const read = async () =>
      this.#stripNamespace(KV.method.range, await this.#forward(KV.method.range, forwardedBytes, metadata));
    return await (isAnonymous ? this.#cache.load(cacheKey, request, read) : read());
  }

  #forward(method: DescMethodUnary, message: Uint8Array, metadata: Metadata): Promise<GrpcAnswer> {
    return this.#channel.unary(pathOf(method), message, {
      metadata: forwardedHeaders(metadata),
      canRepeat: READS.has(method),
      timeoutMs: RESPONSE_MS_MAX,
    });
  }

  #stripNamespace({ output }: DescMethodUnary, answer: GrpcAnswer): GrpcAnswer {
    return answer.kind === "error"
      ? answer
      : { kind: "message", bytes: this.#namespace.leave(output, answer.bytes) };
  }
}

function isUnary(method: DescMethod): method is DescMethodUnary {
  return method.methodKind === "unary";
}

function malformed(error: unknown): GrpcAnswer {
  return {
    kind: "error",
    code: "internal",
    message: `grpc: error unmarshalling request: ${errorText(error)}`,
  };
}
