// etcd's key-value store (its mvcc and lease packages, and the applying half of etcdserver/apply.go) as a
// synchronous state machine. Requests come from the replicated log, in the same order on every member, and
// lead to equal bytes everywhere. Requests that etcd refuses before consensus must be refused before they get
// here (kv_checks.ts).

import { assert } from "../../base/assert.ts";
import { joinPieces } from "../../base/bytes.ts";
import { crc32c } from "../../base/crc32c.ts";
import type { EtcdError } from "../../base/etcd_error.ts";
import type { Revision } from "../../base/ids.ts";
import { Pace, runToEnd, type Steps } from "../../base/steps.ts";
import {
  type Applied,
  applyPut,
  applyRequest,
  applyTxn,
  compactOn,
  keyCountOf,
  type KvFigures,
  type Store,
} from "./apply.ts";
import { keyBytesOf, keyTextOf } from "./key_text.ts";
import { hashKv, type KvHash } from "./kv_hash.ts";
import {
  decodeTables,
  encodedParts,
  encodedSize,
  encodeTables,
  type KvHistory,
  type SnapshotRefusal,
  tablesFrom,
} from "./kv_snapshot.ts";
import {
  FEW_KEYS_MAX,
  type LeaseKeysAnswer,
  type LeaseKeysRead,
  type LeasesAnswer,
  type LeasesRead,
  listLeases,
  readLeaseKeys,
} from "./lease_reader.ts";
import type { AttachedKeys, Lease } from "./lease_store.ts";
import { changesSince, type RevisionChanges } from "./history.ts";
import { readOneKey, readRange, STEP_KEYS } from "./range_reader.ts";
import type { KvRecord } from "./record.ts";
import { RevisionLog } from "./revision_log.ts";
import { eventsOf, type FoundEvents, StoredEvents, type WatchEvent } from "./stored_events.ts";
import {
  beginReading,
  readOn,
  type WatchFilter,
  type WatchReading,
  type WatchStep,
} from "./watch_reading.ts";
import {
  isReadOnlyTxn,
  type KeyValue,
  type KvWriteRequest,
  type LeaseId,
  type RangeRequest,
  type RangeResponse,
  type TxnRequest,
  type TxnResponse,
} from "./requests.ts";
import { captureTables, emptyTables, type KvStoreState, restoreTables } from "./tables.ts";
import type { HistoryHead, TablesBuilder } from "./tables_builder.ts";
import { KeyIndex } from "./key_index.ts";
import { UnsortedKeys } from "./unsorted_keys.ts";

// Size of an empty etcd 3.4 database file: 20 KiB of meta pages, free list and bucket roots.
const EMPTY_DATABASE_BYTES = 20_480;
const PAGE_BYTES = 4096;
// Page headers, splits and values that need pages of their own take the rest. On etcd 3.4.23, records of 100
// bytes fill five sixths of the file, and records of 4 KiB two thirds.
const PAGE_FILL_BYTES = (PAGE_BYTES * 3) / 4;
// Size of a lease: page element header, id and encoded time to live.
const LEASE_DATABASE_BYTES = 16 + 8 + 16;

/** The reads that may take many steps. */
export type StoreRead =
  | RangeRequest
  /** Without writes, which must be applied. */
  | TxnRequest
  /** CRC-32C of `encode()`: etcd's Hash, comparable among Flotilla members only. */
  | { readonly kind: "hash" }
  | { readonly kind: "hashKv"; readonly revision: Revision }
  | LeasesRead
  | LeaseKeysRead;

export type StoreAnswer =
  | RangeResponse
  | TxnResponse
  | { readonly kind: "hash"; readonly hash: number }
  | KvHash
  | LeasesAnswer
  | LeaseKeysAnswer
  | EtcdError;

