// The gRPC proxy's watches before a cluster that ignores progress requests, as etcd 3.5 does after a restart.

import assert from "node:assert/strict";
import { create, fromBinary, toBinary } from "@bufbuild/protobuf";
import { utf8 } from "#core/base/bytes.ts";
import { WatchRequestSchema, type WatchResponse, WatchResponseSchema } from "#core/member/wire/gen/rpc_pb.ts";
import type { OpenCall } from "#core/member/wire/rpc.ts";
import type { GrpcListener } from "#workers/deno/client/grpc_channel.ts";
import { SharedWatch, type WatchListener } from "#workers/deno/grpc_proxy/shared_watch.ts";
import { Namespace } from "#workers/deno/grpc_proxy/namespace.ts";
import { WatchService } from "#workers/deno/grpc_proxy/watch_service.ts";

function runningWatch() {
  const sent: unknown[] = [], upstream: GrpcListener[] = [];
  const send = (bytes: Uint8Array) => sent.push(fromBinary(WatchRequestSchema, bytes).requestUnion.case);
  const watch = new SharedWatch(
    { key: utf8("k"), rangeEnd: utf8(""), startRevision: 0n },
    {
      open: (listener) => (upstream.push(listener), { send, cancel() {} }) as never,
      isImpatient: false,
      onOver() {},
    },
  );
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

/** A proxy before upstream watches that the test answers. Each client watches the key "k", and collects its progress reports. */
function proxy() {
  const upstream: GrpcListener[] = [];
  const channel = {
    open: (_: string, listener: GrpcListener) => (upstream.push(listener), { send() {}, cancel() {} }),
  };
  const [, method] = new WatchService(channel as never, new Namespace(utf8(""))).method;
  const answer = (fields: object, at = 0) =>
    upstream[at]!.onMessage(toBinary(WatchResponseSchema, create(WatchResponseSchema, fields)));
  const connect = (startRevision: bigint, options = {}) => {
    const reports: bigint[] = [], responses: WatchResponse[] = [];
    const send = (response: { toBytes(): Uint8Array }) => {
      const decoded = fromBinary(WatchResponseSchema, response.toBytes());
      if (decoded.created) return;
      responses.push(decoded);
      reports.push(decoded.header!.revision);
    };
    const call = method.open({ send, end() {} } as never, new Map()) as OpenCall;
    const ask = (requestUnion: never) =>
      call.receive(toBinary(WatchRequestSchema, create(WatchRequestSchema, { requestUnion })));
    const watch = (value: object) => ask({ case: "createRequest", value } as never);
    watch({ key: utf8("k"), startRevision, progressNotify: true, ...options });
    return {
      reports,
      responses,
      watch,
      askProgress: () => ask({ case: "progressRequest", value: {} } as never),
    };
  };
  return { answer, connect };
}

Deno.test("the proxy reports no progress from before a watch's start, and none that goes back", () => {
  const { answer, connect } = proxy();
  const early = connect(2n);
  answer({ created: true, header: { revision: 2n } });
  const late = connect(9n);

  for (const revision of [5n, 4n, 9n]) {
    answer({ header: { revision } });
    early.askProgress();
    late.askProgress();
    answer({ watchId: -1n, header: { revision } });
  }

  assert.deepEqual([early.reports, late.reports], [[5n, 5n, 9n, 9n], [9n, 9n]]);
});

Deno.test("the proxy reports no progress of a stream over the events that a newer watch still lacks", () => {
  const { answer, connect } = proxy();
  const client = connect(0n);
  answer({ created: true, header: { revision: 9n } });
  client.askProgress();
  client.watch({ key: utf8("other"), startRevision: 2n });
  answer({ created: true, header: { revision: 9n } }, 1);

  answer({ watchId: -1n, header: { revision: 9n } });
  assert.deepEqual(client.reports, []);
  client.askProgress();
  for (const at of [0, 1]) answer({ watchId: -1n, header: { revision: 9n } }, at);
  assert.deepEqual(client.reports, [9n]);
});

Deno.test("the proxy packs etcd's large response again for each client, with headers that cover only its events", () => {
  const { answer, connect } = proxy();
  const clients = [{}, { prevKv: true }, { prevKv: true, fragment: true }].map((options) =>
    connect(2n, options)
  );
  const prevKv = { key: utf8("k"), value: new Uint8Array(400_000) };
  const events = [2n, 3n, 4n, 4n, 4n, 5n].map((modRevision) => ({
    kv: { key: utf8("k"), modRevision },
    prevKv,
  }));

  answer({ created: true, header: { revision: 99n } });
  answer({ header: { revision: 99n }, events });

  assert.deepEqual(
    clients.map(({ responses }) =>
      responses.map(({ header, events, fragment }) =>
        `${events.length} to ${header!.revision}${fragment ? "…" : ""}`
      )
    ),
    [["6 to 5"], ["2 to 3", "3 to 4", "1 to 5"], ["2 to 3", "2 to 4…", "1 to 4", "1 to 5"]],
  );
});
