// Runs one fault injection test (a "storm"): starts member processes and clients, injects faults, lets the
// cluster recover, and checks all that the clients recorded.

import { setTimeout as sleep } from "node:timers/promises";
import { utf8 } from "#core/base/bytes.ts";
import { Prng } from "#core/base/prng.ts";
import { DEFAULT_RELEASE } from "#core/member/release.ts";
import { KV, Lease, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { eventually, withClient } from "#workers/tools/local_members/member_process.ts";
import { checkRecord, countsOf, type Violation } from "./check.ts";
import { runClients, sampleStatus } from "./clients.ts";
import type { Fault, FaultKind } from "./fault_plan.ts";
import { findLeader, injectFault } from "./faults.ts";
import { ALL_KEYS, KEYS, type StormRecord } from "./record.ts";
import { Session } from "./session.ts";
import { type Programs, StormCluster } from "./storm_cluster.ts";
import { runWatchers } from "./watchers.ts";

/** A longer storm spreads the load of this many seconds over its time. */
const FULL_LOAD_SECONDS_MAX = 180;
/** Keys that no client uses. With them, a compaction takes several steps. */
const BALLAST = { txnCount: 40, keysPerTxn: 100, valueBytes: 100 };

type Counts = ReturnType<typeof countsOf> & StormCluster["counts"];

export interface StormOptions extends Partial<Programs> {
  readonly members: number;
  readonly seconds: number;
  /** The load goes on after the faults until it has reached these counts, however slow the machine is. */
  readonly atLeast?: Partial<Counts>;
  readonly onProgress?: (text: string) => void;
}

export interface StormReport {
  readonly seed: number;
  readonly record: StormRecord;
  readonly counts: Counts;
  readonly faults: ReadonlyMap<FaultKind, number>;
  readonly longestOutageMs: number;
  /** What real etcd members have logged as a warning or worse: the kinds of line, each with its count. */
  readonly warnings: ReadonlyMap<string, number>;
  readonly violations: readonly Violation[];
  /** "linearizable", or what is wrong. */
  readonly verdict: string;
  readonly isSound: boolean;
}

export async function runStorm(
  seed: number,
  faults: readonly Fault[],
  options: StormOptions,
): Promise<StormReport> {
  const { members, seconds, defect = null, release = DEFAULT_RELEASE, etcd = null, atLeast = {} } = options;
  const cluster = await StormCluster.start(members, { defect, release, etcd });
  await using cleanUp = new AsyncDisposableStack();
  cleanUp.defer(() => cluster.close());
  const record: StormRecord = {
    base: await addBallast(cluster),
    dropsCompactedDeletions: cluster.emulated === "3.4" || etcd !== null,
    operations: [],
    watches: [],
    leases: [],
    sizes: [],
    hashes: [],
  };
  const session = new Session(record, {
    endpoints: Array.from({ length: members }, (_, at) => cluster.endpoint(at)),
    etcdCount: etcd?.count ?? 0,
    stretch: Math.max(1, seconds / FULL_LOAD_SECONDS_MAX),
  });
  const prng = new Prng(seed),
    watching = runWatchers(session, prng.fork()),
    working = runClients(session, prng);
  cleanUp.defer(async () => {
    session.isOn = session.isWatching = false;
    await Promise.all([working, watching]).finally(() => session.close());
  });
  const counts = (): Counts => ({ ...countsOf(record), ...cluster.counts });

  const faultCounts = await injectFaults(cluster, faults, options);
  const failure = await (async () => {
    for (const [name, count] of Object.entries(atLeast) as [keyof Counts, number][]) {
      await eventually(`${count} ${name}`, async () => counts()[name] >= count || sleep(200, null));
    }
    session.isOn = false;
    await working;
    // Members with a defect may never agree again.
    await (defect === null ? settle(session) : watchToEnd(session));
  })().then(() => null, (error: Error) => error.message);
  await cleanUp.disposeAsync();

  const violations = checkRecord(record), problem = failure ?? violations[0]?.text.slice(0, 600);
  return {
    seed,
    record,
    violations,
    counts: counts(),
    faults: faultCounts,
    longestOutageMs: session.longestOutageMs,
    warnings: warningsIn(cluster.etcdLines),
    verdict: problem ?? "linearizable",
    isSound: problem === undefined,
  };
}

/** Returns a revision that all members have, and after which no ballast arrives. */
async function addBallast(cluster: StormCluster): Promise<number> {
  const { txnCount, keysPerTxn, valueBytes } = BALLAST, value = new Uint8Array(valueBytes);
  for (let txn = 0; txn < txnCount; txn++) {
    const success = Array.from({ length: keysPerTxn }, (_, at) => ({
      request: { case: "requestPut", value: { key: utf8(`ballast/${txn}/${at}`), value } } as const,
    }));
    // A repeated transaction changes nothing, so an attempt that timed out cannot add a revision later.
    const compare = [{
      key: success[0]!.request.value.key,
      targetUnion: { case: "version", value: 0n } as const,
    }];
    await eventually(
      "the first writes",
      () => withClient(cluster.endpoint(0), (client) => client.call(KV.method.txn, { compare, success })),
    );
  }
  let revision = 0;
  for (let at = 0; at < cluster.size; at++) {
    const { header } = await eventually(
      "the first reads",
      () => withClient(cluster.endpoint(at), (client) => client.call(KV.method.range, { key: utf8("k") })),
    );
    revision = Number(header!.revision);
  }
  return revision;
}

/** Returns when the storm's time is over. */
async function injectFaults(
  cluster: StormCluster,
  faults: readonly Fault[],
  { seconds, defect, onProgress }: StormOptions,
): Promise<Map<FaultKind, number>> {
  const counts = new Map<FaultKind, number>(), startedMs = performance.now();
  const until = (ms: number) => sleep(Math.max(0, startedMs + ms - performance.now()));
  for (const fault of faults) {
    await until(fault.atMs);
    // A fault that restarts its member would hide a crash. Members with a defect may crash.
    if (!defect) cluster.expectAllRunning();
    const at = fault.member ?? await eventually("a leader", () => findLeader(cluster));
    onProgress?.(`${((performance.now() - startedMs) / 1000).toFixed(1)} s  ${fault.kind} infra${at + 1}`);
    await injectFault(cluster, fault, at);
    counts.set(fault.kind, (counts.get(fault.kind) ?? 0) + 1);
  }
  await until(seconds * 1_000);
  return counts;
}

/** Without faults and load, every member must serve, every lease must end, and all members must agree. */
async function settle(session: Session): Promise<void> {
  const { members } = session;
  await eventually("the end of all leases", async () => {
    const { leases } = await session.client(0).call(Lease.method.leaseLeases, {});
    return leases.length === 0 || null;
  });
  for (const member of members) {
    await eventually(`a write at infra${member + 1}`, () => session.send(member, session.put(KEYS[0]!)));
    await eventually(
      `a read at infra${member + 1}`,
      () => session.send(member, { kind: "range", span: ALL_KEYS }),
    );
  }
  await watchToEnd(session);
  await eventually("equal keys on all members", async () => {
    const rows = await Promise.all(members.map(async (member) => {
      const { hash, header } = await session.client(member).call(Maintenance.method.hashKV, {});
      return `${hash} ${header!.revision} ${await sampleStatus(session, member)}`;
    }));
    return new Set(rows).size === 1 || null;
  });
}

async function watchToEnd(session: Session): Promise<void> {
  await eventually(
    "a watch that delivers the last revision",
    async () => session.watched >= session.newest || null,
  );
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
