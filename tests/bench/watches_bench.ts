// What many prefix watches cost one member: when they resume after a long history of other keys, and while they are
// idle beside a load of puts.
//
//   deno task bench watches [--seconds 3] [--only resume|idle] [--with-etcd] [--with-clone DIR]

import { utf8 } from "#core/base/bytes.ts";
import { KV, Watch } from "#core/member/wire/gen/rpc_pb.ts";
import { BenchCluster, type Product } from "#workers/tools/bench/bench_cluster.ts";
import {
  inTurns,
  numbersAfter,
  print,
  PRODUCTS,
  type Row,
  startOnce,
} from "#workers/tools/bench/comparison.ts";
import { load, PUTS } from "#workers/tools/bench/load_client.ts";
import { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";

const RESUMED_COUNT = 1_000;
const RESUME_ROUND_COUNT = 3;
const OTHER_KEY_COUNT = 50_000;
const KEYS_PER_TXN = 100;
const IDLE_COUNT = 10_000;
const IDLE_ROUND_COUNT = 7;
const WATCHES_PER_STREAM = 100;
const CLIENT_COUNT = 16;
const WARM_UP_PUT_COUNT = 15_000;

const [seconds] = numbersAfter("--seconds", [3]);
const only = Deno.args.includes("--only") ? Deno.args[Deno.args.indexOf("--only") + 1] : null;

/** Each round has a new member, whose code for watches is as cold as after a restart. */
async function resumeRows(): Promise<Row[]> {
  const rowsOf = await inTurns(PRODUCTS, RESUME_ROUND_COUNT, async (product) => {
    await using member = await startMember(product);
    const { cluster, client } = member;
    await putKeys(client, OTHER_KEY_COUNT, (at) => `/other/${at}`);
    await putKeys(client, RESUMED_COUNT, (at) => `/svc/${at}/a`);
    const beganMs = performance.now();
    const usedMs = cluster.processorMs();
    await watchPrefixes(client, RESUMED_COUNT, 2n).notified;
    return [performance.now() - beganMs, cluster.processorMs() - usedMs];
  });
  return rowsOf([
    { what: `ms to resume ${RESUMED_COUNT} prefix watches` },
    { what: "  ms of server CPU time" },
  ]);
}

/** Two members of each product take turns: one without watches, and one with them. */
async function idleRows(): Promise<Row[]> {
  await using stack = new AsyncDisposableStack();
  const pairs = [];
  for (const product of PRODUCTS) {
    const plain = stack.use(await startMember(product));
    const watched = stack.use(await startMember(product));
    await watchPrefixes(watched.client, IDLE_COUNT, 0n).created;
    for (const { cluster } of [plain, watched]) {
      while (await cluster.putCount() < WARM_UP_PUT_COUNT) await microsecondsPerPut(cluster);
    }
    pairs.push({ plain, watched });
  }
  const rowsOf = await inTurns(pairs, IDLE_ROUND_COUNT, async ({ plain, watched }) => {
    const plainUs = await microsecondsPerPut(plain.cluster);
    const watchedUs = await microsecondsPerPut(watched.cluster);
    return [plainUs, watchedUs, watchedUs / plainUs];
  });
  return rowsOf([
    { what: "µs of server CPU time per put" },
    { what: `  with ${IDLE_COUNT} idle prefix watches` },
    { what: "  as a multiple", digits: 2 },
  ]);
}

async function startMember(product: Product) {
  const cluster = new BenchCluster(product, 1);
  await cluster.ready();
  const client = new GrpcClient(await cluster.leaderEndpoint());
  const dispose = () => {
    client.close();
    return cluster.dispose();
  };
  return { cluster, client, [Symbol.asyncDispose]: dispose };
}

async function putKeys(client: GrpcClient, count: number, keyAt: (at: number) => string): Promise<void> {
  for (let first = 0; first < count; first += KEYS_PER_TXN) {
    const success = Array.from({ length: KEYS_PER_TXN }, (_, at) => ({
      request: { case: "requestPut" as const, value: { key: utf8(keyAt(first + at)) } },
    }));
    await client.call(KV.method.txn, { success });
  }
}

/**
 * Watches /svc/0/, /svc/1/ and so on from a revision. Without one, the prefixes lie between the keys of the load,
 * so that no server can rule them all out with one comparison.
 */
function watchPrefixes(client: GrpcClient, count: number, startRevision: bigint) {
  const folder = startRevision === 0n ? "bench" : "/svc";
  const created = Promise.withResolvers<void>();
  const notified = Promise.withResolvers<void>();
  let createdCount = 0;
  let eventCount = 0;
  for (let first = 0; first < count; first += WATCHES_PER_STREAM) {
    const stream = client.stream(Watch.method.watch, (response) => {
      createdCount += Number(response.created);
      eventCount += response.events.length;
      if (createdCount === count) created.resolve();
      if (eventCount === count) notified.resolve();
    });
    for (let at = first; at < first + WATCHES_PER_STREAM; at++) {
      const value = { key: utf8(`${folder}/${at}/`), rangeEnd: utf8(`${folder}/${at}0`), startRevision };
      stream.send({ requestUnion: { case: "createRequest", value } });
    }
  }
  return { created: created.promise, notified: notified.promise };
}

async function microsecondsPerPut(cluster: BenchCluster): Promise<number> {
  const endpoints = [await cluster.leaderEndpoint()];
  const usedMs = cluster.processorMs();
  const round = { clientCount: CLIENT_COUNT, seconds: seconds! / IDLE_ROUND_COUNT };
  const { count } = await load({ ...round, endpoints, calls: PUTS });
  return (cluster.processorMs() - usedMs) * 1000 / count;
}

await startOnce();
print([...only === "idle" ? [] : await resumeRows(), ...only === "resume" ? [] : await idleRows()]);
Deno.exit(0);
