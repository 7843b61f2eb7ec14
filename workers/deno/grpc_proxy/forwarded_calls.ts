// Calls that the proxy forwards one to one: snapshots, locks and elections. Their keys are namespaced too, so
// a lock from the Lock service is the same as one that etcdctl builds from plain keys.

import { type DescMethod, fromBinary, toBinary } from "@bufbuild/protobuf";
import { otherError } from "#core/base/etcd_error.ts";
import { decodeOrExplain } from "#core/member/wire/malformed.ts";
import { Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { Election } from "#core/member/wire/gen/v3election_pb.ts";
import { Lock } from "#core/member/wire/gen/v3lock_pb.ts";
import { type CallSink, type OpenCall, pathOf } from "#core/member/wire/rpc.ts";
import type { GrpcChannel } from "../client/grpc_channel.ts";
import type { StreamMethod } from "../grpc/grpc_stream.ts";
import { forwardedHeaders, type Metadata } from "./forwarded_headers.ts";
import type { Namespace } from "./namespace.ts";

/** Reading from the cluster pauses when the client has more unacknowledged responses than this. */
const UNACKED_COUNT_MAX = 16;

const METHODS: readonly DescMethod[] = [Maintenance.method.snapshot, ...Lock.methods, ...Election.methods];

/** By path, for the gRPC server. */
export function forwardedCalls(
  channel: GrpcChannel,
  namespace: Namespace,
): readonly (readonly [string, StreamMethod])[] {
  return METHODS.map((method) => [pathOf(method), {
    takesMany: false,
    open: (sink, metadata) => passOn({ channel, namespace, method, metadata }, sink),
  }]);
}

interface Route {
  readonly channel: GrpcChannel;
  readonly namespace: Namespace;
  readonly method: DescMethod;
  readonly metadata: Metadata;
}

function passOn({ channel, namespace, method, metadata }: Route, sink: CallSink): OpenCall {
  let unackedCount = 0;
  const call = channel.open(pathOf(method), {
    onMessage: (bytes) => {
      const left = namespace.leave(method.output, bytes);
      unackedCount += 1;
      if (unackedCount > UNACKED_COUNT_MAX) call.hold();
      sink.send({ toBytes: () => left, toJson: () => null, large: null });
    },
    onStatus: (code, message) => sink.end(code === "ok" ? null : otherError(message, code)),
  }, forwardedHeaders(metadata));
  return {
    receive: (bytes) => {
      const read = decodeOrExplain(() => ({
        kind: "request" as const,
        request: fromBinary(method.input, bytes),
      }));
      if (read.kind === "malformed") return read;
      namespace.enter(read.request);
      call.send(toBinary(method.input, read.request));
      return null;
    },
    takeJson: () => null,
    halfClose: () => call.end(),
    cancel: () => call.cancel(),
    ackResponses: (count) => {
      unackedCount -= count;
      if (unackedCount <= UNACKED_COUNT_MAX) call.resume();
    },
  };
}
