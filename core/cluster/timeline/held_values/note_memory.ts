// Shows a filter what a running member holds only in its memory. Nothing is replaced there: a filtered run begins
// with stopped members.

import { EMPTY_BYTES } from "#core/base/bytes.ts";
import { AFTER_ALL_KEYS, isSingleKey, keyBytesOf, type KeySpan } from "#core/member/kv/key_text.ts";
import { KvStore } from "#core/member/kv/kv_store.ts";
import { FROM_KEY_END } from "#core/member/kv/requests.ts";
import type { KvStoreState } from "#core/member/kv/tables.ts";
import type { WaitingProposal } from "#core/member/replication/proposals.ts";
import { type Filter, filterEntry, filterKeys, filterRecord } from "./filter_writes.ts";

/** @returns whether these fields are a watcher, a store or the proposals that wait for a leader. */
export function noteMemory(fields: Readonly<Record<string, unknown>>, filter: Filter): boolean {
  if ("span" in fields && "watchId" in fields) {
    const span = fields.span as KeySpan;
    const end = span.end === AFTER_ALL_KEYS ? FROM_KEY_END : keyBytesOf(span.end);
    filterKeys({ key: keyBytesOf(span.from), rangeEnd: isSingleKey(span) ? EMPTY_BYTES : end }, filter);
  } else if ("index" in fields && "log" in fields && "compactRevision" in fields) {
    // A slow watcher keeps a copy from before a compaction.
    for (const record of KvStore.restore(fields as unknown as KvStoreState).records()) {
      filterRecord(record, filter);
    }
  } else if ("waiting" in fields && "seen" in fields) {
    for (const { payload } of fields.waiting as readonly WaitingProposal[]) filterEntry(payload, filter);
  } else return false;
  return true;
}
