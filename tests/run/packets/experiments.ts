// What etcd does in a partition. As a program, this runs one experiment and prints its observations:
// experiments.ts ETCD relays|filters NAME

import assert from "node:assert/strict";
import { setTimeout as delay } from "node:timers/promises";
import { askMember } from "#workers/tools/local_cluster/client/gateway.ts";
import { waitFor } from "#workers/tools/run/real_cluster.ts";
import { behindPacketFilters, behindRelays, FOUNDERS, SPARE, type Testbed } from "./testbeds.ts";

/** etcd counts a connection only after five seconds, and no API reports that. */
const HEALTHY_AFTER_MS = 7_000;

interface Experiment {
  /** Member 1 leads. */
  readonly run: (bed: Testbed) => Promise<unknown>;
  readonly expected: unknown;
  /** Where the relays are known to differ. */
  readonly behindRelays?: unknown;
}

export const EXPERIMENTS: Readonly<Record<string, Experiment>> = {
  "an isolated leader is replaced, and writes again after the partition": {
    expected: { minority: false, majority: true, healed: true },
    run: async (bed) => {
      bed.change("cut", linksOf(1));
      const minority = await writes(bed, 1), majority = await waitFor(() => writes(bed, 2));
      bed.change("mend", linksOf(1));
      return { minority, majority, healed: await waitFor(() => writes(bed, 1)) };
    },
  },
  "a write that was forwarded into a partition arrives when it heals": {
    expected: { acknowledged: false, applied: true },
    run: async (bed) => {
      bed.change("cut", linksOf(3));
      const { error } = await call(bed, 3, "kv/put", { key: btoa("late") });
      bed.change("mend", linksOf(3));
      const applied = await waitFor(async () =>
        "kvs" in await call(bed, 1, "kv/range", { key: btoa("late") })
      );
      return { acknowledged: error === undefined, applied };
    },
  },
  "after a minute of silence, member add is accepted and writes stop": {
    expected: { add: "accepted", writes: false },
    run: (bed) => addAfter(bed, () => delay(60_000)),
  },
  "after three minutes of silence, member add is refused": {
    expected: { add: "etcdserver: unhealthy cluster", writes: true },
    run: (bed) => addAfter(bed, () => delay(180_000)),
  },
  "a member that is killed behind a partition still counts as connected": {
    expected: { add: "accepted", writes: false },
    run: (bed) => addAfter(bed, () => bed.wipe(3).then(() => delay(3_000))),
  },
  "an isolated member starts with a wiped disk, and exits when the partition heals": {
    expected: { starts: true, exits: true },
    run: async (bed) => {
      await bed.wipe(3);
      bed.change("cut", linksOf(3));
      bed.start(3);
      await delay(10_000);
      const starts = bed.isRunning(3);
      bed.change("mend", linksOf(3));
      return { starts, exits: await waitFor(() => !bed.isRunning(3)) };
    },
  },
  "a new member joins although it cannot reach one peer": {
    expected: { joins: true },
    run: async (bed) => {
      await call(bed, 1, "cluster/member/add", { peerURLs: [bed.peerUrl(SPARE)] });
      bed.change("cut", [[3, SPARE], [SPARE, 3]]);
      bed.start(SPARE);
      return { joins: await waitFor(() => writes(bed, SPARE)) };
    },
  },
  "a one-way filter stalls both directions, unlike a one-way cut": {
    expected: { losesLeader: true },
    behindRelays: { losesLeader: false },
    run: async (bed) => {
      bed.change("cut", [[3, 1]]);
      return { losesLeader: await waitFor(async () => !(await call(bed, 3, "maintenance/status")).leader) };
    },
  },
};

async function addAfter(bed: Testbed, whileIsolated: () => Promise<void>) {
  bed.change("cut", linksOf(3));
  await whileIsolated();
  const { error } = await call(bed, 1, "cluster/member/add", { peerURLs: [bed.peerUrl(SPARE)] });
  return { add: error ?? "accepted", writes: await writes(bed, 1) };
}

function linksOf(member: number): readonly (readonly [number, number])[] {
  return FOUNDERS.filter((peer) => peer !== member).flatMap((peer) =>
    [[member, peer], [peer, member]] as const
  );
}

async function writes(bed: Testbed, member: number): Promise<boolean> {
  return (await call(bed, member, "kv/put", { key: btoa("x") })).error === undefined;
}

function call(bed: Testbed, member: number, path: string, body = {}) {
  return askMember(bed.clientUrl(member), `/v3/${path}`, body, { timeoutMs: 5_000 });
}

if (import.meta.main) {
  const [etcd, kind, name] = Deno.args;
  const bed = await (kind === "relays" ? behindRelays : behindPacketFilters)(etcd!);
  for (const member of FOUNDERS) {
    assert(await waitFor(() => writes(bed, member)), "the cluster did not start");
  }
  const targetID = (await call(bed, 1, "maintenance/status")).header!.member_id;
  for (const member of FOUNDERS) await call(bed, member, "maintenance/transfer-leadership", { targetID });
  await delay(HEALTHY_AFTER_MS);
  console.log(JSON.stringify(await EXPERIMENTS[name!]!.run(bed)));
  // The members end with the private network.
  Deno.exit();
}
