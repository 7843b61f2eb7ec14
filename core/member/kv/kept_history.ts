// Compacted history that watches are still reading. etcd pushes each event to an up-to-date watch as it is
// written, so a compaction cannot affect that watch. Here, watches read the history later, so a compaction keeps
// a copy-on-write view of the store, shared by all watches. Making the copy reads and encodes nothing, so the
// compaction never waits for a client.

import type { Revision } from "../../base/ids.ts";
import { KvStore } from "./kv_store.ts";
import type { KvStoreState } from "./tables.ts";

/**
 * A watch survives a compaction if at most this many bytes were written since its oldest undelivered event. It
 * must then read the compacted history before the same amount is written again.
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

  /** The copy that contains all of this revision; null if there is none. */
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
