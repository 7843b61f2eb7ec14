/// <reference lib="dom" />
// A member's disk in a browser: one IndexedDB database that stores the bytes of a few files as chunks.
//
//   key [file, offset]      value
//   ["wal/0.wal",   0]      64 bytes ┐
//   ["wal/0.wal",  64]      40 bytes ├ the file: every chunk, each up to where the next one starts
//   ["wal/0.wal", 104]       0 bytes ┘ an empty chunk marks the end of the file, and cuts off longer chunks before it
//
// So a truncation needs no read: it removes all chunks after the new end and writes an end mark there, which
// the next append replaces. A DiskWrite is ONE transaction. All its requests are made in one turn and then
// committed, with "strict" durability. The write is on disk as a whole or not at all, and only the
// transaction's `complete` event confirms it, never a request's `success`.

import { type DBSchema, type IDBPDatabase, openDB, unwrap } from "idb";
import { assert } from "#core/base/assert.ts";
import { EMPTY_BYTES } from "#core/base/bytes.ts";
import { type DiskImage, type DiskOp, type DiskWrite, withoutDraft } from "#core/base/disk.ts";
import type { Disk, OnWritten } from "#core/member/ports.ts";
import { type AssembledFile, assembleFiles } from "./chunk_files.ts";
import { Failure, type Reason } from "#core/base/reason.ts";
import { startDeadline, WORK_SECONDS_MAX } from "../deadline.ts";
import { TAB_REASONS } from "../reasons.ts";

export type OpenedDisk =
  | { readonly kind: "open"; readonly disk: IndexedDbDisk; readonly image: DiskImage }
  /** The browser refuses, or the database is not a member's disk. `why` is a clause in plain words. */
  | { readonly kind: "failed"; readonly why: Reason };

/** Files with more chunks than this are merged into one chunk when the disk is opened. */
const CHUNK_COUNT_MAX = 256;

interface ChunkSchema extends DBSchema {
  chunks: { key: [string, number]; value: Uint8Array };
}
type ChunkDatabase = IDBPDatabase<ChunkSchema>;

export class IndexedDbDisk implements Disk {
  readonly #database: ChunkDatabase;
  /** Size of every file. An append at a wrong offset is detected before it is written. */
  #sizes: Map<string, number>;
  #closed = false;
  #failed = false;

  /**
   * Opens the database, creates it when it is missing, and reads all of it. The caller must hold the member's
   * Web Lock, so that no other context has the database open.
   */
  static async open(databaseName: string): Promise<OpenedDisk> {
    let database: ChunkDatabase;
    try {
      database = await openDB<ChunkSchema>(databaseName, 1, {
        upgrade: (fresh) => {
          fresh.createObjectStore("chunks");
        },
        // Another context deletes this database: close it. The next write fails, which stops the member.
        blocking: (_current, _blocked, event) => (event.target as IDBDatabase).close(),
      });
    } catch (error) {
      return { kind: "failed", why: describeStorageError(error) };
    }
    const opened = await IndexedDbDisk.#read(database);
    if (opened.kind === "failed") database.close();
    return opened;
  }

  private constructor(database: ChunkDatabase, sizes: Map<string, number>) {
    this.#database = database;
    this.#sizes = sizes;
  }

