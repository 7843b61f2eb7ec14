// Puts per second as one thing grows: keys, members, clients, the size of values, or watchers. With
// `--with-etcd` the real etcd runs the same in turn. `--picture FILE` draws the figures as an SVG.
//
//   deno task bench scale --with-etcd --picture scale.svg

import { create, toBinary } from "@bufbuild/protobuf";
import { utf8 } from "#core/base/bytes.ts";
import { KV, WatchRequestSchema } from "#core/member/wire/gen/rpc_pb.ts";
import { GrpcChannel } from "#workers/deno/client/grpc_channel.ts";
import { EndpointPool } from "#workers/deno/client/endpoint_pool.ts";
import { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";
import { BenchCluster, ETCD, FLOTILLA, type Product } from "#workers/tools/bench/bench_cluster.ts";
import { type Calls, load, PUTS, putsOf } from "#workers/tools/bench/load_client.ts";
import { type Panel, pictureOf } from "./scale_picture.ts";

const CLIENT_COUNT = 16;
const FILL_CLIENT_COUNT = 64;
const WARM_UP = { clientCount: CLIENT_COUNT, seconds: 1, calls: PUTS } as const;
const PATIENCE_MS = 60_000;

const seconds = Number(valueAfter("--seconds") ?? 2);
const picture = valueAfter("--picture");
const products = Deno.args.includes("--with-etcd") ? [FLOTILLA, ETCD] : [FLOTILLA];

/** Measures each point with the cluster of the points before it, or with one of its own. */
interface Sweep {
  readonly title: string;
  readonly points: readonly number[];
  readonly memberCount?: (point: number) => number;
  readonly prepare?: (cluster: BenchCluster, point: number, before: number) => Promise<void>;
  readonly clientCount?: (point: number) => number;
  readonly calls?: (point: number) => Calls;
}

const SWEEPS: readonly Sweep[] = [
  { title: "keys in the store", points: [1_000, 10_000, 100_000, 1_000_000], prepare: fill },
  { title: "members", points: [1, 3, 5, 7, 9], memberCount: (point) => point },
  { title: "clients", points: [1, 4, 16, 64, 256, 512], clientCount: (point) => point },
  { title: "bytes of a value", points: [100, 1_000, 10_000, 100_000, 1_000_000], calls: putsOf },
  { title: "watchers of other keys", points: [10, 100, 1_000, 10_000, 100_000], prepare: watch },
];

const panels: Panel[] = [];
for (const sweep of SWEEPS) {
  const lines: { readonly name: string; readonly figures: number[] }[] = [];
  for (const product of products) lines.push({ name: product.name, figures: await measure(sweep, product) });
  panels.push({ title: sweep.title, points: sweep.points, lines });
  print(panels.at(-1)!);
}
if (picture !== null) Deno.writeTextFileSync(picture, pictureOf(panels));
Deno.exit(0);

async function measure(sweep: Sweep, product: Product): Promise<number[]> {
  const { memberCount = () => 1, clientCount = () => CLIENT_COUNT, calls = () => PUTS } = sweep;
  const figures: number[] = [];
  let cluster: BenchCluster | null = null, before = 0;
  try {
    for (const point of sweep.points) {
      if (cluster !== null && cluster.members.length !== memberCount(point)) {
        await cluster.dispose();
        cluster = null;
      }
      if (cluster === null) {
        cluster = new BenchCluster(product, memberCount(point));
        await cluster.ready();
        await load({ endpoints: [await cluster.leaderEndpoint()], ...WARM_UP });
      }
      await sweep.prepare?.(cluster, point, before);
      before = point;
      const options = { clientCount: clientCount(point), seconds, calls: calls(point) };
      figures.push((await load({ endpoints: [await cluster.leaderEndpoint()], ...options })).callsPerSecond);
    }
  } finally {
    await cluster?.dispose();
  }
  return figures;
}

/** Adds keys until the store has this many. */
async function fill(cluster: BenchCluster, count: number, before: number): Promise<void> {
  const client = new GrpcClient(await cluster.leaderEndpoint());
  const value = new Uint8Array(100).fill(0x78);
  let next = before;
  await Promise.all(Array.from({ length: FILL_CLIENT_COUNT }, async () => {
    while (next < count) {
      await client.call(KV.method.put, { key: utf8(`fill/${next++}`), value }, PATIENCE_MS);
    }
  }));
  client.close();
}

/**
 * Opens watches, each of a key of its own, until there are this many. They stay open until the cluster ends.
 */
async function watch(cluster: BenchCluster, count: number, before: number): Promise<void> {
  const channel = new GrpcChannel(
    new EndpointPool(PATIENCE_MS, [`http://${await cluster.leaderEndpoint()}`]),
    {},
  );
  let created = before;
  await new Promise<void>((resolve, reject) => {
    const call = channel.open("/etcdserverpb.Watch/Watch", {
      onMessage: () => {
        created += 1;
        if (created === count) resolve();
      },
      onStatus: (_, why) => reject(new Error(why)),
    });
    for (let i = before; i < count; i++) {
      const requestUnion = { case: "createRequest", value: { key: utf8(`watched/${i}`) } } as const;
      call.send(toBinary(WatchRequestSchema, create(WatchRequestSchema, { requestUnion })));
    }
  });
}

function print({ title, points, lines }: Panel): void {
  const widths = points.map((point) => Math.max(format(point).length, 7) + 2);
  const row = (name: string, cells: readonly number[]) =>
    name.padEnd(26) + cells.map((cell, i) => format(cell).padStart(widths[i]!)).join("");
  console.log(`\n${row(title, points)}`);
  for (const { name, figures } of lines) console.log(row(`  ${name}, puts/s`, figures));
}

function format(figure: number): string {
  return Math.round(figure).toLocaleString("en");
}

function valueAfter(option: string): string | null {
  const at = Deno.args.indexOf(option);
  return at < 0 ? null : Deno.args[at + 1] ?? null;
}
