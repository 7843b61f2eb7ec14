// Rebuilds the tables of a store from its history, change by change, and refuses an impossible history.

import type { Revision } from "../../base/ids.ts";
import { Pace, sortInSteps, type Steps } from "../../base/steps.ts";
import { isCount } from "../../base/json.ts";
import { KeyIndex } from "./key_index.ts";
import type { KeyText } from "./key_text.ts";
import { type Lease, LeaseStore } from "./lease_store.ts";
import type { KvRecord } from "./record.ts";
import type { ChangeNumber } from "./record_page.ts";
import type { LeaseId } from "./requests.ts";
import { RevisionLog } from "./revision_log.ts";
import type { KvTables } from "./tables.ts";
import { UnsortedKeys } from "./unsorted_keys.ts";

/** What a store holds beside its changes. */
export interface HistoryHead {
  readonly leases: readonly Lease[];
  /** The newest revision. */
  readonly revision: Revision;
  /** -1 before the first compaction. */
  readonly compactRevision: Revision;
}

/** Records that one step reads: a few milliseconds. */
export const STEP_RECORDS = 4_096;

export class TablesBuilder {
  readonly #log = new RevisionLog();
  /** Keys are sorted once, at the end, which takes less time than to keep them in order. */
  readonly #newest: Map<KeyText, ChangeNumber> | UnsortedKeys;
  readonly #keys: KeyText[] = [];
  /** The leases of the present versions. */
  readonly #leased = new Map<KeyText, LeaseId>();
  #last: { readonly modRevision: Revision; readonly sub: number } = { modRevision: 0, sub: 0 };
  readonly #compactRevision: Revision;

  /**
   * @param compactRevision where deletions may have outlived what they deleted.
   * @param unsorted for recovery and for etcd's databases: the keys stay in it, see `KeyIndex.unsorted`.
   */
  constructor(compactRevision: Revision, unsorted: UnsortedKeys | null = null) {
    this.#newest = unsorted ?? new Map();
    this.#compactRevision = compactRevision;
  }

  /**
   * Adds the next change.
   * @param isBorrowed whether the record stands in a snapshot whose bytes the tables may use.
   * @returns why it is impossible, or null.
   */
  add(record: KvRecord, isBorrowed = false): string | null {
    const { modRevision: main, sub, isDeletion, key, lease } = record;
    const last = this.#last;
    if (main < last.modRevision || (main === last.modRevision && sub <= last.sub)) {
      if (this.#newest.size > 0) return "its records are out of order";
    }
    if (!isCount(sub)) return `its record at revision ${main} is change ${sub} of it`;
    const older = this.#newest.get(key) ?? 0;
    if (isDeletion && older <= 0 && main !== this.#compactRevision) {
      return `it deletes a key at revision ${main} that did not live`;
    }
    const log = this.#log;
    const number = isBorrowed ? log.borrowRecord(record, older) : log.addRecord(record, older);
    if (older === 0 && this.#newest instanceof Map) this.#keys.push(key);
    this.#newest.set(key, number);
    if (lease !== "") this.#leased.set(key, lease);
    else if (this.#leased.size > 0) this.#leased.delete(key);
    this.#last = record;
    return null;
  }

  /** @returns the tables, or why they are impossible. */
  *finish({ leases: granted, revision, compactRevision }: HistoryHead): Steps<KvTables | string> {
    const pace = new Pace(STEP_RECORDS);
    const last = this.#last.modRevision;
    if (last > revision) return `its record at revision ${last} is after its newest, ${revision}`;
    const leases = new LeaseStore();
    for (const { id, grantedTtl } of granted) {
      if (!isCount(grantedTtl)) return `its lease ${id} has a time to live of ${grantedTtl}`;
      if ("kind" in leases.grant(id, grantedTtl)) return `its lease ${id} cannot be granted`;
      if (pace.spend(1)) yield* pace.rest();
    }
    for (const [key, lease] of this.#leased) {
      if (!leases.has(lease)) return `a key names the lease ${lease}, which it lacks`;
      leases.attach(lease, key);
      if (pace.spend(1)) yield* pace.rest();
    }
    const index = this.#newest instanceof UnsortedKeys
      ? KeyIndex.unsorted(this.#newest)
      : yield* this.#sortedIndex(pace);
    return { index, log: this.#log, leases, revision, compactRevision, compaction: null };
  }

  *#sortedIndex(pace: Pace): Steps<KeyIndex> {
    const index = new KeyIndex();
    const keys = yield* sortInSteps(this.#keys, (a, b) => a < b ? -1 : 1);
    for (const key of keys) {
      index.set(key, this.#newest.get(key)!, 0);
      if (pace.spend(1)) yield* pace.rest();
    }
    return index;
  }
}
