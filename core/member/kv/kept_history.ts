// Compacted history that watches are still reading. etcd hands each event to an up-to-date watch as it is
// written, so a compaction takes nothing from it. Ours read the history later. A compaction therefore leaves
// them a copy of the store, which shares its pages with the store and is shared by all watches. Nothing is read
// or encoded for it, so the compaction waits for no client.

import type { Revision } from "../../base/ids.ts";
import { KvStore } from "./kv_store.ts";
import type { KvStoreState } from "./tables.ts";

/**
 * A compaction spares a watch if no more than this was written since its oldest undelivered event. The watch
 * must then have read the compacted history before as much is written again.
 */
export const LAG_BYTES_MAX = 64 * 1024 * 1024;

/** The store just before it was compacted at `revision`. */
interface Copy<Store> {
  readonly revision: Revision;
  readonly kv: Store;
}

export type KeptHistoryState = readonly Copy<KvStoreState>[];

export class KeptHistory {
  /** Oldest first. */
  readonly #copies: Copy<KvStore>[];

  constructor(state: KeptHistoryState = []) {
    this.#copies = state.map(({ revision, kv }) => ({ revision, kv: KvStore.restore(kv) }));
  }

  capture(): KeptHistoryState {
    return this.#copies.map(({ revision, kv }) => ({ revision, kv: kv.capture() }));
  }

  /** The last revision for which the oldest copy is needed; null when nothing is kept. */
  get oldestRevision(): Revision | null {
    return this.#copies[0]?.revision ?? null;
  }

  /** Call this before the store is compacted at `revision`. */
  keep(store: KvStore, revision: Revision): void {
    this.#copies.push({ revision, kv: KvStore.restore(store.capture()) });
  }

  /** The copy that has this revision whole; null if no compaction that left a copy has reached it. */
  storeWith(revision: Revision): KvStore | null {
    return this.#copies.find((copy) => revision <= copy.revision)?.kv ?? null;
  }

  /** Whether too much was written to the store since the oldest copy was made. */
  isOldestOverdue(store: KvStore): boolean {
    return store.writtenBytes - this.#copies[0]!.kv.writtenBytes > LAG_BYTES_MAX;
  }

  dropOldest(): void {
    this.#copies.shift();
  }

  clear(): void {
    this.#copies.length = 0;
  }
}
