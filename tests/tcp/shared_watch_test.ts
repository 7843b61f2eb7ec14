// The gRPC proxy's watches before a cluster that ignores progress requests, as etcd 3.5 does after a restart.

import assert from "node:assert/strict";
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { utf8 } from "#core/base/bytes.ts";
import { WatchRequestSchema, WatchResponseSchema } from "#core/member/wire/gen/rpc_pb.ts";
import type { GrpcListener } from "#workers/deno/grpc/grpc_channel.ts";
import { SharedWatch, type WatchListener } from "#workers/deno/grpc_proxy/shared_watch.ts";

function runningWatch() {
  const sent: unknown[] = [], upstream: GrpcListener[] = [];
  const send = (bytes: Uint8Array) => sent.push(fromBinary(WatchRequestSchema, bytes).requestUnion.case);
  const watch = new SharedWatch({ key: utf8("k"), rangeEnd: utf8(""), startRevision: 0n }, {
    open: (listener) => (upstream.push(listener), { send, cancel() {} }) as never,
    isImpatient: false,
    onOver() {},
  });
  const first = client();
  watch.join(first);
  const created = create(WatchResponseSchema, { created: true, header: { revision: 2n } });
  upstream[0]!.onMessage(toBinary(WatchResponseSchema, created));
  return { watch, sent, upstream, [Symbol.dispose]: () => watch.leave(first) };
}

const client = (onTurnedAway = () => {}) =>
  ({ startRevision: 0n, onCreated() {}, onTurnedAway }) as unknown as WatchListener;

Deno.test("a client whose progress request is ignored is sent to another watch, and so are later ones", async () => {
  using running = runningWatch();

  await new Promise<void>((resolve) => assert.ok(running.watch.join(client(resolve))));

  assert.equal(running.watch.join(client()), false);
  running.watch.requestProgress(() => {});
  assert.deepEqual(running.sent, ["createRequest", "progressRequest", "progressRequest"]);
});

Deno.test("a watch that has lost its member takes no client that watches from now on", () => {
  using running = runningWatch();

  running.upstream[0]!.onStatus("unavailable", "", true);

  assert.equal(running.watch.join(client()), false);
});
