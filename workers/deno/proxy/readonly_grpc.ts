// gRPC on a readonly proxy. Connections cannot be forwarded byte for byte, because they may have writes. Each
// call is checked, and only those without changes are forwarded to a member.

import type http from "node:http";
import type net from "node:net";
import type tls from "node:tls";
import { Cluster, KV, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#core/member/wire/rpc.ts";
import type { EndpointPool } from "../client/endpoint_pool.ts";
import { GrpcChannel } from "../client/grpc_channel.ts";
import { grpcHandler, type UnaryMethod } from "../grpc/grpc_server.ts";
import { withPages } from "../http2/pages.ts";
import { ServerConnection } from "../http2/server_connection.ts";

const READS = [
  KV.method.range,
  Cluster.method.memberList,
  Maintenance.method.status,
  Maintenance.method.hash,
  Maintenance.method.hashKV,
];
const WRITES = [
  KV.method.put,
  KV.method.deleteRange,
  KV.method.txn,
  KV.method.compact,
  Cluster.method.memberAdd,
  Cluster.method.memberRemove,
  Cluster.method.memberUpdate,
  Cluster.method.memberPromote,
  Maintenance.method.alarm,
  Maintenance.method.defragment,
  Maintenance.method.moveLeader,
];
const RESPONSE_MS_MAX = 10_000;
const MESSAGE_BYTES_MAX = 2 * 1024 * 1024;

export interface ReadonlyGrpc {
  /** @param pages serves requests that are not gRPC. */
  serve(socket: net.Socket, pages: http.Server): void;
  close(): void;
}

/** @param tls certificate and trusted authorities for https:// endpoints. */
export function readonlyGrpc(pool: EndpointPool, tls: tls.ConnectionOptions): ReadonlyGrpc {
  const channel = new GrpcChannel(pool, tls);
  const methods = new Map<string, UnaryMethod>();
  for (const method of READS) {
    const path = pathOf(method);
    methods.set(path, (message, reply) => {
      void channel.unary(path, message, { canRepeat: true, timeoutMs: RESPONSE_MS_MAX }).then(reply);
      return null;
    });
  }
  for (const method of WRITES) {
    methods.set(pathOf(method), (_message, reply) => {
      reply({ kind: "error", code: "unimplemented", message: "etcdserver: this proxy is readonly" });
      return null;
    });
  }
  const handler = grpcHandler({ methods, messageBytesMax: MESSAGE_BYTES_MAX });
  return {
    serve: (socket, pages) => void new ServerConnection(socket, withPages(handler, pages, socket)),
    close: () => channel.close(),
  };
}
