// Runs one fault injection test (a "storm"): starts member processes and clients, injects faults, lets the
// cluster recover, and checks the clients' history.

import type { MemberId } from "#core/base/ids.ts";
import type { LinkAction } from "#core/cluster/link_changes.ts";
import { checkHistory } from "#core/cluster/verification/kv_model.ts";
import type { ClientOperation } from "#core/cluster/verification/history.ts";
import { Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { eventually, withClient } from "#workers/tools/local_members/member_process.ts";
import { StormClients } from "./clients.ts";
import type { Fault, FaultKind } from "./fault_plan.ts";
import { type RealEtcd, StormCluster } from "./storm_cluster.ts";

const CLIENTS = 5;
/** The limit on steps of the search for a linear order; beyond it the result is unknown. */
const STEPS_MAX = 20_000_000;
/** A member whose files may not grow stops at its next write. */
const SMALL_BYTES = 1;

export interface StormReport {
  readonly seed: number;
  readonly operations: readonly ClientOperation[];
  readonly counts: Readonly<Record<"ok" | "failed" | "unknown", number>>;
  readonly faults: ReadonlyMap<FaultKind, number>;
  readonly longestOutageMs: number;
  /** What real etcd members have logged as a warning or worse: the kinds of line, each with its count. */
  readonly warnings: ReadonlyMap<string, number>;
  /** "linearizable", or what is wrong. */
  readonly verdict: string;
  readonly isSound: boolean;
}

export async function runStorm(
  seed: number,
  faults: readonly Fault[],
  { members, seconds, without = null, etcd = null, onProgress = () => {} }: {
    readonly members: number;
    readonly seconds: number;
    /** A rule of Raft that the members lack. */
    readonly without?: string | null;
    /** Some members are a real etcd. */
    readonly etcd?: RealEtcd | null;
    readonly onProgress?: (text: string) => void;
  },
): Promise<StormReport> {
  const cluster = await StormCluster.start(members, { without, etcd });
  const faultCounts = new Map<FaultKind, number>();
  try {
    const clients = new StormClients(Array.from({ length: members }, (_, at) => cluster.endpoint(at)));
    const startedMs = performance.now();
    clients.start(CLIENTS, seed);
    for (const fault of faults) {
      await until(startedMs + fault.atMs);
      const at = fault.member ?? await findLeader(cluster) ?? 0;
      onProgress(`${((performance.now() - startedMs) / 1000).toFixed(1)} s  ${fault.kind} infra${at + 1}`);
      await injectFault(cluster, fault, at);
      faultCounts.set(fault.kind, (faultCounts.get(fault.kind) ?? 0) + 1);
    }
    await until(startedMs + seconds * 1_000);
    // Members that lack a rule may never agree again: the answers that clients received are enough to detect
    // it.
    const convergence = without === null ? waitForEqualHashes(cluster) : Promise.resolve();
    const divergence = await convergence.then(() => null, (error: Error) => error.message);
    await clients.stop();
    await clients.readAll();
    const report = {
      ...verifyClientHistory(seed, clients, faultCounts),
      warnings: warningsIn(cluster.etcdLines),
    };
    return divergence === null || !report.isSound
      ? report
      : { ...report, verdict: divergence, isSound: false };
  } finally {
    await cluster.close();
  }
}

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
async function injectFault(cluster: StormCluster, { kind, forMs }: Fault, at: number): Promise<void> {
  const member = cluster.ids[at]!, peers = cluster.ids.filter((id) => id !== member);
  switch (kind) {
    case "kill":
      await cluster.kill(at);
      await wait(forMs);
      await cluster.restart(at);
      return;
    case "stop":
      await cluster.act([{ kind: "pause", member }]);
      await wait(forMs);
      return await cluster.act([{ kind: "resume", member }]);
    case "deaf":
    case "mute":
    case "apart":
    case "slow":
      await cluster.act(peers.map((peer) => LINK_FAULTS[kind](member, peer)));
      await wait(forMs);
      return await cluster.act([{ kind: "heal" }]);
    case "reset":
      return await cluster.resetConnections(at);
    case "wipe":
      return await cluster.replace(at);
    case "transfer":
      return await transferLead(cluster, at);
    case "full":
      await cluster.limitFiles(at, SMALL_BYTES);
      await wait(forMs);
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

/** Groups lines that differ only in names, numbers and times. */
function warningsIn(lines: readonly string[]): Map<string, number> {
  const kinds = new Map<string, number>();
  for (const line of lines) {
    const text = /^\{"level":"(?:warn|error|fatal|panic)".*?"msg":"([^"]*)/.exec(line)?.[1];
    if (text === undefined) continue;
    const kind = text.replace(/"(?:\\.|[^"\\])*"|<.*>/g, "…").replace(/\b[0-9a-f]*\d[\w.:]*/g, "N").slice(
      0,
      140,
    );
    kinds.set(kind, (kinds.get(kind) ?? 0) + 1);
  }
  return kinds;
}

function verifyClientHistory(
  seed: number,
  clients: StormClients,
  faults: ReadonlyMap<FaultKind, number>,
): Omit<StormReport, "warnings"> {
  const { operations } = clients.history;
  const verdict = checkHistory(operations, STEPS_MAX);
  const count = (outcome: ClientOperation["outcome"]) =>
    operations.filter((one) => one.outcome === outcome).length;
  return {
    seed,
    operations,
    counts: { ok: count("ok"), failed: count("failed"), unknown: count("unknown") + count("waiting") },
    faults,
    longestOutageMs: clients.longestOutageMs,
    verdict: verdict.kind === "linearizable"
      ? "linearizable"
      : verdict.kind === "violation"
      ? `the answer to request ${verdict.operation.requestId} fits no order of those before it`
      : `nobody knows: ${verdict.why}`,
    isSound: verdict.kind === "linearizable",
  };
}

async function findLeader(cluster: StormCluster): Promise<number | null> {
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

async function waitForEqualHashes(cluster: StormCluster): Promise<void> {
  await eventually("equal keys on all members", async () => {
    const rows = await Promise.all(Array.from({ length: cluster.size }, async (_, at) => {
      const { hash, header } = await withClient(
        cluster.endpoint(at),
        (client) => client.call(Maintenance.method.hashKV, {}, 2_000),
      );
      return `${hash} ${header!.revision}`;
    }));
    return new Set(rows).size === 1 || null;
  });
}

function wait(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

function until(ms: number): Promise<void> {
  return wait(Math.max(0, ms - performance.now()));
}
