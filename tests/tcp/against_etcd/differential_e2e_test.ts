// A random script of calls against a real etcd and a member, over gRPC and over the JSON gateway: every
// answer must be the same, and so must all events that watches deliver afterwards.
//
//   deno task differential                   a script that no run has played before
//   deno task differential --calls 5000      a longer one
//   deno task differential --seed 7          that very script
//
// The test run plays a fixed one.

import assert from "node:assert/strict";
import { isDeepStrictEqual as isEqual } from "node:util";
import { Prng } from "#core/base/prng.ts";
import { KV, Lease, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { defineCommand, readArguments } from "#workers/tools/cli/tool.ts";
import { etcdTest, RealEtcd } from "../../support/real_etcd.ts";
import { ScriptWriter } from "./differential/script.ts";
import { type Answer, type Call, Side } from "./differential/sides.ts";
import { usersScript } from "./differential/users.ts";
import { compareWatch, historyOf, randomWatch } from "./differential/watches.ts";
import { eventually, freePorts } from "#workers/tools/local_members/member_process.ts";
import { newer, newerEtcdTest } from "../../support/newer_etcd.ts";
import { withCluster } from "../../support/test_cluster.ts";

interface Difference {
  readonly why: string;
  explains(call: Call, etcd: Answer, ours: Answer): boolean;
}

interface Refusal {
  readonly message?: string;
}

/**
 * The permitted differences between answers, each with its reason. A difference that no row explains fails
 * the test.
 */
const DIFFERENCES: readonly Difference[] = [
  {
    why: "etcd lists a lease's keys in Go's random map order, while we sort them",
    explains: ({ method }, etcd, ours) =>
      method === Lease.method.leaseTimeToLive && isEqual(withSorted("keys", etcd), withSorted("keys", ours)),
  },
  {
    why: "etcd 3.4 shows the keys of a lease to everyone, we only to users that may read them",
    explains: ({ method, body }, etcd, ours) =>
      method === Lease.method.leaseTimeToLive && body["keys"] === true && etcd.code === 0 &&
      /user name is empty|permission denied|invalid auth token/.test((ours.body as Refusal).message ?? ""),
  },
  {
    why: "etcd before its security fixes ignores an expired token here; like 3.5.30, we refuse it",
    explains: ({ method }, etcd, ours) =>
      /^(Status|MemberList|LeaseTimeToLive)$/.test(method.name) && etcd.code === 0 &&
      (ours.body as Refusal).message === "etcdserver: invalid auth token",
  },
  {
    why: "the error message for invalid JSON depends on the parser",
    explains: ({ nonsense }, etcd, ours) => nonsense !== undefined && etcd.code === 3 && ours.code === 3,
  },
];

/** Additional permitted differences for release 3.5. */
const DIFFERENCES_OF_35: readonly Difference[] = [
  {
    why: "the gateway of etcd 3.5, as Debian builds it, leaves out the older name of an error's message",
    explains: (_call, etcd, ours) => {
      const theirs = etcd.body as { readonly error?: string };
      const { error, message } = ours.body as { readonly error?: string; readonly message?: string };
      return theirs.error === undefined && error !== undefined && error === message &&
        isEqual({ ...etcd, body: { ...theirs, error } }, ours);
    },
  },
  {
    why: "that gateway ignores an unknown name in an enum, which etcd 3.4 and we refuse",
    explains: ({ nonsense }, etcd, ours) =>
      /"sort_order":"(?!NONE"|ASCEND"|DESCEND")/.test(nonsense ?? "") && etcd.code !== 3 && ours.code === 3,
  },
  {
    why: "etcd 3.5 keeps the hashes that compacted revisions had, with the compaction before them",
    explains: ({ method }, etcd, ours) => {
      if (method !== Maintenance.method.hashKV || etcd.code !== 0) return false;
      const compactionOf = ({ body }: Answer) =>
        (body as { readonly compact_revision?: string }).compact_revision;
      return ours.code === 11 || Number(compactionOf(etcd)) < Number(compactionOf(ours));
    },
  },
  ...DIFFERENCES,
];

const { flags: FLAGS } = readArguments(defineCommand({
  name: "./flotilla differential",
  usage: ["[FLAGS]"],
  about: "Sends random calls to etcd and to Flotilla, and compares the responses.",
  flags: {
    calls: { value: "N", range: [1, 10_000_000], default: 700, help: "length of the script" },
    seed: { value: "N", range: [0, Number.MAX_SAFE_INTEGER], help: "repeat this script" },
    fresh: { help: "draw a new seed" },
  },
}));
/** Each run generates different calls, so repeated runs cover more cases. */
const CALL_COUNT = FLAGS.calls;
const IS_FIXED = !FLAGS.fresh && FLAGS.seed === null;
/** A single member has already answered the fixed script, so three members get only its beginning. */
const CLUSTER_CALL_COUNT = IS_FIXED ? CALL_COUNT / 5 : CALL_COUNT;
const WATCH_COUNT = IS_FIXED ? 30 : 100;
const FIXED_SEED = 20_260_704;
const FRESH_SEED = crypto.getRandomValues(new Uint32Array(1))[0]!;
const SEED = FLAGS.seed ?? (FLAGS.fresh ? FRESH_SEED : FIXED_SEED);

