// Benchmarks real members over gRPC: throughput, latency and CPU time of puts and reads, failover time,
// startup time and memory. With `--with-etcd`, etcd and Flotilla alternate in short rounds, so that
// background load affects both equally. Each result is the median over the rounds, and so is each ratio.
// There is no pass or fail.
//
// The load comes from etcd's Go client, as it does for users. Flotilla's own client (`--light-client`) leaves
// more CPU time to the servers, and so gives higher ratios.
//
//   deno run -A workers/tools/bench/tcp_bench.ts [--seconds 3] [--members 1,3] [--clients 1,16,128]
//     [--with-etcd] [--light-client] [--only follower]

import { BenchCluster, ETCD } from "./bench_cluster.ts";
import {
  chooseClient,
  isChosen,
  numbersAfter,
  print,
  PRODUCTS,
  type Rounds,
  type Route,
  routesOf,
  type Row,
  startOnce,
} from "./comparison.ts";
import type { Round } from "./go_client.ts";
import { count as counted } from "#core/cluster/sentences/sentences_en.ts";

const ROUND_COUNT = 11;
/** Members run for weeks, so the steady state matters, and the JIT needs thousands of calls to reach it. */
const WARM_UP_CALL_COUNT = 15_000;

const [seconds] = numbersAfter("--seconds", [3]);
const memberCounts = numbersAfter("--members", [1, 3]);
const clientCounts = numbersAfter("--clients", [1, 16, 128]);
const LOADS = [["puts", "put"], ["reads", "read"], ["serializable reads", "serializableRead"]] as const;

async function measure(memberCount: number): Promise<Row[]> {
  const clusters: BenchCluster[] = [];
  const startMs: number[] = [], idleMiB: number[] = [];
  try {
    for (const product of PRODUCTS) {
      const begin = performance.now();
      const cluster = new BenchCluster(product, memberCount);
      clusters.push(cluster);
      await cluster.ready();
      startMs.push(performance.now() - begin);
      idleMiB.push(cluster.residentMiB());
    }
    const members = counted(memberCount, "member");
    const rows: Row[] = [
      { what: `ms from start to ready, ${members}`, digits: 0, rounds: [startMs] },
      { what: `MiB resident, idle, ${members}`, digits: 0, rounds: [idleMiB] },
    ];
    for (const route of clientCounts.flatMap((clientCount) => routesOf(memberCount, clientCount))) {
      rows.push(...await measureLoad(clusters, route));
    }
    const putCounts = await evenOutPuts(clusters);
    rows.push({ what: `puts stored, ${members}`, digits: 0, rounds: [putCounts] });
    const loadedMiB = clusters.map((cluster) => cluster.residentMiB());
    rows.push({ what: `MiB resident after the load, ${members}`, digits: 0, rounds: [loadedMiB] });
    const peakMiB = clusters.map((cluster) => cluster.residentMiB("VmHWM"));
    rows.push({ what: `MiB resident at the peak, ${members}`, digits: 0, rounds: [peakMiB] });
    if (memberCount < 3) return rows;
    const gapMs: number[] = [];
    for (const cluster of clusters) gapMs.push(await cluster.gapMs());
    rows.push({ what: `ms without a leader after kill -9, ${members}`, digits: 0, rounds: [gapMs] });
    return rows;
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.dispose()));
  }
}

async function measureLoad(clusters: BenchCluster[], route: Route): Promise<Row[]> {
  const { clientCount, role } = route;
  const rows: Row[] = [];
  for (const [what, call] of LOADS) {
    const name = `${what}/s, ${route.name}`;
    if (!isChosen(name)) continue;
    await warmUp(clusters, route, call);
    const perSecond: Rounds = [], p50Ms: Rounds = [], p99Ms: Rounds = [], processorUs: Rounds = [];
    for (let round = 0; round < ROUND_COUNT; round++) {
      for (const figures of [perSecond, p50Ms, p99Ms, processorUs]) figures.push([]);
      // Each product is first in every other round.
      const order = clusters.map((_, i) => (i + round) % clusters.length);
      for (const at of order) {
        const cluster = clusters[at]!;
        const endpoints = await cluster.endpointsOf(role);
        const before = cluster.processorMs();
        const result = await loadEach(endpoints, { clientCount, call, seconds: seconds! / ROUND_COUNT });
        perSecond[round]![at] = result.callsPerSecond;
        p50Ms[round]![at] = result.p50Ms;
        p99Ms[round]![at] = result.p99Ms;
        processorUs[round]![at] = (cluster.processorMs() - before) * 1000 / result.count;
      }
    }
    rows.push(
      { what: name, digits: 0, rounds: perSecond },
      { what: `  p50 ms`, digits: 2, rounds: p50Ms },
      { what: `  p99 ms`, digits: 2, rounds: p99Ms },
      { what: `  µs of server CPU time per request`, digits: 0, rounds: processorUs },
    );
  }
  return rows;
}

/**
 * Divides a round among the endpoints, and returns their mean figures and total count. One follower of a cluster can be a fifth slower than
 * the other for as long as the cluster runs, so a single one would skew every round alike.
 */
async function loadEach(endpoints: readonly string[], round: Omit<Round, "endpoint">) {
  const mean = { callsPerSecond: 0, p50Ms: 0, p99Ms: 0, count: 0 };
  for (const endpoint of endpoints) {
    const result = await client.load({
      ...round,
      endpoint,
      seconds: round.seconds / endpoints.length,
    });
    for (const figure of ["callsPerSecond", "p50Ms", "p99Ms"] as const) {
      mean[figure] += result[figure] / endpoints.length;
    }
    mean.count += result.count;
  }
  return mean;
}

/** The clusters take turns, because one that waits for another's whole warm-up starts the rounds a fifth slower. */
async function warmUp(
  clusters: BenchCluster[],
  { clientCount, role }: Route,
  call: Round["call"],
): Promise<void> {
  const counts = clusters.map(() => 0);
  while (Math.min(...counts) < WARM_UP_CALL_COUNT) {
    for (const [at, cluster] of clusters.entries()) {
      if (counts[at] === Infinity) continue;
      const { count } = await loadEach(await cluster.endpointsOf(role), { clientCount, call, seconds: 1 });
      // etcd is compiled already.
      counts[at] = cluster.product === ETCD ? Infinity : counts[at]! + count;
    }
  }
}

/**
 * Memory is comparable only with the same history, and the product that was faster or warmed up for longer
 * has stored more.
 * @returns the number of puts that each cluster has stored.
 */
async function evenOutPuts(clusters: BenchCluster[]): Promise<number[]> {
  const putCounts = () => Promise.all(clusters.map((cluster) => cluster.putCount()));
  const wanted = Math.max(...await putCounts());
  for (const cluster of clusters) {
    const endpoint = await cluster.leaderEndpoint();
    for (let count = await cluster.putCount(); count < wanted;) {
      count += (await client.load({ endpoint, clientCount: 16, seconds: 0.1, call: "put" })).count;
    }
  }
  return await putCounts();
}

const client = await chooseClient();
console.log(`Load from ${client.name}.`);
const rows: Row[] = [];
try {
  await startOnce();
  for (const memberCount of memberCounts) rows.push(...await measure(memberCount));
} finally {
  client.close();
}
print(rows);
Deno.exit(0);
