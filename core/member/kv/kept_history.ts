// Compacted history that watches are still reading. etcd pushes each event to an up-to-date watch as it is
// written, so a compaction cannot affect that watch. Here, watches read the history later, so a compaction keeps
// a copy of what they have yet to read, shared by all watches. The compaction never waits for a client.
//
// Each copy ends at its compaction's revision, so no two have the same event. They hold only what the store held
// when the oldest was made, and what was written since. The budget therefore counts those writes.

import type { Revision } from "../../base/ids.ts";
import type { Pace } from "../../base/steps.ts";
import { KeyIndex } from "./key_index.ts";
import { KvStore } from "./kv_store.ts";
import { LeaseStore } from "./lease_store.ts";
import { excerptsOf } from "./log_excerpts.ts";
import { type ChangeNumber, firstIndex } from "./record_page.ts";
import { RevisionLog } from "./revision_log.ts";
import type { KvStoreState } from "./tables.ts";

/**
 * A watch survives a compaction if at most this many bytes were written since its oldest undelivered event. It
 * must then read the compacted history before the same amount is written again.
 */
export const LAG_BYTES_MAX = 64 * 1024 * 1024;

/** The objects of a copy, without its records. */
export const COPY_BYTES = 4 * 1024;
/** A copy shares a page of the store if it needs this much of it. The budget does not count the rest. */
const NEEDED_SHARE_MIN = 3 / 4;

/** What the lagging watches have yet to read. */
export interface Unread {
  readonly from: Revision;
  /** Whether any of them asks for previous values. */
  readonly prevKv: boolean;
}

/** The unread changes up to a compaction's `revision`, as a store that only watches can read. */
export interface KeptCopy {
  readonly revision: Revision;
  readonly kv: KvStoreState;
  /** The memory that it takes beyond the writes that it holds. */
  readonly extraBytes?: number;
  /** The first change that its key index lacks; omitted once that is complete. */
  readonly unindexedFrom?: ChangeNumber;
}

export type KeptHistoryState = readonly KeptCopy[];

interface OpenCopy {
  /** As it is captured. */
  state: KeptCopy;
  kv: KvStore;
  readonly extraBytes: number;
}

export class KeptHistory {
  /** Oldest first. */
  protected readonly copies: OpenCopy[] = [];
  /** Of all copies. */
  protected extraBytes = 0;

  constructor(state: KeptHistoryState = []) {
    for (const copy of state) this.#add(copy);
  }

  capture(): KeptHistoryState {
    return this.copies.map(({ state }) => state);
  }

  /** The last revision for which the oldest copy is needed; null when nothing is kept. */
  get oldestRevision(): Revision | null {
    return this.copies[0]?.state.revision ?? null;
  }

  /** Call this before the store is compacted at `revision`. */
  keep(store: KvStore, revision: Revision, unread: Unread): void {
    // Earlier revisions are in earlier copies.
    const from = Math.max(unread.from, store.compactRevision + 1);
    this.#add(this.copyOf(store.capture(), revision, { ...unread, from }));
  }

  #add(state: KeptCopy): void {
    const extraBytes = this.extraBytesOf(state);
    this.copies.push({ state, kv: KvStore.restore(state.kv), extraBytes });
    this.extraBytes += extraBytes;
  }

  protected copyOf(store: KvStoreState, revision: Revision, unread: Unread): KeptCopy {
    const whole = new RevisionLog(store.log);
    const from = whole.endOf(unread.from - 1);
    const end = Math.min(whole.endOf(revision), whole.newestNumber + 1);
    const previous = unread.prevKv ? [...whole.supersededFrom(from, end)] : [];
    const selection = { log: { ...store.log, newestNumber: end - 1 }, numbers: previous, from };
    const [log] = excerptsOf([selection], NEEDED_SHARE_MIN);
    // A previous value costs memory only as far as a new one has taken its place in the store.
    const previousBytes = previous.reduce((sum, number) => sum + whole.sizeOf(number), 0);
    const replacedBytes = Math.min(previousBytes, whole.sizeBetween(from, end));
    const empty = { index: new KeyIndex().capture(), leases: new LeaseStore().capture(), compaction: null };
    return {
      revision,
      kv: { ...empty, log: log!, revision, compactRevision: store.compactRevision },
      extraBytes: COPY_BYTES + replacedBytes,
      unindexedFrom: from,
    };
  }

  protected extraBytesOf({ extraBytes = 0 }: KeptCopy): number {
    return extraBytes;
  }

  /** Whether a copy contains this revision. */
  has(revision: Revision): boolean {
    return this.#copyWith(revision) !== undefined;
  }

  /**
   * The copy that contains this revision, or null while its keys are being indexed. That happens only when it is
   * read, so a stuck watch holds no index.
   */
  open(revision: Revision, pace: Pace): KvStore | null {
    const copy = this.#copyWith(revision)!;
    if (copy.state.unindexedFrom !== undefined) {
      copy.state = withMoreIndexed(copy.state, pace);
      copy.kv = KvStore.restore(copy.state.kv);
    }
    return copy.state.unindexedFrom === undefined ? copy.kv : null;
  }

  #copyWith(revision: Revision): OpenCopy | undefined {
    const { copies } = this;
    return copies[firstIndex(copies.length, (at) => revision <= copies[at]!.state.revision)];
  }

  /** Whether the oldest copy must go, although a watch has yet to read it. */
  isOverBudget(store: KvStore): boolean {
    const oldest = this.copies[0]!;
    const writtenBytes = store.writtenBytes - oldest.kv.writtenBytes;
    return writtenBytes + this.extraBytes - oldest.extraBytes > LAG_BYTES_MAX;
  }

  dropOldest(): void {
    this.extraBytes -= this.copies.shift()!.extraBytes;
  }

  clear(): void {
    this.copies.length = 0;
    this.extraBytes = 0;
  }
}

/** Indexes as many changes as the step allows. */
function withMoreIndexed({ unindexedFrom, ...copy }: KeptCopy, pace: Pace): KeptCopy {
  const index = new KeyIndex(copy.kv.index);
  const indexed = () => ({ ...copy, kv: { ...copy.kv, index: index.capture() } });
  for (const [number, { key, isDeletion }] of new RevisionLog(copy.kv.log).records(unindexedFrom)) {
    if (pace.left <= 0) return { ...indexed(), unindexedFrom: number };
    pace.spend(1);
    index.set(key, isDeletion ? -number : number, index.newest(key));
  }
  return indexed();
}
