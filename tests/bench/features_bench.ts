// Features beyond small puts and reads, on one member: large values over TLS, many watchers, a sorted range,
// `hashkv`, and the commands that people type. Each row is a time, so a ratio below 1 means that Flotilla is faster.
//
//   flotilla bench features [--only WORDS] [--with-etcd PATH] [--with-clone DIR]

import assert from "node:assert/strict";
import { dirname, join } from "node:path";
import { utf8 } from "#core/base/bytes.ts";
import { KV, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { pathOf } from "#workers/command/project.js";
import { BenchCluster, ETCD, FLOTILLA, type Product } from "#workers/tools/bench/bench_cluster.ts";
import { CLONE, inTurns, isChosen, print, PRODUCTS, type Row } from "#workers/tools/bench/comparison.ts";
import { type GoRound, startGoClient } from "#workers/tools/bench/go_client.ts";
import { ETCD_PROGRAM } from "#workers/tools/bench/peer_etcd.ts";
import { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";
import { freePorts } from "#workers/tools/local_members/ports.ts";
import { Authority } from "../tcp/credentials/certificates.ts";

const ROUND_COUNT = 5;
const ROUND_SECONDS = 0.5;
const KEYS_PER_TXN = 100;
const TIMEOUT_MS = 60_000;

interface Member extends AsyncDisposable {
  readonly product: Product;
  readonly client: GrpcClient;
  readonly endpoint: string;
  readonly secureEndpoint: string;
  readonly folder: string;
}

/** The cases of a group share a member, which holds these keys with random values. */
interface Group {
  readonly keyCount: number;
  readonly valueBytes: number;
  /** Each gives the milliseconds of one operation. */
  readonly cases: Readonly<Record<string, (member: Member) => Promise<number>>>;
}

const GROUPS: readonly Group[] = [{
  keyCount: 0,
  valueBytes: 0,
  cases: {
    "put 64 KiB over TLS": (member) => overTls(member, "put", 64 * 1024),
    "get 64 KiB over TLS": (member) => overTls(member, "read", 64 * 1024),
    "put 1 MB over TLS": (member) => overTls(member, "put", 1_000_000),
    "get 1 MB over TLS": (member) => overTls(member, "read", 1_000_000),
    "put with 100 watchers": ({ endpoint }) => callMs({ endpoint, call: "put", watcherCount: 100 }),
    "put with 1,000 watchers": ({ endpoint }) => callMs({ endpoint, call: "put", watcherCount: 1_000 }),
    "ctl put": (member) => ctlMs(member, "put", "hello", "world"),
    "ctl get": (member) => ctlMs(member, "get", "hello"),
  },
}, {
  keyCount: 50_000,
  valueBytes: 100,
  cases: {
    "50,000 keys sorted by value": ({ endpoint }) => callMs({ endpoint, call: "readAllByValue" }),
    "ctl get, 50,000 binary values": (member) => ctlMs(member, "get", "--prefix", "kept/"),
    "ctl get -w json, 50,000 values": (member) => ctlMs(member, "get", "--prefix", "kept/", "-w", "json"),
  },
}, {
  keyCount: 100_000,
  valueBytes: 1_000,
  cases: {
    "hashkv, 100 MB": hashMs,
    "snapshot save, 100 MB": saveMs,
    "snapshot restore, 100 MB": restoreMs,
  },
}];

async function measure({ keyCount, valueBytes, cases }: Group): Promise<Row[]> {
  const chosen = Object.entries(cases).filter(([name]) => isChosen(name));
  if (chosen.length === 0) return [];
  await using stack = new AsyncDisposableStack();
  const members: Member[] = [];
  for (const product of PRODUCTS) members.push(stack.use(await startMember(product)));
  for (const { client } of members) await fill(client, keyCount, valueBytes);
  const rows: Row[] = [];
  for (const [name, timeMs] of chosen) {
    // The first run warms up the JIT, and builds the command's bundle.
    for (const member of members) await timeMs(member);
    const rowsOf = await inTurns(members, ROUND_COUNT, async (member) => [await timeMs(member)]);
    rows.push(...rowsOf([{ what: `ms, ${name}`, digits: 2 }]));
  }
  return rows;
}

async function startMember(product: Product): Promise<Member> {
  const [[plainPort, securePort]] = freePorts(1) as [[number, number]];
  const endpoint = `127.0.0.1:${plainPort}`, secureEndpoint = `https://127.0.0.1:${securePort}`;
  const cluster = new BenchCluster(product, 1, [
    `--listen-client-urls=http://${endpoint},${secureEndpoint}`,
    `--cert-file=${certificate.cert}`,
    `--key-file=${certificate.key}`,
  ]);
  await cluster.ready();
  const client = new GrpcClient(endpoint), folder = Deno.makeTempDirSync({ dir: root });
  const dispose = () => {
    client.close();
    return cluster.dispose();
  };
  return { product, client, endpoint, secureEndpoint, folder, [Symbol.asyncDispose]: dispose };
}

/** Ends with a compaction, because Flotilla hashes only the new part of a history that was never compacted. */
async function fill(client: GrpcClient, keyCount: number, valueBytes: number): Promise<void> {
  let revision = 1n;
  for (let first = 0; first < keyCount; first += KEYS_PER_TXN) {
    const success = Array.from({ length: KEYS_PER_TXN }, (_, at) => ({
      request: {
        case: "requestPut" as const,
        value: { key: utf8(`kept/${first + at}`), value: crypto.getRandomValues(new Uint8Array(valueBytes)) },
      },
    }));
    revision = (await client.call(KV.method.txn, { success })).header!.revision;
  }
  await client.call(KV.method.compact, { revision, physical: true }, TIMEOUT_MS);
}

async function callMs(round: Omit<GoRound, "clientCount" | "seconds">): Promise<number> {
  const { callsPerSecond } = await go.load({ ...round, keyCount: 1, clientCount: 1, seconds: ROUND_SECONDS });
  return 1000 / callsPerSecond;
}

async function overTls(member: Member, call: "put" | "read", valueBytes: number): Promise<number> {
  await member.client.call(KV.method.put, { key: utf8("bench/0"), value: new Uint8Array(valueBytes) });
  return await callMs({ endpoint: member.secureEndpoint, authority: authority.file, call, valueBytes });
}

/** Writes first, so that no server can give a stored hash. */
async function hashMs({ client }: Member): Promise<number> {
  await client.call(KV.method.put, { key: utf8("kept/0") });
  const beganMs = performance.now();
  await client.call(Maintenance.method.hashKV, {}, TIMEOUT_MS);
  return performance.now() - beganMs;
}

function saveMs(member: Member): Promise<number> {
  return ctlMs(member, "snapshot", "save", crypto.randomUUID());
}

async function restoreMs(member: Member): Promise<number> {
  const file = crypto.randomUUID();
  await ctlMs(member, "snapshot", "save", file);
  return await ctlMs(member, "snapshot", "restore", file, `--data-dir=${file}.etcd`);
}

/** From the command's start to its exit. */
async function ctlMs({ product, endpoint, folder }: Member, ...words: string[]): Promise<number> {
  const [program, ...first] = ctlOf(product);
  const args = [...first, `--endpoints=${endpoint}`, ...words];
  const beganMs = performance.now();
  const { success, stderr } = await new Deno.Command(program, { args, cwd: folder, stdout: "null" }).output();
  assert(success, new TextDecoder().decode(stderr));
  return performance.now() - beganMs;
}

function ctlOf(product: Product): readonly [string, ...string[]] {
  if (product === ETCD) return [join(dirname(ETCD_PROGRAM), "etcdctl")];
  return [product === FLOTILLA ? pathOf("flotilla") : join(CLONE!.root, "flotilla"), "ctl"];
}

const started = await startGoClient();
assert(typeof started !== "string", `etcd's Go client is not available: ${started}`);
const go = started;
const root = Deno.makeTempDirSync({ prefix: "flotilla-bench-" });
const authority = await Authority.create(root, "authority");
const certificate = await authority.sign("member");
const rows: Row[] = [];
try {
  for (const group of GROUPS) rows.push(...await measure(group));
} finally {
  go.close();
  Deno.removeSync(root, { recursive: true });
}
print(rows);
Deno.exit(0);