export class KvStore {
  /**
   * The figures are counted since this store was created. They are for metrics only, not part of the state.
   */
  readonly #store: Store = {
    tables: emptyTables(),
    figures: { putCount: 0, deleteCount: 0, rangeCount: 0, txnCount: 0 },
  };

  /** A store that continues from `state`, which is not changed and may be restored again. */
  static restore(state: KvStoreState): KvStore {
    const store = new KvStore();
    store.#store.tables = restoreTables(state);
    return store;
  }

  /** The store that `encode` wrote, or the reason why the bytes are invalid. */
  static decode(bytes: Uint8Array, isRecovery = false): KvStore | SnapshotRefusal {
    return runToEnd(KvStore.decodeInSteps(bytes, isRecovery));
  }

  static *decodeInSteps(bytes: Uint8Array, isRecovery = false): Steps<KvStore | SnapshotRefusal> {
    const tables = yield* decodeTables(bytes, isRecovery);
    if ("reason" in tables) return tables;
    const store = new KvStore();
    store.#store.tables = tables;
    return store;
  }

  /** A store with this history, or the reason why the history is invalid. For snapshots in other formats. */
  static fromHistory(history: KvHistory): KvStore | SnapshotRefusal {
    const tables = tablesFrom(history);
    if ("reason" in tables) return tables;
    const store = new KvStore();
    store.#store.tables = tables;
    return store;
  }

  /** The store of a history that was read, or the reason why the history is impossible. */
  static built(builder: TablesBuilder, head: HistoryHead): KvStore | string {
    const tables = runToEnd(builder.finish(head));
    if (typeof tables === "string") return tables;
    const store = new KvStore();
    store.#store.tables = tables;
    return store;
  }

  /** Begins the recovery of an empty store from a log: see `KeyIndex.unsorted`. */
  deferSorting(hashSeed: number): void {
    const { tables } = this.#store;
    assert(tables.log.newestNumber === 0, "the store already has keys");
    this.#store.tables = { ...tables, index: KeyIndex.unsorted(new UnsortedKeys(hashSeed)) };
  }

  /** Ends recovery: see `KeyIndex.unsorted`. */
  sortKeys(): void {
    this.#store.tables.index.sort();
  }

  /** A frozen copy for keyframes, in O(1). */
  capture(): KvStoreState {
    return captureTables(this.#store.tables);
  }

  /** The whole replicated state as bytes, equal on members that applied the same requests. */
  encode(): Uint8Array {
    return joinPieces(this.encodedSize(), this.encodePieces());
  }

  /** The length of `encode()`. Like that, it first finishes a compaction. */
  encodedSize(): number {
    this.#finishCompaction();
    return encodedSize(this.#store.tables);
  }

  /** The same bytes in pieces, made one by one. The store must not change meanwhile. */
  encodePieces(): Generator<Uint8Array> {
    this.#finishCompaction();
    return encodeTables(this.#store.tables);
  }

  /** The same bytes in parts of any size, without copies of them. The store must not change meanwhile. */
  encodedParts(): Generator<Uint8Array> {
    this.#finishCompaction();
    return encodedParts(this.#store.tables);
  }

  /** The newest revision; 1 before the first write. */
  get revision(): Revision {
    return this.#store.tables.revision;
  }

  /** The oldest revision that can be read; -1 before the first compaction, as etcd reports it. */
  get compactRevision(): Revision {
    return this.#store.tables.compactRevision;
  }

  /** Number of keys that exist now. */
  get keyCount(): number {
    const { index } = this.#store.tables;
    // The empty record that a revision bump leaves is in the index too, but is not a key. (KvRecord.isMark)
    return index.liveCount - Number(index.newest("") !== 0);
  }

  get figures(): Readonly<KvFigures> {
    return this.#store.figures;
  }

  /** Number of records, including past versions and deletions. */
  get recordCount(): number {
    return this.#store.tables.log.recordCount;
  }

  /**
   * An estimate of the bytes in use in the database file of a real etcd with this state, in whole pages. Like
   * `dbSizeInUse`, it shrinks with compaction; the file itself shrinks only when it is defragmented. It depends
   * on the applied requests alone: a compaction counts in full from its first step.
   */
  get sizeBytes(): number {
    return this.#databaseBytes(this.#store.tables.log.sizeBytes);
  }

  /** The same with the history that a compaction has yet to remove, which still takes memory. */
  get heldBytes(): number {
    return this.#databaseBytes(this.#store.tables.log.heldBytes);
  }

  /** Grows by the record size of each change. Only differences are meaningful. */
  get writtenBytes(): number {
    return this.#store.tables.log.addedBytes;
  }

  /** The revision in which the newest `sizeBytes` of the history begin; 0 if it is smaller. */
  revisionBefore(sizeBytes: number): Revision {
    return this.#store.tables.log.revisionBefore(sizeBytes);
  }

  #databaseBytes(recordBytes: number): number {
    const bytes = recordBytes + this.#store.tables.leases.size * LEASE_DATABASE_BYTES;
    return EMPTY_DATABASE_BYTES + Math.ceil(bytes / PAGE_FILL_BYTES) * PAGE_BYTES;
  }

  /** Reads keys. Future and compacted revisions are refused. */
  range(request: RangeRequest): RangeResponse | EtcdError {
    this.#store.figures.rangeCount += 1;
    return runToEnd(this.#read(request, new Pace(Infinity))) as RangeResponse | EtcdError;
  }

  /**
   * Answers the read if it fits in the current step. Otherwise returns null, and the caller uses
   * `readInSteps`.
   */
  readAtOnce(read: StoreRead, pace: Pace = new Pace(STEP_KEYS)): StoreAnswer | null {
    if (pace.spend(1)) return null;
    const oneKey = read.kind === "range" ? readOneKey(this.#store.tables, read) : null;
    const answer = oneKey ?? this.#read(read, pace).next().value ?? null;
    if (answer !== null && read.kind === "range") this.#store.figures.rangeCount += 1;
    return answer;
  }

  /** The answer at this moment. The store may change between the steps. */
  readInSteps(read: StoreRead, pace: Pace = new Pace(STEP_KEYS)): Steps<StoreAnswer> {
    if (read.kind === "range") this.#store.figures.rangeCount += 1;
    return this.#copy().#read(read, pace);
  }

  /** A separate store that adds to the figures of this one. */
  #copy(): KvStore {
    const copy = KvStore.restore(this.capture());
    copy.#store.figures = this.#store.figures;
    copy.#store.compactionStepRecords = this.#store.compactionStepRecords;
    return copy;
  }

  *#read(read: StoreRead, pace: Pace): Steps<StoreAnswer> {
    if (read.kind === "range") {
      return yield* readRange(this.#store.tables, read, { newest: this.#store.tables.revision, pace });
    }
    if (read.kind === "txn") {
      assert(isReadOnlyTxn(read), "a transaction with writes must be applied");
      return (yield* applyTxn(this.#store, read, pace)).response as TxnResponse | EtcdError;
    }
    if (read.kind === "leases") return yield* listLeases(this.#store.tables.leases, read, pace);
    if (read.kind === "leaseKeys") return yield* readLeaseKeys(this.#store.tables.leases, read, pace);
    while (this.isCompacting) {
      this.continueCompaction();
      yield;
    }
    if (read.kind === "hashKv") return yield* hashKv(this.#store.tables, read.revision);
    let hash = 0, isFirst = true;
    for (const piece of this.encodePieces()) {
      if (!isFirst) yield;
      isFirst = false;
      hash = crc32c(piece, hash);
    }
    return { kind: "hash", hash };
  }

  /** Answers a read-only transaction, which does not need the log. */
  readTxn(request: TxnRequest): TxnResponse | EtcdError {
    return runToEnd(this.#read(request, new Pace(STEP_KEYS))) as TxnResponse | EtcdError;
  }

  /**
   * The version of a key at a revision; null when the key did not exist then, or when that version was
   * compacted.
   */
  keyValueAt(key: Uint8Array, revision: Revision): KeyValue | null {
    const { index, log } = this.#store.tables;
    if (revision < this.compactRevision) return null;
    const version = log.versionBefore(index.newest(keyTextOf(key)), log.endOf(revision));
    return version === 0 ? null : log.record(version).kv;
  }

  /** Number of keys that a request reads or changes, up to `LONG_KEY_COUNT`. */
  keyCountOf(request: KvWriteRequest): number {
    return keyCountOf(this.#store.tables, request);
  }

  /**
   * Applies a request like `apply`. Until the last step, readers see the store as it was before, and nothing
   * else may change it.
   */
  *applyInSteps(request: KvWriteRequest): Steps<Applied> {
    const copy = this.#copy();
    const applied = yield* applyRequest(copy.#store, request);
    this.#store.tables = copy.#store.tables;
    return applied;
  }

  /** Applies one request of the replicated log. A refused request changes nothing. */
  apply(request: KvWriteRequest): Applied {
    // Most requests are puts, which need no steps.
    return request.kind === "put"
      ? applyPut(this.#store, request)
      : runToEnd(applyRequest(this.#store, request));
  }

  /**
   * The changes at `revision` and after it, oldest first, read on demand. Requires a revision not before
   * `compactRevision`. The store must not change meanwhile.
   *
   * At `compactRevision` itself, deletions are missing unless the compaction kept them.
   */
  changesSince(revision: Revision): Generator<RevisionChanges> {
    return changesSince(this.#store.tables, revision);
  }

  /** Whether `snapshot restore --bump-revision` has made this revision, which therefore has no events. */
  isBumpedTo(revision: Revision): boolean {
    const { log } = this.#store.tables;
    const [[, first] = []] = log.records(log.endOf(revision - 1));
    return first?.modRevision === revision && first.isMark;
  }

  /** Begins to look for events of a watch, at `revision`. */
  beginWatch(revision: Revision): WatchReading {
    return beginReading(this.#store.tables.log.endOf(revision - 1));
  }

  /** Takes a step. See `watch_reading.ts`. */
  readWatch(watch: WatchFilter, reading: WatchReading, step: WatchStep): Revision | null {
    return readOn(this.#store.tables, watch, reading, step);
  }

  /** The events that `readWatch` has found: as objects, or where they are stored if they are many. */
  eventsOf(found: FoundEvents, isMany: boolean): readonly WatchEvent[] | StoredEvents {
    const { log } = this.#store.tables;
    return isMany ? new StoredEvents(new RevisionLog(log.capture()), found) : eventsOf(log, found);
  }

  /** True while compacted history is still being removed. */
  get isCompacting(): boolean {
    return this.#store.tables.compaction !== null;
  }

  /** Limits each step of a compaction to about this many records. It is not part of the state. */
  limitCompactionSteps(recordCount: number): void {
    this.#store.compactionStepRecords = recordCount;
  }

  /** Removes some more of the compacted history. Call this between other work. */
  continueCompaction(): void {
    if (this.isCompacting) this.#store.tables = compactOn(this.#store);
  }

  #finishCompaction(): void {
    while (this.isCompacting) this.continueCompaction();
  }

  /**
   * All records, including past versions and deletions, oldest first. The store must not change meanwhile.
   */
  *records(): Generator<KvRecord> {
    this.#finishCompaction();
    for (const [, record] of this.#store.tables.log.records()) yield record;
  }

  /** etcd's hash of the history up to `revision` (0: the present one), for comparing members. (HashKV) */
  hashKv(revision: Revision = 0): KvHash | EtcdError {
    this.#finishCompaction();
    return runToEnd(hashKv(this.#store.tables, revision));
  }

  /** Notes how much was left of a lease. No key changes. */
  checkpointLease(id: LeaseId, remainingTtl: number): void {
    this.#store.tables.leases.checkpoint(id, remainingTtl);
  }

  /** All leases in the order of their ids. */
  leases(): readonly Lease[] {
    return this.#store.tables.leases.list();
  }

  lease(id: LeaseId): Lease | null {
    return this.#store.tables.leases.get(id) ?? null;
  }

  /** The keys attached to a lease, in key order. */
  leaseKeys(id: LeaseId): readonly Uint8Array[] {
    return this.#store.tables.leases.keysOf(id).map(keyBytesOf);
  }

  /** The first and the last key of a lease; null if it has none. */
  leaseEnds(id: LeaseId): readonly [string, string] | null {
    return this.#store.tables.leases.endsOf(id);
  }

  /** Whether the keys of a lease are too many to be listed at once. */
  hasManyKeys(id: LeaseId): boolean {
    return this.#store.tables.leases.keysOf(id, FEW_KEYS_MAX + 1).length > FEW_KEYS_MAX;
  }

  /** The same keys, made when they are read, and the range that they are in. */
  attachedKeys(id: LeaseId): AttachedKeys {
    const ends = this.#store.tables.leases.endsOf(id);
    const leaseKeys = () => this.leaseKeys(id);
    return {
      range: ends && { key: keyBytesOf(ends[0]), rangeEnd: keyBytesOf(ends[1] + "\0") },
      get keys() {
        return leaseKeys();
      },
    };
  }
}
