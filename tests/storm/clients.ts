// The clients of a storm that read, write, compact, hold leases and compare members. Each runs until the session
// ends. watchers.ts has those that watch.

import { setTimeout as sleep } from "node:timers/promises";
import type { Prng } from "#core/base/prng.ts";
import { Lease as LeaseService, Maintenance } from "#core/member/wire/gen/rpc_pb.ts";
import { ANSWER_MS_MAX, messageOf } from "./kv_calls.ts";
import { ALL_KEYS, KEYS, type Kv, type Lease, type Request, spanOf } from "./record.ts";
import type { Session } from "./session.ts";

const PAUSE_MS = 8;
const BACKGROUND_READ_MS = 40;
const SAMPLE_MS = 60;
const TTL_SECONDS = 2;

export async function runClients(session: Session, prng: Prng): Promise<void> {
  const several = (count: number, run: (session: Session, prng: Prng) => Promise<void>) =>
    Array.from({ length: count }, () => run(session, prng.fork()));
  await Promise.all([
    ...several(3, runWriter),
    ...several(3, runReader),
    ...several(2, runLeaseHolder),
    runCompactor(session, prng.fork()),
    ...session.members.flatMap((
      member,
    ) => [runBackgroundReader(session, member), runSampler(session, member)]),
  ]);
}

async function runWriter(session: Session, prng: Prng): Promise<void> {
  const mods = new Map<string, number>();
  while (session.isOn) {
    const request = randomWrite(session, { prng, mods });
    const answer = session.phase === "lull" ? null : await session.send(session.pick(prng), request);
    for (const kv of answer?.results.flat().filter((one): one is Kv => one instanceof Object) ?? []) {
      mods.set(kv.key, kv.mod);
    }
    if (answer === null || session.phase !== "burst") await sleep(PAUSE_MS * session.options.stretch);
  }
}

/** @param mods the mod revision of each key, as the client last read it. */
function randomWrite(session: Session, { prng, mods }: { prng: Prng; mods: Map<string, number> }): Request {
  const [a, b, c] = KEYS.slice(prng.below(KEYS.length - 2)) as [string, string, string];
  const readAll = { kind: "range", span: ALL_KEYS } as const;
  switch (prng.below(6)) {
    case 0:
      return { kind: "delete", span: { key: a, end: prng.pick(["", c]) } };
    case 1: {
      const success = [session.put(a), { kind: "delete", span: spanOf(b) } as const, session.put(c), readAll];
      return { kind: "txn", success, failure: [] };
    }
    case 2:
    case 3: {
      const compare = { key: a, mod: mods.get(a) ?? 0 };
      return { kind: "txn", compare, success: [session.put(a), session.put(b)], failure: [readAll] };
    }
    default:
      return session.put(prng.pick(KEYS));
  }
}

async function runReader(session: Session, prng: Prng): Promise<void> {
  while (session.isOn) {
    const readAll = { kind: "range", span: ALL_KEYS } as const;
    const request = prng.pick<Request>([
      readAll,
      { kind: "range", span: spanOf(prng.pick(KEYS)) },
      { kind: "txn", success: [readAll], failure: [] },
      { ...readAll, revision: Math.max(session.record.base, session.newest - prng.below(400)) },
      { ...readAll, isSerializable: true },
    ]);
    const answer = await session.send(session.pick(prng), request);
    if (answer === null || session.phase !== "burst") await sleep(PAUSE_MS * session.options.stretch);
  }
}

/**
 * Reads at intervals, whether or not the earlier reads were answered. So reads are waiting at a suspended
 * leader when it resumes. During a burst it spares the followers: requests of their own would end the pacing.
 */
