// Exposes the methods of core/etcd/api/services.ts and stream_services.ts to a member's gRPC server.

import { ETCD_METHODS } from "#core/etcd/api/services.ts";
import type { CallContext } from "#core/etcd/api/unary_method.ts";
import { type ApiHost, clientHeadersOf } from "./api_host.ts";
import type { UnaryMethod } from "../grpc/grpc_server.ts";
import type { StreamHandler } from "../http2/server_connection.ts";
import type { StreamMethod } from "../grpc/grpc_stream.ts";
import type { HeaderMap } from "../http2/header_map.ts";

const CONTEXT: CallContext = {
  get unixSeconds() {
    return Math.floor(Date.now() / 1000);
  },
};

/** By path. Services that are not in the table are UNIMPLEMENTED. */
export function etcdGrpcMethods(host: ApiHost): ReadonlyMap<string, UnaryMethod> {
  return new Map(
    [...ETCD_METHODS].map(([path, method]): [string, UnaryMethod] => [path, (bytes, reply, metadata) => {
      const read = method.readInSteps?.(bytes, CONTEXT) ?? method.readRequest(bytes, CONTEXT);
      return host.answer(method, read, clientHeadersOf(metadata, commonNameIn(metadata)), (answer) => {
        if (!("why" in answer)) return reply(answer);
        const message = `grpc: error unmarshalling request: ${answer.why}`;
        reply({ kind: "error", code: "internal", message });
      });
    }]),
  );
}

/** Streaming and blocking calls, by path. */
export function etcdGrpcStreams(host: ApiHost): ReadonlyMap<string, StreamMethod> {
  return new Map([...host.calls].map(([path, call]): [string, StreamMethod] => [path, {
    takesMany: call.kind === "bidi_streaming",
    open: (sink, metadata) => host.open(call, sink, clientHeadersOf(metadata, commonNameIn(metadata))),
  }]));
}

/**
 * The header in which a connection's common name is passed to its calls. It is not a valid HTTP name, and is
 * removed from clients' headers.
 */
const COMMON_NAME = " common name";

/** Adds the common name of the connection's certificate, if there is one, to each of its calls. */
export function withCommonName(handler: StreamHandler, commonName: string | null): StreamHandler {
  return (stream, headers) => {
    if (commonName === null && !headers.has(COMMON_NAME)) return handler(stream, headers);
    const withName = new Map(headers);
    if (commonName === null) withName.delete(COMMON_NAME);
    else withName.set(COMMON_NAME, commonName);
    return handler(stream, withName);
  };
}

function commonNameIn(metadata: HeaderMap): string | null {
  return metadata.get(COMMON_NAME) ?? null;
}
