// Benchmarks of one member over TCP as its data grows: many random puts, a restart, a compaction and large
// reads, and what other clients notice of them. With `--with-etcd` the real etcd runs the same, and the last
// column compares.
//
//   deno run -A tests/bench/growth_bench.ts [--puts 300000] [--with-etcd] [--with-clone DIR] [--light-client]

import { wrap } from "comlink";
import { cpSync, rmSync } from "node:fs";
import { utf8 } from "#core/base/bytes.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";
import {
  freePorts,
  type MemberProcess,
  type MemberSpec,
  withClient,
} from "#workers/tools/local_members/member_process.ts";
import type { LargeRead, LargeReadDone, LargeReader } from "./large_reader.ts";
import { PutWatch, residentMiB } from "./member_figures.ts";
import { type LoadClient, startGoClient } from "#workers/tools/bench/go_client.ts";
import { inTurns, print, PRODUCTS, startOnce } from "#workers/tools/bench/comparison.ts";
import type { Product } from "#workers/tools/bench/bench_cluster.ts";

const CLIENT_COUNT = 64;
/** Of the restart and the compaction. */
const ROUND_COUNT = 5;
/** As in etcd's usual benchmarks. */
const VALUE_BYTES = 256;
const LARGE_VALUE_BYTES = 100_000;
const LARGE_READS_MB = [100, 270];
/** Long enough for a member that replays everything. */
const PATIENCE_MS = 120_000;

const putsAt = Deno.args.indexOf("--puts");
const putCount = putsAt < 0 ? 300_000 : Number(Deno.args[putsAt + 1]);

/** A stopped member's data. Each start begins with a copy of it, because a member may take a snapshot at once. */
interface Filled {
  readonly product: Product;
  readonly root: string;
  readonly spec: MemberSpec;
  readonly figures: Map<string, number>;
}

const endpointOf = ({ clientPort }: MemberSpec) => `127.0.0.1:${clientPort}`;

async function filled(product: Product, root: string): Promise<Filled> {
  const figures = new Map<string, number>(), dataDir = `${root}/data`;
  const [[clientPort, peerPort]] = freePorts(1) as [[number, number]];
  const initialCluster = `infra1=http://127.0.0.1:${peerPort}`;
  const spec: MemberSpec = {
    name: "infra1",
    clientPort,
    peerPort,
    dataDir,
    initialCluster,
    token: "growth",
    state: "new",
  };
  const member = await product.start(spec).ready();
  try {
    await fill(endpointOf(spec), figures);
    figures.set("MiB resident at most, during the puts", residentMiB(member.pid, "VmHWM"));
  } finally {
    await member.kill("SIGTERM");
  }
  Deno.renameSync(dataDir, `${root}/stopped`);
  return { product, root, spec, figures };
}

async function afterRestart<T>(
  { product, root, spec }: Filled,
  measure: (member: MemberProcess, client: GrpcClient, restartMs: number) => Promise<T>,
): Promise<T> {
  rmSync(spec.dataDir, { recursive: true, force: true });
  cpSync(`${root}/stopped`, spec.dataDir, { recursive: true });
  await new Deno.Command("sync").output();
  const startedMs = performance.now(), member = product.start(spec);
  try {
    await firstRead(endpointOf(spec));
    const restartMs = performance.now() - startedMs;
    return await withClient(endpointOf(spec), (client) => measure(member, client, restartMs));
  } finally {
    await member.kill();
  }
}

const COMPACTION_ROWS = [
  { what: "ms from a restart to the first read" },
  { what: "MiB resident after the restart" },
  { what: "ms of a compaction" },
  { what: "slowest small put in ms beside it" },
];

function measureCompaction(one: Filled): Promise<number[]> {
  return afterRestart(one, async (member, client, restartMs) => {
    const restartedMiB = residentMiB(member.pid, "VmRSS");
    const { header } = await client.call(KV.method.range, { key: utf8("a") });
    const watch = new PutWatch(endpointOf(one.spec)), startedMs = performance.now();
    await client.call(KV.method.compact, { revision: header!.revision }, PATIENCE_MS);
    // The response comes before the history is removed.
    await member.printed(/finished scheduled compaction/);
    return [restartMs, restartedMiB, performance.now() - startedMs, await watch.slowestMs()];
  });
}

function measureLargeReads(one: Filled): Promise<void> {
  const { figures } = one, endpoint = endpointOf(one.spec);
  return afterRestart(one, async (member, client) => {
    await putLargeValues(client);
    for (const megabytes of LARGE_READS_MB) {
      const limit = megabytes * 1_000_000 / LARGE_VALUE_BYTES;
      const watch = new PutWatch(endpoint);
      const { bytes, ms } = await readLarge({ endpoint, limit });
      figures.set(`slowest small put in ms beside a read of ${megabytes} MB`, await watch.slowestMs());
      figures.set(`ms of the read of ${megabytes} MB`, bytes < megabytes * 1_000_000 ? NaN : ms);
    }
    figures.set("MiB resident at most, since the restart", residentMiB(member.pid, "VmHWM"));
  });
}

