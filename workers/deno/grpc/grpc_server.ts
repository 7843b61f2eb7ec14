// gRPC over HTTP/2: finds the method of a stream. grpc_stream.ts handles the call. The services are defined
// elsewhere.
//
//   request   HEADERS :path /package.Service/Method   DATA  0|length|message   END_STREAM
//   answer    HEADERS :status 200                     DATA  0|length|message   HEADERS grpc-status 0
//   refusal   HEADERS :status 200, grpc-status, grpc-message                   END_STREAM
//
// (github.com/grpc/grpc, doc/PROTOCOL-HTTP2.md)

import { EMPTY_BYTES } from "#core/base/bytes.ts";
import type { GrpcCode } from "#core/base/etcd_error.ts";
import type { CallSink, OpenCall, WireResponse } from "#core/member/wire/rpc.ts";
import { GrpcCallCounts } from "./grpc_call_counts.ts";
import { GrpcStream, type StreamMethod } from "./grpc_stream.ts";
import { refuse } from "./grpc_wire.ts";
import { hpackEncode } from "../http2/hpack.ts";
import type { StreamHandler, StreamListener } from "../http2/server_connection.ts";
import type { HeaderMap } from "../http2/header_map.ts";

/** Handles a message and sends one answer by `reply`. Returns a function to call when the client cancels. */
export type UnaryMethod = (
  request: Uint8Array,
  reply: (answer: GrpcAnswer | WireResponse) => void,
  metadata: HeaderMap,
) => Cancel | null;
export type Cancel = () => void;

export type GrpcAnswer =
  | { readonly kind: "message"; readonly bytes: Uint8Array }
  | { readonly kind: "error"; readonly code: GrpcCode; readonly message: string };

export interface GrpcServerOptions {
  /** By path: "/etcdserverpb.KV/Put". Any other path is UNIMPLEMENTED. */
  readonly methods: ReadonlyMap<string, UnaryMethod>;
  /** Streaming and blocking calls, by path. */
  readonly streams?: ReadonlyMap<string, StreamMethod>;
  /** Largest message. A larger one gets RESOURCE_EXHAUSTED without being read. */
  readonly messageBytesMax: number;
  /** Whether requests may be compressed. Responses never are. */
  readonly takesGzip?: boolean;
  /** Whether the member has no leader now. A proxy cannot tell. */
  readonly isLeaderless?: () => boolean;
  /** Counts the calls of known methods. */
  readonly counts?: GrpcCallCounts;
}

/** Handles the streams of any number of connections. */
export function grpcHandler(options: GrpcServerOptions): StreamHandler {
  const { streams = new Map<string, StreamMethod>(), messageBytesMax, counts = new GrpcCallCounts() } =
    options;
  const { isLeaderless } = options;
  const unary = [...options.methods].map(([path, method]) => [path, asStream(method)] as const);
  const methods: ReadonlyMap<string, StreamMethod> = new Map([...unary, ...streams]);
  const services = new Set(methods.keys().map((path) => path.split("/")[1]!));
  return (stream, headers) => {
    const contentType = headers.get("content-type") ?? "";
    if (headers.get(":method") !== "POST" || !GRPC_CONTENT_TYPE.test(contentType)) {
      stream.sendHeaders(NOT_GRPC, true);
      return IGNORE_EVENTS;
    }
    const path = headers.get(":path") ?? "";
    const method = methods.get(path);
    if (method !== undefined) {
      return new GrpcStream(
        {
          stream,
          headers,
          path,
          messageBytesMax,
          takesGzip: options.takesGzip ?? false,
          isLeaderless,
          traffic: counts,
          onDone: counts.begin(path),
        },
        method,
      );
    }
    refuse(stream, "unimplemented", unknownMethod(path, services));
    return IGNORE_EVENTS;
  };
}

/** gRPC-Web is another protocol. */
const GRPC_CONTENT_TYPE = /^application\/grpc($|[+;])/;
const NOT_GRPC = hpackEncode([[":status", "415"]]);
/** For a stream after its response: all further events are ignored. */
const IGNORE_EVENTS: StreamListener = { onData() {}, onEnd() {}, onAborted() {} };

/** A unary method as a stream of one message in each direction. */
function asStream(method: UnaryMethod): StreamMethod {
  return { takesMany: false, open: (sink, metadata) => new UnaryCall(method, sink, metadata) };
}

/** It begins when the request is complete. */
class UnaryCall implements OpenCall {
  readonly #method: UnaryMethod;
  readonly #sink: CallSink;
  readonly #metadata: HeaderMap;
  #request: Uint8Array = EMPTY_BYTES;
  #cancel: Cancel | null = null;

  constructor(method: UnaryMethod, sink: CallSink, metadata: HeaderMap) {
    this.#method = method;
    this.#sink = sink;
    this.#metadata = metadata;
  }

  receive(bytes: Uint8Array): null {
    this.#request = bytes;
    return null;
  }

  halfClose(): void {
    this.#cancel = this.#method(this.#request, (answer) => this.#reply(answer), this.#metadata);
  }

  #reply(answer: GrpcAnswer | WireResponse): void {
    if ("code" in answer) return this.#sink.end(answer);
    this.#sink.send(
      "bytes" in answer ? { toBytes: () => answer.bytes, toJson: () => null, large: null } : answer,
    );
    this.#sink.end(null);
  }

  cancel(): void {
    this.#cancel?.();
  }

  takeJson(): null {
    return null;
  }

  ackResponses(): void {}
}

/** grpc-go's error text. */
function unknownMethod(path: string, services: ReadonlySet<string>): string {
  const [, service, method] = /^\/([^/]*)\/(.*)$/.exec(path) ?? [];
  if (service === undefined || method === undefined) return `malformed method name: ${JSON.stringify(path)}`;
  return services.has(service)
    ? `unknown method ${method} for service ${service}`
    : `unknown service ${service}`;
}