for (
  const [what, play] of [
    ["a random script", playKeys],
    ["a script of users", playUsers],
    ["watches of large values", playLargeValues],
  ] as const
) {
  etcdTest(`a member answers ${what} as a real etcd does`, async (directory) => {
    // Password hashing is slow by design, and that cost is not tested here.
    const extra = ["--bcrypt-cost", "4"];
    await using etcd = await new RealEtcd("default", `${directory}/etcd`).start(...extra);
    await withCluster(freePorts(1), { extra }, async ({ endpoints: [endpoint] }) => {
      const sides = [new Side(etcd.endpoint), new Side(endpoint!)] as const;
      try {
        for (const side of sides) await eventually("an answer", async () => (await side.introduce(), true));
        await play(SEED, sides);
      } finally {
        for (const side of sides) side.close();
      }
    });
  });
}

newerEtcdTest("a member of release 3.5 answers a random script as etcd 3.5 does", async () => {
  const directory = await Deno.makeTempDir({ prefix: "flotilla-backend-" });
  try {
    await using etcd = await new RealEtcd("default", `${directory}/etcd`, newer("etcd")).start();
    const extra = ["--etcd-release", "3.5"];
    await withCluster(freePorts(1), { extra }, async ({ endpoints: [endpoint] }) => {
      const sides = [new Side(etcd.endpoint), new Side(endpoint!)] as const;
      try {
        for (const side of sides) await eventually("an answer", async () => (await side.introduce(), true));
        await playKeys(SEED, sides, DIFFERENCES_OF_35);
      } finally {
        for (const side of sides) side.close();
      }
    });
  } finally {
    await Deno.remove(directory, { recursive: true });
  }
});

etcdTest(
  "three members answer a random script like three etcd members, whichever one is asked",
  async (directory) => {
    const real = ["infra1", "infra2", "infra3"].map((name) => new RealEtcd(name, `${directory}/${name}`));
    const all = real.map(({ initialCluster }) => initialCluster).join(",");
    try {
      await Promise.all(real.map((etcd) => etcd.start("--initial-cluster", all)));
      await withCluster(freePorts(3), {}, async ({ endpoints }) => {
        const places = endpoints.map((endpoint, at) =>
          [new Side(real[at]!.endpoint), new Side(endpoint)] as const
        );
        try {
          for (const side of places.flat()) {
            await eventually("an answer", async () => (await side.introduce(), true));
          }
          const seed = SEED, prng = new Prng(seed);
          const writer = new ScriptWriter(prng, { isForUsers: false });
          await compare({
            seed,
            prng,
            places,
            writer,
            script: keysAndLeases(script(writer, CLUSTER_CALL_COUNT)),
          });
        } finally {
          for (const side of places.flat()) side.close();
        }
      });
    } finally {
      for (const etcd of real) await etcd.kill();
    }
  },
);

/**
 * Requests whose answers are the same for the whole cluster; the others depend on the member. Transactions
 * that read at a revision are left out: when the revision does not exist, etcd 3.4's own members diverge. The
 * member that was asked stays a revision behind the others.
 */
function* keysAndLeases(calls: Iterable<Call>): Generator<Call> {
  for (const call of calls) {
    const { typeName } = call.method.parent;
    const readsThePast = call.method === KV.method.txn && JSON.stringify(call.body).includes('"revision"');
    if ((typeName === KV.typeName || typeName === Lease.typeName) && !readsThePast) yield call;
  }
}

type Sides = readonly [etcd: Side, ours: Side];

async function playKeys(seed: number, sides: Sides, differences = DIFFERENCES): Promise<void> {
  const prng = new Prng(seed), writer = new ScriptWriter(prng, { isForUsers: false });
  await compare({ seed, prng, places: [sides], writer, script: script(writer), differences });

  const endpoints = [sides[0].endpoint, sides[1].endpoint] as const;
  const [from, to] = [Math.max(1, writer.compactRevision), writer.revision];
  const [theirs, own] = await Promise.all(endpoints.map((endpoint) => historyOf(endpoint, from, to)));
  assert.deepEqual(own, theirs, `seed ${seed}: the watch from ${from}`);
  // Many at once: etcd serves the watches that are behind only ten times a second.
  const watches = Array.from({ length: WATCH_COUNT }, () => randomWatch(prng, { from, to }));
  await Promise.all(watches.map((watch) => compareWatch(endpoints, watch, theirs!)));
}