/** Puts with random keys from as many as there are puts, so that about a third of them replace a value. */
async function fill(endpoint: string, figures: Map<string, number>): Promise<void> {
  const tenths: Tenth[] = [];
  while (tenths.length < 10) tenths.push(await (go === null ? lightTenth(endpoint) : goTenth(go, endpoint)));
  figures.set("puts/s", putCount / tenths.reduce((sum, { ms }) => sum + ms, 0) * 1000);
  figures.set("time of the last tenth of the puts, of the first", tenths.at(-1)!.ms / tenths[0]!.ms);
  figures.set("slowest put in ms", Math.max(...tenths.map(({ slowestMs }) => slowestMs)));
}

interface Tenth {
  readonly ms: number;
  readonly slowestMs: number;
}

async function goTenth(client: LoadClient, endpoint: string): Promise<Tenth> {
  const keys = { randomCount: Math.ceil(putCount / 10), keyCount: putCount };
  const done = await client.load({ endpoint, call: "put", clientCount: CLIENT_COUNT, seconds: 3_600, keys });
  return { ms: done.count / done.callsPerSecond * 1000, slowestMs: done.slowestMs! };
}

async function lightTenth(endpoint: string): Promise<Tenth> {
  const connections = [new GrpcClient(endpoint), new GrpcClient(endpoint)];
  const value = new Uint8Array(VALUE_BYTES).fill(0x78), begin = performance.now();
  let left = putCount / 10, slowestMs = 0;
  await Promise.all(Array.from({ length: CLIENT_COUNT }, async (_, client) => {
    while (left-- > 0) {
      const key = utf8(`growth/${Math.floor(Math.random() * putCount).toString().padStart(9, "0")}`);
      const sent = performance.now();
      await connections[client % connections.length]!.call(KV.method.put, { key, value }, PATIENCE_MS);
      slowestMs = Math.max(slowestMs, performance.now() - sent);
    }
  }));
  for (const connection of connections) connection.close();
  return { ms: performance.now() - begin, slowestMs };
}

async function firstRead(endpoint: string): Promise<void> {
  const deadline = performance.now() + PATIENCE_MS;
  while (performance.now() < deadline) {
    const client = new GrpcClient(endpoint);
    try {
      await client.call(KV.method.range, { key: utf8("growth/000000001") });
      return;
    } catch {
      await new Promise<void>((turn) => setTimeout(turn, 10));
    } finally {
      client.close();
    }
  }
  throw new Error("no read after the restart");
}

async function putLargeValues(client: GrpcClient): Promise<void> {
  const value = new Uint8Array(LARGE_VALUE_BYTES).fill(0x78);
  const count = Math.max(...LARGE_READS_MB) * 1_000_000 / LARGE_VALUE_BYTES;
  for (let i = 0; i < count; i++) {
    await client.call(KV.method.put, { key: utf8(`large/${i}`), value }, PATIENCE_MS);
  }
}

/** In a thread of its own, so that the pause for its megabytes does not count as the member's. */
async function readLarge(read: LargeRead): Promise<LargeReadDone> {
  const worker = new Worker(import.meta.resolve("./large_reader.ts"), { type: "module" });
  try {
    return await wrap<LargeReader>(worker).read(read);
  } finally {
    worker.terminate();
  }
}

const started = Deno.args.includes("--light-client") ? null : await startGoClient();
if (typeof started === "string") console.log(`etcd's Go client is not available: ${started}`);
const go = typeof started === "string" ? null : started;
console.log(`Load from ${go?.name ?? "Flotilla's light client"}.`);
const folder = Deno.makeTempDirSync({ prefix: "flotilla-growth-" }), stores: Filled[] = [];
try {
  await startOnce();
  for (const [at, product] of PRODUCTS.entries()) stores.push(await filled(product, `${folder}/${at}`));
  const rowsOf = await inTurns(stores, ROUND_COUNT, measureCompaction);
  for (const store of stores) await measureLargeReads(store);
  const measuredOnce = [...stores[0]!.figures].map(([what, figure]) => ({
    what,
    digits: figure < 10 ? 2 : 0,
    rounds: [stores.map(({ figures }) => figures.get(what)!)],
  }));
  console.log(`${putCount} puts`);
  print([...measuredOnce, ...rowsOf(COMPACTION_ROWS)]);
} finally {
  go?.close();
  Deno.removeSync(folder, { recursive: true });
}
Deno.exit(0);
