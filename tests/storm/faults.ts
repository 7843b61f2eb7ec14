// Injects one fault into a storm's cluster.

import { setTimeout as sleep } from "node:timers/promises";
import type { MemberId } from "#core/base/ids.ts";
import type { LinkAction } from "#core/cluster/actions/link_changes.ts";
import { KV, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { eventually, withClient } from "#workers/tools/local_members/member_process.ts";
import type { Fault } from "./fault_plan.ts";
import type { StormCluster } from "./storm_cluster.ts";

/** A member whose files may not grow stops at its next write. */
const SMALL_BYTES = 1;

/** What each fault does to the link between its member and one peer. */
export const LINK_FAULTS = {
  deaf: (member, peer) => ({ kind: "cut", from: peer, to: member }),
  mute: (member, peer) => ({ kind: "cut", from: member, to: peer }),
  // A partition without groups separates all members.
  apart: () => ({ kind: "partition", groups: [] }),
  slow: (member, peer) => ({
    kind: "link",
    from: peer,
    to: member,
    settings: { delayMsMin: 80, delayMsMax: 80 },
  }),
} satisfies Record<string, (member: MemberId, peer: MemberId) => LinkAction>;

/** Returns once the fault is over. */
export async function injectFault(cluster: StormCluster, { kind, forMs }: Fault, at: number): Promise<void> {
  const member = cluster.ids[at]!, peers = cluster.ids.filter((id) => id !== member);
  switch (kind) {
    case "kill":
      await cluster.kill(at);
      await sleep(forMs);
      await cluster.restart(at);
      return;
    case "stop":
      await cluster.act([{ kind: "pause", member }]);
      await sleep(forMs);
      return await cluster.act([{ kind: "resume", member }]);
    case "deaf":
    case "mute":
    case "apart":
    case "slow":
      await cluster.act(peers.map((peer) => LINK_FAULTS[kind](member, peer)));
      await sleep(forMs);
      return await cluster.act([{ kind: "heal" }]);
    case "reset":
      return await cluster.resetConnections(at);
    case "wipe":
      return await cluster.replace(at);
    case "transfer":
      return await transferLead(cluster, at);
    case "depose":
      return await depose(cluster, { at, forMs });
    case "full":
      await cluster.limitFiles(at, SMALL_BYTES);
      await sleep(forMs);
      await cluster.kill(at);
      await cluster.restart(at);
  }
}

/** Makes the member the leader; the next one if it leads already. */
async function transferLead(cluster: StormCluster, to: number): Promise<void> {
  const leader = await eventually("a leader", () => findLeader(cluster));
  const at = leader === to ? (to + 1) % cluster.size : to;
  await eventually(`infra${at + 1} leads`, async () => {
    const from = await findLeader(cluster);
    if (from === null || from === at) return from;
    const target = await withClient(
      cluster.endpoint(at),
      (client) => client.call(Maintenance.method.status, {}),
    );
    const targetID = target.header!.memberId;
    await withClient(
      cluster.endpoint(from),
      (client) => client.call(Maintenance.method.moveLeader, { targetID }, 2_000),
    );
    return null;
  });
}

/**
 * A suspended leader misses its timeouts, so it still believes that it leads when it resumes. Its minority agrees,
 * and only the rule that a read needs a majority keeps its answers from being stale.
 */
async function depose(cluster: StormCluster, { at, forMs }: { at: number; forMs: number }): Promise<void> {
  const { ids, size } = cluster, minoritySize = Math.max(1, Math.floor((size - 1) / 2));
  const rotated = ids.map((_, offset) => ids[(at + offset) % size]!);
  const minority = rotated.slice(0, minoritySize), majority = rotated.slice(minoritySize);
  const witness = cluster.endpoint((at + minoritySize) % size);
  const revision = () =>
    withClient(witness, (client) => client.call(KV.method.range, { key: Uint8Array.of(1) }, 500))
      .then(({ header }) => header!.revision);
  await cluster.act(minority.map((member) => ({ kind: "pause", member })));
  await cluster.act([{ kind: "partition", groups: [minority, majority] }]);
  const first = await eventually("a leader of the majority", revision);
  await eventually("a write to the majority", async () => await revision() > first || null);
  await sleep(forMs / 2);
  await cluster.act(minority.map((member) => ({ kind: "resume", member })));
  await sleep(forMs / 2);
  await cluster.act([{ kind: "heal" }]);
}

export async function findLeader(cluster: StormCluster): Promise<number | null> {
  for (let at = 0; at < cluster.size; at++) {
    if (!cluster.runs(at)) continue;
    const status = await withClient(
      cluster.endpoint(at),
      (client) => client.call(Maintenance.method.status, {}, 500),
    ).catch(() => null);
    if (status !== null && status.leader !== 0n && status.leader === status.header!.memberId) return at;
  }
  return null;
}
