// A lease lasts for its TTL after its grant or its last renewal was sent, unless its client revokes it. Then all
// its keys end in one revision.

import type { Violation } from "./check.ts";
import { isAnswered, isLinearizable, type Lease, type StormRecord } from "./record.ts";
import type { WatchedHistory } from "./watched_history.ts";

export function* checkLeases(
  { leases, operations }: StormRecord,
  history: WatchedHistory,
): Generator<Violation> {
  // A leader answers a renewal alone, as in etcd 3.4, so a deposed one can make a promise that its successor
  // does not know. A renewal counts if a quorum served a later request in the same term.
  const lastSentInTerm = new Map<number, number>();
  for (const { answer: { term }, sentMs } of operations.filter(isAnswered).filter(isLinearizable)) {
    lastSentInTerm.set(term, Math.max(sentMs, lastSentInTerm.get(term) ?? 0));
  }
  const puts = history.revisions.flatMap(({ events }) => events).filter(({ kv }) => kv.lease !== 0);
  const putsByLease = Map.groupBy(puts, ({ kv }) => kv.lease);
  const ends = Map.groupBy(
    history.revisions.flatMap((revision) => revision.events.map((event) => ({ ...event, revision })))
      .filter(({ isDelete }) => isDelete),
    ({ kv }) => kv.key,
  );
  for (const lease of leases) {
    const deletions = (putsByLease.get(lease.id) ?? []).map(({ kv }) => ends.get(kv.key)?.[0]?.revision);
    if (deletions.some((revision) => revision === undefined || revision !== deletions[0])) {
      const revisions = deletions.map((revision) => revision?.number ?? "never");
      yield { kind: "wrongLease", text: `the keys of lease ${lease.id} ended at: ${revisions.join(", ")}` };
    }
    const renewals = lease.renewals.filter(({ term, endedMs }) => (lastSentInTerm.get(term) ?? 0) > endedMs);
    yield* checkDuration({ ...lease, renewals }, deletions[0]?.seenMs ?? Infinity);
  }
}

function* checkDuration(
  { id, ttlMs, grantSentMs, renewals, revoke }: Lease,
  deletedMs: number,
): Generator<Violation> {
  const endedMs = Math.min(
    deletedMs,
    ...renewals.filter(({ isAlive }) => !isAlive).map(({ endedMs }) => endedMs),
  );
  const renewedMs = Math.max(
    grantSentMs,
    ...renewals.filter(({ isAlive }) => isAlive).map(({ sentMs }) => sentMs),
  );
  if (endedMs < Math.min(renewedMs + ttlMs, revoke?.sentMs ?? Infinity)) {
    const text = `lease ${id} ended ${Math.round(endedMs - renewedMs)} ms into its TTL of ${ttlMs} ms`;
    yield { kind: "earlyExpiry", text };
  }
}
