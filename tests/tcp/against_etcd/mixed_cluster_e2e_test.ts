// A Flotilla member among real etcd members. A member that was away for longer than the log reaches back
// needs a snapshot, from Flotilla or from etcd, and the two write theirs in different ways. With a state of
// any size:
//
//   deno test -A tests/tcp/against_etcd/mixed_cluster_e2e_test.ts -- --megabytes 300

import assert from "node:assert/strict";
import { utf8 } from "#core/base/bytes.ts";
import { KV } from "#core/member/wire/gen/rpc_pb.ts";
import { etcdctl } from "../../support/etcdctl.ts";
import {
  eventually,
  freePorts,
  MemberProcess,
  withClient,
} from "#workers/tools/local_members/member_process.ts";
import { baseMemberFlags, toolTest, withBench } from "../../support/tools.ts";

const SIZE_AT = Deno.args.indexOf("--megabytes");
const MEGABYTES = SIZE_AT < 0 ? 0 : Number(Deno.args[SIZE_AT + 1]);
/** A leader of either kind keeps 5,000 entries before its last snapshot for members that are behind. */
const [WRITE_COUNT, SNAPSHOT_COUNT] = MEGABYTES === 0 ? [5_400, 100] : [8_000, 2_500];
const VALUE_BYTES = 10 + Math.ceil(MEGABYTES * 1e6 / WRITE_COUNT);
const BATCH_COUNT = MEGABYTES === 0 ? 200 : 8;

toolTest(
  ["etcd", "etcdctl"],
  "an etcd that is far behind catches up from our snapshot, and we from etcd's",
  async () => {
    await withBench(async (bench) => {
      const portPairs = freePorts(3);
      const cluster = portPairs.map(([, peer], i) => `m${i}=http://127.0.0.1:${peer}`).join(",");
      const start = (i: number) => {
        const flags = baseMemberFlags(
          bench,
          `m${i}`,
          portPairs[i]!,
          "--initial-cluster",
          cluster,
          "--snapshot-count",
          String(SNAPSHOT_COUNT),
          "--quota-backend-bytes",
          String(8 * 1024 ** 3),
        );
        return i === 0 ? bench.member(flags) : bench.run("etcd", flags);
      };
      const members: MemberProcess[] = [0, 1, 2].map(start);
      const endpoint = (i: number) => `127.0.0.1:${portPairs[i]![0]}`;
      await Promise.all(members.map((member) => member.printed(/ready to serve client requests/)));
      // etcd counts a peer as inactive while it refuses one of the two streams, and then takes no change of
      // members.
      const bothStreams = /(?:established [^\n]*MsgApp v2 reader[^]*){2}/;
      await Promise.all(members.slice(1).map((etcd) => etcd.printed(bothStreams)));

      await makeLeader(endpoint(0));
      await members[2]!.kill();
      await writeMany(endpoint(0), "ours");
      members[2] = start(2);
      await members[2]!.printed(/saved database snapshot/);
      await waitForCatchUp(endpoint(2), "ours");

      await makeLeader(endpoint(1));
      await members[0]!.kill();
      await writeMany(endpoint(1), "etcd's");
      members[0] = start(0);
      await waitForCatchUp(endpoint(0), "etcd's");

      const hashes = await eventually("equal hashes", async () => {
        const all = [0, 1, 2].map(endpoint).join(",");
        const rows = JSON.parse(await etcdctl(all, "endpoint", "hashkv", "-w", "json")) as {
          HashKV: { hash: number };
        }[];
        const distinct = new Set(rows.map(({ HashKV }) => HashKV.hash));
        return distinct.size === 1 ? distinct : null;
      });
      assert.equal(hashes.size, 1);
      assert.equal((await etcdctl(endpoint(0), "member", "list")).match(/started, m\d, /g)?.length, 3);
    });
  },
);

/** Transfers the leadership to the member at this endpoint. */
async function makeLeader(endpoint: string): Promise<void> {
  await eventually(`${endpoint} leads`, async () => {
    const list = await etcdctl(endpoint, "endpoint", "status", "--cluster", "-w", "json");
    const statuses = JSON.parse(list.replace(/:(\d{16,})/g, ':"$1"')) as {
      Endpoint: string;
      Status: { leader: string; header: { member_id: string } };
    }[];
    const own = statuses.find((one) => one.Endpoint.endsWith(endpoint))!.Status;
    if (own.leader === own.header.member_id) return true;
    const leader = statuses.find(({ Status }) => Status.header.member_id === Status.leader)!;
    const target = BigInt(own.header.member_id).toString(16);
    await etcdctl(leader.Endpoint, "move-leader", target);
    return null;
  });
}

async function writeMany(endpoint: string, value: string): Promise<void> {
  const filling = new Uint8Array(VALUE_BYTES).fill(0x61);
  await withClient(endpoint, async (client) => {
    for (let at = 0; at < WRITE_COUNT; at += BATCH_COUNT) {
      const keys = Array.from({ length: BATCH_COUNT }, (_, i) => utf8(`key/${at + i}`));
      await Promise.all(keys.map((key) => client.call(KV.method.put, { key, value: filling })));
    }
    await client.call(KV.method.put, { key: utf8("last"), value: utf8(value) });
  });
}

async function waitForCatchUp(endpoint: string, value: string): Promise<void> {
  await eventually(`${endpoint} has caught up`, async () => {
    const text = await etcdctl(endpoint, "get", "last", "--consistency=s");
    return text === `last\n${value}\n` || null;
  });
}

// The first entries name members that are gone. Until the entry that added its leader, a member must answer
// it all the same.
toolTest(
  ["etcd", "etcdctl"],
  "a member joins a cluster whose leader was added late in a long log",
  async () => {
    await withBench(async (bench) => {
      const portPairs = freePorts(3) as [[number, number], [number, number], [number, number]];
      const flags = (i: number, ...others: number[]) => {
        const cluster = [...others, i].map((at) => `m${at}=http://127.0.0.1:${portPairs[at]![1]}`).join(",");
        const state = others.length > 0 ? "existing" : "new";
        return baseMemberFlags(
          bench,
          `m${i}`,
          portPairs[i]!,
          "--initial-cluster",
          cluster,
          "--initial-cluster-state",
          state,
        )
          .concat("--strict-reconfig-check=false");
      };
      const [first, second] = portPairs.map(([client]) => `127.0.0.1:${client}`) as [string, string];
      const add = (through: string, i: number) =>
        etcdctl(through, "member", "add", `m${i}`, `--peer-urls=http://127.0.0.1:${portPairs[i]![1]}`);
      const idOf = async (name: string) =>
        new RegExp(`(\\w+), started, ${name},`).exec(await etcdctl(second, "member", "list"))![1]!;
      await bench.run("etcd", flags(0)).printed(/ready to serve client requests/);
      // More than one message of entries.
      for (let i = 0; i < 30; i++) await etcdctl(first, "put", `k${i}`, "x".repeat(100_000));
      await add(first, 1);
      await bench.run("etcd", flags(1, 0)).printed(/ready to serve client requests/);
      await etcdctl(first, "move-leader", await idOf("m1"));
      await etcdctl(second, "member", "remove", await idOf("m0"));

      await add(second, 2);
      await bench.member(flags(2, 1)).printed(/ready to serve client requests/);
    });
  },
);
