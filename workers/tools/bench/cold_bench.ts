// Benchmarks the first seconds of a new cluster, as a learner meets it: one client, and no warm-up for the JIT
// compiler. Each round starts new members, sends puts to the leader or a follower, and then linearizable reads.
//
//   deno task bench cold [--seconds 2] [--members 3] [--clients 1] [--with-etcd [PATH]] [--with-clone DIR]
//     [--only follower]

import { count } from "#core/cluster/sentences/sentences_en.ts";
import { BenchCluster, type Product } from "./bench_cluster.ts";
import {
  chooseClient,
  inTurns,
  isChosen,
  numbersAfter,
  print,
  PRODUCTS,
  type Route,
  routesOf,
  type Row,
  startOnce,
} from "./comparison.ts";

const ROUND_COUNT = 7;
const CALLS = ["put", "read"] as const;

const seconds = numbersAfter("--seconds", [2])[0]!;

async function measure(route: Route): Promise<Row[]> {
  const rowsOf = await inTurns(
    PRODUCTS,
    ROUND_COUNT,
    (one) => measureNewCluster(one, route),
  );
  return rowsOf([
    { what: `ms from start to ready, ${count(route.memberCount, "member")}` },
    { what: "  MiB resident" },
    ...CALLS.flatMap((call) => [
      { what: `${call}s/s in the first ${seconds} s, ${route.name}` },
      { what: "  p50 ms", digits: 2 },
      { what: "  p99 ms", digits: 2 },
      { what: "  µs of server CPU time per request" },
    ]),
  ]);
}

/** @returns one figure for each row. */
async function measureNewCluster(
  product: Product,
  { memberCount, clientCount, role }: Route,
): Promise<number[]> {
  const startedMs = performance.now(), cluster = new BenchCluster(product, memberCount);
  try {
    await cluster.ready();
    const figures = [performance.now() - startedMs, cluster.residentMiB()];
    const endpoint = await cluster.endpointOf(role);
    for (const call of CALLS) {
      const beforeMs = cluster.processorMs();
      const result = await client.load({ endpoint, clientCount, seconds, call });
      const processorUs = (cluster.processorMs() - beforeMs) * 1000 / result.count;
      figures.push(result.callsPerSecond, result.p50Ms, result.p99Ms, processorUs);
    }
    return figures;
  } finally {
    await cluster.dispose();
  }
}

const client = await chooseClient();
console.log(`Load from ${client.name}.`);
const rows: Row[] = [];
try {
  await startOnce();
  for (const memberCount of numbersAfter("--members", [3])) {
    for (const clientCount of numbersAfter("--clients", [1])) {
      for (const route of routesOf(memberCount, clientCount)) {
        if (isChosen(route.name)) rows.push(...await measure(route));
      }
    }
  }
} finally {
  client.close();
}
print(rows);
Deno.exit(0);
