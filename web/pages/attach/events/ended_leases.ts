// Without a trace, as with etcd, the page learns of a lease's end from the keys that it lists. It learns no cause.

import { type ClientFact, NAMED_COUNT_MAX } from "#core/cluster/clients/client_facts.ts";
import type { Gateway } from "../connection/gateway.ts";
import { decimalOf, type KeyRow, readLeaseLeft } from "../connection/responses.ts";
import { shownKey } from "../editors/key_bytes.ts";

/** Null if the lease of each deleted key still exists, or the member cannot tell. */
export async function endedLeases(deleted: readonly KeyRow[], gateway: Gateway): Promise<ClientFact | null> {
  const ended: (readonly KeyRow[])[] = [];
  for (const [lease, rows] of Map.groupBy(deleted, ({ lease }) => lease)) {
    if (lease === null) continue;
    const asked = await gateway.ask("/v3/lease/timetolive", { ID: decimalOf(lease, true) });
    if (asked.kind !== "ok") break;
    if (readLeaseLeft(asked.value)?.grantedTtl === 0) ended.push(rows);
  }
  if (ended.length === 0) return null;
  const names = ended.slice(0, NAMED_COUNT_MAX).map(([first]) => shownKey(first!.key));
  const counts = { count: ended.length, keyCount: ended.flat().length };
  return { kind: "leasesEnded", how: "unknown", namedBy: "key", names, ...counts, ttl: 0, cause: null };
}