  write(write: DiskWrite, onWritten: OnWritten, onFailed: (why: Reason) => void): void {
    assert(!this.#failed, () => `write ${write.writeId} after a failed one`);
    const endDeadline = startDeadline(WORK_SECONDS_MAX, () => fail(new Failure(TAB_REASONS.storageSilent())));
    const sizesBefore = write.draft === undefined ? null : new Map(this.#sizes);
    const fail = (error: unknown) => {
      endDeadline();
      if (this.#closed || this.#failed) return;
      if (sizesBefore !== null && isStorageFull(error)) {
        // The aborted transaction has changed nothing.
        this.#sizes = sizesBefore;
        return this.write(withoutDraft(write), () => onWritten(true), onFailed);
      }
      this.#failed = true;
      onFailed(describeStorageError(error));
    };
    try {
      const transaction = unwrap(this.#database).transaction("chunks", "readwrite", { durability: "strict" });
      transaction.oncomplete = () => {
        endDeadline();
        if (!this.#closed && !this.#failed) onWritten();
      };
      // Every failed request also ends here: no request handles its own error, so the transaction aborts.
      transaction.onabort = () => fail(transaction.error);
      const store = transaction.objectStore("chunks");
      for (const op of write.ops) this.#apply(store, op);
      transaction.commit();
    } catch (error) {
      endDeadline();
      // An assertion that failed in our code is not a disk error.
      if (!(error instanceof DOMException)) throw error;
      queueMicrotask(() => fail(error));
    }
  }

  /** A write in flight still completes, but its callbacks are not called. */
  close(): void {
    this.#closed = true;
    this.#database.close();
  }

  #apply(store: IDBObjectStore, op: DiskOp): void {
    const size = this.#sizes.get(op.file) ?? 0;
    switch (op.kind) {
      case "append":
        assert(
          op.offsetBytes === size,
          () => `append to ${op.file} at ${op.offsetBytes}, its size is ${size}`,
        );
        // An empty chunk in the middle of a file would cut off nothing, but it would mark a wrong end.
        if (op.bytes.length > 0 || !this.#sizes.has(op.file)) store.put(ownBytes(op.bytes), [op.file, size]);
        this.#sizes.set(op.file, size + op.bytes.length);
        break;
      case "truncate":
        assert(op.sizeBytes <= size, () => `truncate ${op.file} to ${op.sizeBytes}, its size is ${size}`);
        store.delete(rangeFrom(op.file, op.sizeBytes));
        store.put(EMPTY_BYTES, [op.file, op.sizeBytes]);
        this.#sizes.set(op.file, op.sizeBytes);
        break;
      case "replace":
        store.delete(rangeFrom(op.file, 0));
        store.put(ownBytes(op.bytes), [op.file, 0]);
        this.#sizes.set(op.file, op.bytes.length);
        break;
      case "remove":
        store.delete(rangeFrom(op.file, 0));
        this.#sizes.delete(op.file);
        break;
    }
  }

  static async #read(database: ChunkDatabase): Promise<OpenedDisk> {
    try {
      const transaction = database.transaction("chunks", "readonly");
      const [keys, values] = await Promise.all([transaction.store.getAllKeys(), transaction.store.getAll()]);
      const assembled = assembleFiles(keys, values);
      if (assembled.kind === "failed") return assembled;
      // The chunks hold the same bytes. When the storage is too full to merge them, the disk can still be
      // read.
      await mergeChunks(database, assembled.files).catch(() => {});
      const image = new Map(assembled.files.map(({ file, bytes }) => [file, bytes]));
      const sizes = new Map(assembled.files.map(({ file, bytes }) => [file, bytes.length]));
      return { kind: "open", disk: new IndexedDbDisk(database, sizes), image };
    } catch (error) {
      return { kind: "failed", why: describeStorageError(error) };
    }
  }
}

export function isStorageFull(error: unknown): boolean {
  return error instanceof DOMException && error.name === "QuotaExceededError";
}

/** Describes a storage error for the user, as a clause without a full stop. */
export function describeStorageError(error: unknown): Reason {
  if (error instanceof Failure) return error.reason;
  const { name, message } = error instanceof Error || error instanceof DOMException
    ? error
    : { name: "UnknownError", message: String(error) };
  return STORAGE_ERRORS.get(name) ?? TAB_REASONS.storageFailed(message ? `${name}: ${message}` : name);
}

const STORAGE_ERRORS: ReadonlyMap<string, Reason> = new Map([
  ["QuotaExceededError", TAB_REASONS.storageFull()],
  ["InvalidStateError", TAB_REASONS.storageClosed()],
  ["VersionError", TAB_REASONS.storageEmptied()],
  ["SecurityError", TAB_REASONS.storageDenied()],
]);

/** Rewrites each file with many chunks as one chunk, in one transaction. */
async function mergeChunks(database: ChunkDatabase, files: readonly AssembledFile[]): Promise<void> {
  const scattered = files.filter(({ chunkCount }) => chunkCount > CHUNK_COUNT_MAX);
  if (scattered.length === 0) return;
  const transaction = database.transaction("chunks", "readwrite", { durability: "strict" });
  const requests = scattered.flatMap(({ file, bytes }) => [
    transaction.store.delete(rangeFrom(file, 0)),
    transaction.store.put(bytes, [file, 0]),
  ]);
  await Promise.all([...requests, transaction.done]);
}

/**
 * All chunks of a file that start at `offsetBytes` or later. In IndexedDB, an array sorts after every number.
 */
function rangeFrom(file: string, offsetBytes: number): IDBKeyRange {
  return IDBKeyRange.bound([file, offsetBytes], [file, []]);
}

/** IndexedDB stores the whole buffer of a view, so a view of a part is copied first. */
function ownBytes(bytes: Uint8Array): Uint8Array {
  return bytes.byteLength === bytes.buffer.byteLength ? bytes : bytes.slice();
}
