import assert from "node:assert/strict";
import { existsSync } from "node:fs";
import { utf8 } from "#core/base/bytes.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { startGoClient } from "#workers/tools/bench/go_client.ts";
import { freePorts, withClient } from "#workers/tools/local_members/member_process.ts";
import { withCluster } from "../support/test_cluster.ts";
import { install, reportSkipped } from "../support/skipped.ts";

const NAME = "the benchmark's Go client counts exactly the puts that the server has applied";
const ignore = !existsSync("/usr/share/gocode/src/go.etcd.io/etcd");
if (ignore) reportSkipped(NAME, install("golang-etcd-server-dev"));

Deno.test(NAME, { ignore }, async () => {
  const go = await startGoClient();
  assert(typeof go !== "string", String(go));
  try {
    await withCluster(freePorts(1), {}, async (cluster) => {
      const round = { endpoint: cluster.endpoint(0), clientCount: 40, seconds: 0.2 };

      const puts = await go.load({ ...round, call: "put" }),
        reads = await go.load({ ...round, call: "read" });

      const { header, kvs } = await withClient(
        round.endpoint,
        (client) => client.call(KV.method.range, { key: utf8("bench/1") }),
      );
      assert.deepEqual([header!.revision, kvs[0]!.value.length], [BigInt(1 + puts.count), 256]);
      assert(reads.count >= 40 && reads.p50Ms > 0 && reads.p50Ms <= reads.p99Ms);
    });
  } finally {
    go.close();
  }
});
