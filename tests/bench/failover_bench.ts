// How long three members have no leader after theirs is killed. The election timeout is random, so only the mean
// of many kills can be compared: that of 100 has a standard error of about 25 ms.
//
//   deno task bench failover [--seconds 120] [--with-etcd [PATH]] [--with-clone DIR]

import { setTimeout as sleep } from "node:timers/promises";
import { Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { BenchCluster, type Product } from "#workers/tools/bench/bench_cluster.ts";
import { numbersAfter, print, PRODUCTS, startOnce } from "#workers/tools/bench/comparison.ts";
import { withClient } from "#workers/tools/local_members/member_process.ts";

/** Lets the restarted member connect. The kill then comes at a random point between two heartbeats. */
const [REST_MS, REST_SPREAD_MS] = [1_300, 400];
const POLL_MS = 10;

const [seconds] = numbersAfter("--seconds", [120]);

/** Kills the leader, waits until a survivor names another, and restarts the killed member. */
async function failoverMs(cluster: BenchCluster): Promise<number> {
  await sleep(REST_MS + Math.random() * REST_SPREAD_MS);
  const leader = await cluster.leader();
  const { clientPort } = cluster.specs[(leader + 1) % cluster.specs.length]!;
  const elapsedMs = await withClient(`127.0.0.1:${clientPort}`, async (client) => {
    const leaderId = async () => (await client.call(Maintenance.method.status, {})).leader;
    const leaderless = [0n, await leaderId()];
    const killedAtMs = performance.now();
    await cluster.members[leader]!.kill();
    while (leaderless.includes(await leaderId())) await sleep(POLL_MS);
    return performance.now() - killedAtMs;
  });
  await cluster.restart(leader);
  return elapsedMs;
}

/** etcd 3.4 has PreVote off by default. */
function withPreVote(product: Product): Product {
  return { name: product.name, start: (spec) => product.start({ ...spec, extra: ["--pre-vote=true"] }) };
}

await startOnce();
const clusters = PRODUCTS.map((product) => new BenchCluster(withPreVote(product), 3));
try {
  for (const cluster of clusters) await cluster.ready();
  const rounds: number[][] = [];
  for (const endMs = performance.now() + 1_000 * seconds!; performance.now() < endMs;) {
    rounds.push(await Promise.all(clusters.map(failoverMs)));
  }
  const means = clusters.map((_, at) => rounds.reduce((sum, round) => sum + round[at]!, 0) / rounds.length);
  print([
    { what: "ms from killing the leader to a new one", rounds },
    { what: `  mean of ${rounds.length} kills`, rounds: [means] },
  ]);
} finally {
  await Promise.all(clusters.map((cluster) => cluster.dispose()));
}
