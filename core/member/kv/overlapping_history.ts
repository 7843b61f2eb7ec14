// The kept history of runs that predate `keepsChangesOnce`. Each copy reaches to the end of the log and has the
// whole key index, and an estimate of their memory cancels watches. Those runs depend on the estimate.

import type { Revision } from "../../base/ids.ts";
import { type KeptCopy, KeptHistory, LAG_BYTES_MAX, type Unread } from "./kept_history.ts";
import type { KvStore } from "./kv_store.ts";
import { LeaseStore } from "./lease_store.ts";
import { excerptsOf } from "./log_excerpts.ts";
import { RevisionLog } from "./revision_log.ts";
import type { KvStoreState } from "./tables.ts";

const COPY_BYTES = 4 * 1024;
const INDEX_PATH_BYTES = 2 * 1024;
const INDEX_KEY_BYTES = 48;

export class OverlappingHistory extends KeptHistory {
  protected override copyOf(store: KvStoreState, revision: Revision, unread: Unread): KeptCopy {
    const whole = new RevisionLog(store.log);
    const from = whole.endOf(unread.from - 1);
    const numbers = unread.prevKv ? whole.supersededFrom(from) : [];
    const [log] = excerptsOf([{ log: store.log, numbers, from }]);
    return { revision, kv: { ...store, log: log!, leases: new LeaseStore().capture(), compaction: null } };
  }

  protected override extraBytesOf({ kv: { log, index } }: KeptCopy): number {
    const pageBytes = log.pages.reduce((sum, page) => sum + page.heldBytes, 0);
    const indexBytes = Math.min(log.recordCount * INDEX_PATH_BYTES, index.newest.size * INDEX_KEY_BYTES);
    return COPY_BYTES + pageBytes + indexBytes;
  }

  /** One copy that exceeds the limit by itself does not count. */
  override isOverBudget(store: KvStore): boolean {
    if (store.writtenBytes - this.copies[0]!.kv.writtenBytes > LAG_BYTES_MAX) return true;
    if (this.extraBytes <= LAG_BYTES_MAX) return false;
    const oversized = this.copies.find(({ extraBytes }) => extraBytes > LAG_BYTES_MAX);
    return this.extraBytes - (oversized?.extraBytes ?? 0) > LAG_BYTES_MAX;
  }
}