/** A history that takes several responses, with and without previous values. */
async function playLargeValues(seed: number, sides: Sides): Promise<void> {
  const prng = new Prng(seed), endpoints = [sides[0].endpoint, sides[1].endpoint] as const;
  let to = 1;
  for (let count = 0; count < 30; count++) {
    const key = btoa(prng.pick(["a", "ab", "b", "c"]));
    const [path, request] = count % 6 === 5
      ? ["deleterange", { key, range_end: btoa("d") }]
      : ["put", { key, value: btoa("x".repeat(prng.pick([10, 100_000, 330_000]))) }];
    for (const endpoint of endpoints) {
      const response = await fetch(`http://${endpoint}/v3/kv/${path}`, {
        method: "POST",
        body: JSON.stringify(request),
      });
      to = Number((await response.json()).header.revision);
    }
  }
  const history = await historyOf(endpoints[0], 2, to);
  const all = { key: btoa("a"), range_end: btoa("d"), start_revision: 2 };
  const watches = [
    all,
    { ...all, prev_kv: true },
    { ...all, prev_kv: true, fragment: true, watch_id: "9223372036854775806" },
  ];
  watches.push(...Array.from({ length: 6 }, () => randomWatch(prng, { from: 2, to })));
  await Promise.all(watches.map((watch) => compareWatch(endpoints, watch, history)));
}

async function playUsers(seed: number, sides: Sides): Promise<void> {
  const prng = new Prng(seed), writer = new ScriptWriter(prng, { isForUsers: true });
  await compare({ seed, prng, places: [sides], writer, script: usersScript(prng, writer, CALL_COUNT / 3) });
}

/** @param places the members that may receive a call: one is drawn for each. */
async function compare({ seed, prng, places, writer, script, differences = DIFFERENCES }: {
  readonly seed: number;
  readonly prng: Prng;
  readonly places: readonly Sides[];
  readonly writer: ScriptWriter;
  readonly script: Iterable<Call>;
  readonly differences?: readonly Difference[];
}): Promise<void> {
  let at = 0;
  for (const call of script) {
    const isJson = call.nonsense !== undefined || (call.path !== null && prng.chance(500));
    const way = isJson ? "JSON" : "gRPC";
    const sides = places[places.length === 1 ? 0 : prng.below(places.length)]!;
    const [theirs, own] = await Promise.all([sides[0].ask(call, way), sides[1].ask(call, way)]);
    writer.heard(theirs);
    at += 1;
    if (isEqual(theirs, own) || await hasSettled(call, sides, own)) continue;
    if (differences.some((row) => row.explains(call, theirs, own))) continue;
    const text = call.nonsense ?? JSON.stringify(call.body);
    const who = call.as === undefined ? "" : ` as ${call.as}`;
    assert.deepEqual(own, theirs, `seed ${seed}, call ${at} over ${way}${who}: ${call.method.name} ${text}`);
  }
}

/** Each call is drawn when the one before has been answered. */
function* script(writer: ScriptWriter, count = CALL_COUNT): Generator<Call> {
  for (let i = 0; i < count; i++) yield writer.next();
  yield* writer.closing();
}

/**
 * With no key alive at the revision, etcd's hash covers what a compaction is about to drop, and differs until
 * that is done. And a member may answer from its own store, which is behind for a moment. A repeated request
 * gets the same answer.
 */
async function hasSettled(call: Call, [etcd, ours]: Sides, own: Answer): Promise<boolean> {
  const isOwnCopy = call.body["serializable"] === true || LEASE_READS.has(call.method) ||
    (call.method === KV.method.txn && !/"request_(put|delete_range)"/.test(JSON.stringify(call.body)));
  for (let i = 0; i < 50 && (isOwnCopy || call.method === Maintenance.method.hashKV); i++) {
    await new Promise<void>((turn) => setTimeout(turn, 20));
    const again = isOwnCopy ? await ours.ask(call, "gRPC") : own;
    if (isEqual(await etcd.ask(call, "gRPC"), again)) return true;
  }
  return false;
}

/** Requests that change no key, and whose answer has the revision of the member that was asked. */
const LEASE_READS: ReadonlySet<Call["method"]> = new Set([
  Lease.method.leaseKeepAlive,
  Lease.method.leaseLeases,
  Lease.method.leaseTimeToLive,
]);

function withSorted(list: string, { code, body }: Answer): Answer {
  const { [list]: listed = [], ...rest } = body as Readonly<Record<string, readonly unknown[]>>;
  return { code, body: { ...rest, [list]: listed.map((one) => JSON.stringify(one)).sort() } };
}