async function runBackgroundReader(session: Session, member: number): Promise<void> {
  const open = new Set<Promise<unknown>>();
  for (; session.isOn; await sleep(BACKGROUND_READ_MS)) {
    const isDue = session.leaders.has(member) || (session.phase !== "burst" && session.options.stretch < 2);
    if (!isDue) continue;
    const read = session.send(member, { kind: "range", span: spanOf(KEYS[0]!) }).finally(() =>
      open.delete(read)
    );
    open.add(read);
  }
  await Promise.all(open);
}

/** Spares what no watch has delivered yet, so the watched history has no gaps. */
async function runCompactor(session: Session, prng: Prng): Promise<void> {
  for (; session.isOn; await sleep(prng.between(300, 1_500))) {
    const revision = session.watched - prng.below(200);
    if (revision > 0) await session.send(session.pick(prng), { kind: "compact", revision });
  }
}

/** Holds one lease after another, renews it a few times, and then revokes it or lets it expire. */
async function runLeaseHolder(session: Session, prng: Prng): Promise<void> {
  const client = () => session.client(session.pick(prng));
  for (; session.isOn; await sleep(100 * session.options.stretch)) {
    const id = prng.between(1, 2 ** 30), ID = BigInt(id), grantSentMs = performance.now();
    const granted = await client().call(
      LeaseService.method.leaseGrant,
      { ID, TTL: BigInt(TTL_SECONDS) },
      ANSWER_MS_MAX,
    )
      .catch(messageOf);
    if (typeof granted === "string") continue;
    const lease: Lease = { id, ttlMs: 1000 * Number(granted.TTL), grantSentMs, renewals: [] };
    session.record.leases.push(lease);
    for (const key of [`l${id}a`, `l${id}b`]) {
      await session.send(session.pick(prng), { ...session.put(key), lease: id } as Request);
    }
    for (let left = prng.below(4); left > 0 && session.isOn; left--) {
      await sleep(prng.between(200, 1_200));
      const sentMs = performance.now();
      const renewed = await client().call(LeaseService.method.leaseKeepAlive, { ID }, ANSWER_MS_MAX).catch(
        messageOf,
      );
      if (typeof renewed === "string") continue;
      const term = Number(renewed.header!.raftTerm);
      lease.renewals.push({ sentMs, endedMs: performance.now(), term, isAlive: renewed.TTL > 0n });
    }
    if (!prng.chance(250)) continue;
    lease.revoke = { sentMs: performance.now() };
    await client().call(LeaseService.method.leaseRevoke, { ID }, ANSWER_MS_MAX).catch(messageOf);
  }
}

/** Asks a member for its status, and now and then for its hash at a revision that the others also pick. */
async function runSampler(session: Session, member: number): Promise<void> {
  for (let hashed = 0; session.isOn; await sleep(SAMPLE_MS)) {
    await sampleStatus(session, member);
    const revision = session.watched - session.watched % 200;
    if (revision === hashed || member < session.options.etcdCount) continue;
    const answer = await session.client(member)
      .call(Maintenance.method.hashKV, { revision: BigInt(revision) }, ANSWER_MS_MAX).catch(messageOf);
    if (typeof answer === "string") continue;
    hashed = revision;
    const point = `revision ${revision}, compacted to ${answer.compactRevision}`;
    session.record.hashes.push({ member, point, value: answer.hash });
  }
}

/** Returns the member's applied index, or null if it does not answer. */
export async function sampleStatus(session: Session, member: number): Promise<bigint | null> {
  const status = await session.client(member).call(Maintenance.method.status, {}, ANSWER_MS_MAX).catch(
    messageOf,
  );
  if (typeof status === "string") return null;
  if (status.leader === status.header!.memberId) session.leaders.set(member, Number(status.raftTerm));
  else session.leaders.delete(member);
  // etcd's size depends on how its pages happen to be filled.
  if (member >= session.options.etcdCount) {
    const point = `entry ${status.raftAppliedIndex}`;
    session.record.sizes.push({ member, point, value: Number(status.dbSizeInUse) });
  }
  return status.raftAppliedIndex;
}
