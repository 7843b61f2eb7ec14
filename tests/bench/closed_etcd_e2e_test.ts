// A benchmark's etcd runs beside the user's browser.

import assert from "node:assert/strict";
import { BenchCluster, ETCD } from "#workers/tools/bench/bench_cluster.ts";
import { toolTest } from "../support/tools.ts";

toolTest(["etcd"], "a benchmark's etcd does not carry out the POST of another site's page", async () => {
  const cluster = new BenchCluster(ETCD, 1);
  try {
    await cluster.ready();

    const response = await fetch(`http://${await cluster.leaderEndpoint()}/v3/kv/put`, {
      method: "POST",
      headers: { origin: "https://other.example" },
      body: JSON.stringify({ key: btoa("k") }),
    });
    await response.body?.cancel();

    assert.deepEqual([response.status, await cluster.putCount()], [404, 0]);
  } finally {
    await cluster.dispose();
  }
});
