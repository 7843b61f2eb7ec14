// Measures client latency in a cluster with much data during a snapshot transfer, a restart and a leadership
// transfer.

import { utf8 } from "#core/base/bytes.ts";
import { Cluster, KV, Lease, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { GrpcClient } from "#workers/tools/local_members/grpc_client.ts";
import {
  eventually,
  freePorts,
  type MemberProcess,
  type MemberSpec,
} from "#workers/tools/local_members/member_process.ts";
import { HeavyClient } from "./heavy_client.ts";
import { type Start, startEtcd, type StepFigures } from "./steps_member.ts";

/** More than a leader keeps for followers that are behind, so that the last member needs a snapshot. */
const ENTRY_COUNT = 6_000;
const MOVE_COUNT = 3;

export async function measureCluster(start: Start, figures: StepFigures, keyCount: number): Promise<void> {
  const dataDir = Deno.makeTempDirSync({ prefix: "flotilla-steps-" });
  const ports = freePorts(3);
  const initialCluster = ports.map(([, peer], i) => `infra${i + 1}=http://127.0.0.1:${peer}`).join(",");
  const specs = ports.map(([clientPort, peerPort], i): MemberSpec => ({
    name: `infra${i + 1}`,
    clientPort,
    peerPort,
    dataDir: `${dataDir}/infra${i + 1}`,
    initialCluster,
    token: "steps",
    state: "new",
    extra: ["--quota-backend-bytes", "4000000000", "--unsafe-no-fsync", "--snapshot-count", "1000"],
  }));
  const endpoints = ports.map(([clientPort]) => `127.0.0.1:${clientPort}`);
  const members: MemberProcess[] = specs.slice(0, 2).map(start);
  try {
    await Promise.all(members.map((member) => member.ready()));
    await fill(endpoints[0]!, keyCount);
    const leader = async () => (await statusOf(endpoints[0]!)).leads ? 0 : 1;
    const first = await leader();

    const place = { endpoint: endpoints[first]!, members: [members[first]!, members[1 - first]!] };
    await figures.measure("a new member gets all keys and leases", place, async () => {
      members.push(start(specs[2]!));
      await caughtUp(endpoints[first]!, endpoints[2]!);
    });
    await figures.measure(
      "a follower restarts",
      { endpoint: endpoints[first]!, members: [members[first]!] },
      async () => {
        await members[2]!.kill();
        members[2] = start(specs[2]!);
        await caughtUp(endpoints[first]!, endpoints[2]!);
      },
    );
    await figures.measure("the leader moves three times", {
      endpoint: endpoints[2]!,
      members: members.toReversed(),
    }, async () => {
      for (let i = 0; i < MOVE_COUNT; i++) {
        const from = await leader();
        const target = (await statusOf(endpoints[1 - from]!)).id;
        await withClient(
          endpoints[from]!,
          (client) => client.call(Maintenance.method.moveLeader, { targetID: target }),
        );
      }
    });
    if (!Deno.args.includes("--with-etcd")) return;
    await members[2]!.kill();
    const sender = await leader(),
      spec = { ...specs[2]!, dataDir: `${dataDir}/etcd`, state: "existing" } as const;
    await withClient(endpoints[sender]!, async (client) => {
      const { members } = await client.call(Cluster.method.memberList, {});
      const { ID, peerURLs } = members.find(({ name }) => name === spec.name)!;
      await eventually("the removal", () => client.call(Cluster.method.memberRemove, { ID }));
      await eventually("the addition", () => client.call(Cluster.method.memberAdd, { peerURLs }));
    });
    const sending = { endpoint: endpoints[sender]!, members: [members[sender]!] };
    await figures.measure("a new etcd member gets all keys and leases", sending, async () => {
      members[2] = startEtcd(spec);
      await caughtUp(endpoints[sender]!, endpoints[2]!);
    });
  } finally {
    await Promise.all(members.map((member) => member.kill()));
    Deno.removeSync(dataDir, { recursive: true });
  }
}

async function fill(endpoint: string, keyCount: number): Promise<void> {
  const client = new HeavyClient(endpoint);
  const opCount = Math.ceil(keyCount / ENTRY_COUNT);
  await client.each(KV.method.txn, ENTRY_COUNT, (txn) => ({
    success: Array.from({ length: opCount }, (_, i) => {
      const value = { key: utf8(`many/${txn * opCount + i}`), value: new Uint8Array(100).fill(0x78) };
      return { request: { case: "requestPut" as const, value } };
    }),
  }));
  await client.each(Lease.method.leaseGrant, keyCount, (i) => ({ ID: BigInt(i + 1), TTL: 60_000n }));
}

async function withClient<T>(endpoint: string, body: (client: GrpcClient) => Promise<T>): Promise<T> {
  const client = new GrpcClient(endpoint);
  try {
    return await body(client);
  } finally {
    client.close();
  }
}

function statusOf(endpoint: string) {
  return withClient(endpoint, async (client) => {
    const { header, leader, raftAppliedIndex } = await client.call(Maintenance.method.status, {});
    return { id: header!.memberId, leads: leader === header!.memberId, applied: raftAppliedIndex };
  });
}

async function caughtUp(leader: string, follower: string): Promise<void> {
  const { applied } = await statusOf(leader);
  await eventually("the member catches up", async () => {
    return (await statusOf(follower)).applied >= applied ? true : null;
  }, { isTimed: true });
}
