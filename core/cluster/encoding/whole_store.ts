// The history that a member keeps for watches is an excerpt of its store, and a run saves it as a store's snapshot.
// A snapshot must hold every key that it deletes and every lease that it names, so the excerpt gets placeholders
// for them. No watch reads those.

import { EMPTY_BYTES } from "#core/base/bytes.ts";
import type { KeyText } from "#core/member/kv/key_text.ts";
import { LeaseStore } from "#core/member/kv/lease_store.ts";
import type { KvRecord } from "#core/member/kv/record.ts";
import { FIRST_REVISION } from "#core/member/kv/revision.ts";
import { RevisionLog } from "#core/member/kv/revision_log.ts";
import type { KvStoreState } from "#core/member/kv/tables.ts";

/** No change of a store has the first revision. */
const PLACEHOLDER = {
  value: EMPTY_BYTES,
  createRevision: FIRST_REVISION,
  modRevision: FIRST_REVISION,
  version: 1,
  lease: "",
  isDeletion: false,
};

/** The result is only fit to be encoded. */
export function asWholeStore(excerpt: KvStoreState): KvStoreState {
  const log = new RevisionLog(), leases = new LeaseStore();
  const records: KvRecord[] = [];
  const newest = new Map<KeyText, KvRecord>();
  for (const [, record] of new RevisionLog(excerpt.log).records()) {
    const { key, lease, isDeletion } = record;
    const older = newest.get(key);
    // The put between them is missing, so no watch needs either.
    if (isDeletion && older?.isDeletion) continue;
    if (isDeletion && older === undefined) log.add({ ...PLACEHOLDER, key }, log.recordCount, 0);
    if (lease !== "" && !leases.has(lease)) leases.grant(lease, 1);
    newest.set(key, record);
    records.push(record);
  }
  for (const record of records) log.addRecord(record, 0);
  return { ...excerpt, log: log.capture(), leases: leases.capture() };
}
