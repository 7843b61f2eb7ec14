// A member's disk, as files in etcd's layout: "wal/…" is in DATA/member/wal (or --wal-dir), and "snap/…" is
// in DATA/member/snap.
// Operations run in order, and each file is synced before the next is written, so a crash preserves a prefix
// of them, as the core requires. Nearly every write touches one file and needs one fdatasync. Bytes go to the
// page cache synchronously. The sync runs on a thread, so that a slow disk does not delay heartbeats, unless
// the disk is faster than the handoff to that thread.

import { exists, isOutOfSpace, openWithRetry, syncDirectory, syncFile, syncPath } from "./files.ts";
import { readLargeFile } from "./read_large_file.ts";
import { assert } from "#core/base/assert.ts";
import { type DiskFiles, type DiskOp, type DiskWrite, disposableBytes } from "#core/base/disk.ts";
import type { Disk, OnWritten } from "#core/member/ports.ts";
import { usedBytes } from "#core/member/wal/reserved_space.ts";
import {
  type DiskPaths,
  fileNamesIn,
  type Folders,
  foldersOf,
  inspectDataDir,
  LOCK_FILE,
  unusable,
} from "./data_dir.ts";
import { type Refusal, refusal } from "#core/base/refusal.ts";
import { OpenFile } from "./open_file.ts";
import { SyncPolicy } from "./sync_policy.ts";
import { DISK_BOUNDS, Histogram } from "../histogram.ts";
import { type Reason, reasonOf } from "#core/base/reason.ts";

export interface OpenedDisk {
  readonly kind: "opened";
  readonly disk: FileDisk;
  /** The files as found at startup. Read them before the first write. */
  readonly files: DiskFiles;
}

/** Suffix of a file during its replacement. */
const TEMPORARY_SUFFIX = ".tmp";
/** Suffix of a file during its removal. */
const REMOVED_SUFFIX = ".removed.tmp";
/**
 * Unfinished replacements and removals of the member's own files. These are removed when the disk is opened.
 * Other temporary files belong to other programs.
 */
const OWN_TEMPORARY = /^[0-9a-f]{16}-[0-9a-f]{16}\.(?:wal|snap)(?:\.removed)?\.tmp$/;
/** Recovery reads segments in chunks of this size. */
const PIECE_BYTES = 256 * 1024;

/**
 * Locks the directories, creates missing ones, and lists the files in them. An external problem (no
 * permission, locked by another process, not a directory) is returned as a refusal. So is a directory with
 * etcd's data, which is not changed.
 */
export function openFileDisk(places: DiskPaths): OpenedDisk | Refusal {
  const content = inspectDataDir(places);
  if (typeof content === "object") return content;
  if (content === "etcd") {
    return refusal(`data-dir ${places.dataDir} holds etcd's data`, "choose another --data-dir");
  }
  const memberDir = `${places.dataDir}/member`;
  const folders = foldersOf(places);
  const locks: Deno.FsFile[] = [];
  try {
    // As in etcd, other users of the machine must not read the data.
    for (const folder of [places.dataDir, memberDir, folders.wal, folders.snap]) makeDirectory(folder);
    // A member's lock file without the WAL's means that the WAL is lost, so the WAL's must be durable first.
    openLockFile(folders.wal).close();
    syncPath(folders.wal);
    for (const folder of new Set([memberDir, folders.wal])) {
      const lock = lockDirectory(folder);
      if (lock === null) {
        for (const held of locks) held.close();
        return refusal(
          `data-dir ${places.dataDir} is in use: another process holds ${folder}/${LOCK_FILE}`,
          "stop the member that runs on it, or give this one a --data-dir (and --wal-dir) of its own",
        );
      }
      locks.push(lock);
    }
    syncPath(folders.snap);
    return { kind: "opened", disk: new FileDisk(folders, locks), files: filesIn(folders) };
  } catch (error) {
    for (const held of locks) held.close();
    return unusable(places, error);
  }
}

/** Whether a process has opened the disk in this data directory. Changes nothing. */
export function isDiskOpen(dataDir: string): boolean {
  const path = `${dataDir}/member/${LOCK_FILE}`;
  if (!exists(path)) return false;
  const file = Deno.openSync(path);
  try {
    // A shared lock, so that two such checks do not take each other for a member.
    return !file.tryLockSync(false);
  } finally {
    file.close();
  }
}

export class FileDisk implements Disk {
  readonly #folders: Folders;
  readonly #locks: readonly Deno.FsFile[];
  /**
   * The file that was written last in each directory: the end of the log, or a snapshot in progress. Nearly
   * every operation is for one of them, and at most one is not synced.
   */
  readonly #open = new Map<keyof Folders, OpenFile>();
  #state: "idle" | "writing" | "failed" | "closed" = "idle";
  /** WAL sync durations since startup. */
  readonly syncTimes = new Histogram(DISK_BOUNDS);
  readonly snapshotSyncTimes = new Histogram(DISK_BOUNDS);
  #isSynced = true;
  /** After a failed sync, a second one could report success although data is lost. */
  #hasLogSyncFailed = false;
  readonly #syncPolicy = new SyncPolicy();

  constructor(folders: Folders, locks: readonly Deno.FsFile[]) {
    this.#folders = folders;
    this.#locks = locks;
  }

  /** From now on, the operating system decides when the log's writes reach the disk. */
  skipSyncs(): void {
    this.#isSynced = false;
  }

  write(write: DiskWrite, onWritten: OnWritten, onFailed: (why: Reason) => void): void {
    assert(this.#state === "idle", () => `write ${write.writeId} to a disk that is ${this.#state}`);
    this.#state = "writing";
    this.#perform(write).then((isDraftDiscarded) => {
      if (this.#finish("idle")) onWritten(isDraftDiscarded);
    }, (error) => {
      // A file size limit or a full disk may leave an incomplete record. Recovery removes it as a torn write,
      // which was never acknowledged.
      if (this.#finish("failed")) onFailed(reasonOf(error));
    });
  }

  /**
   * A promise-based write, for use outside a running member.
   * @returns the error, or null.
   */
  writeAll(ops: readonly DiskOp[]): Promise<string | null> {
    return new Promise((resolve) =>
      this.write({ writeId: 0, ops }, () => resolve(null), (why) => resolve(why.text))
    );
  }

  /** Closes files and locks after the write in flight. That write is not reported any more. Idempotent. */
  close(): void {
    const writing = this.#state === "writing";
    if (this.#state === "closed") return;
    this.#state = "closed";
    if (!writing) this.#release();
  }

  /** False when the disk was closed meanwhile. */
  #finish(state: "idle" | "failed"): boolean {
    if (this.#state === "closed") {
      this.#release();
      return false;
    }
    this.#state = state;
    return true;
  }

  #release(): void {
    for (const file of this.#open.values()) file.close();
    this.#open.clear();
    for (const lock of this.#locks) lock.close();
  }

  /** @returns whether the draft was discarded. */
  async #perform({ ops, draft }: DiskWrite): Promise<boolean> {
    let doneCount = 0;
    try {
      for (const op of ops) {
        await this.#apply(op);
        doneCount += 1;
      }
      await this.#sync();
      return false;
    } catch (error) {
      if (draft === undefined || this.#hasLogSyncFailed || !isOutOfSpace(error)) throw error;
    }
    // The draft may also have taken the last space from the log, so the operation that failed is repeated.
    await this.#discard(draft);
    const log = this.#open.get("wal");
    await log?.truncate(log.sizeBytes);
    await this.#perform({ writeId: 0, ops: ops.slice(doneCount).filter(({ file }) => file !== draft) });
    return true;
  }

  async #apply(op: DiskOp): Promise<void> {
    switch (op.kind) {
      case "append":
        await this.#append(op.file, op.offsetBytes, op.bytes);
        // Free the buffer now. The garbage collector would let a third of a large snapshot pile up.
        if (disposableBytes.has(op.bytes)) (op.bytes.buffer as ArrayBuffer).transfer(0);
        return;
      case "truncate":
        return await (await this.#opened(op.file)).truncate(op.sizeBytes);
      case "replace":
        await this.#close(op.file);
        return await this.#replace(op.file, op.bytes);
      case "remove":
        await this.#close(op.file);
        return await this.#remove(op.file);
    }
  }

  /** Frees a draft's space at once. That needs no sync, because a start removes a snapshot without a mark. */
  async #discard(name: string): Promise<void> {
    const folder = folderOf(name), open = this.#open.get(folder);
    if (open?.name === name) {
      open.close();
      this.#open.delete(folder);
    }
    for (const path of [this.#path(name), this.#path(name) + TEMPORARY_SUFFIX]) {
      if (exists(path)) await Deno.remove(path);
    }
  }

  async #append(name: string, offsetBytes: number, bytes: Uint8Array): Promise<void> {
    const open = await this.#opened(name);
    if (open.sizeBytes !== offsetBytes) {
      throw new Error(
        `${name} is ${open.sizeBytes} bytes long where ${offsetBytes} were expected: changed by another program?`,
      );
    }
    await open.append(bytes);
  }

  /** Opens the file for its next operation, after syncing the one before. */
  async #opened(name: string): Promise<OpenFile> {
    const folder = folderOf(name);
    const before = this.#open.get(folder);
    if (before?.name === name) {
      await this.#sync(before);
      return before;
    }
    if (before !== undefined) await this.#close(before.name);
    else await this.#sync();
    const path = this.#path(name);
    const isNew = !exists(path);
    const open = await OpenFile.open(name, path, folder === "wal");
    // Without this, a crash may keep the bytes and lose the file's name.
    if (isNew) await this.#syncDirectoryOf(name);
    this.#open.set(folder, open);
    return open;
  }

  /** Closes this file if it is open. All that was written before is synced. */
  async #close(name: string): Promise<void> {
    const folder = folderOf(name), open = this.#open.get(folder);
    if (open?.name !== name) return await this.#sync();
    open.releaseReserved();
    await this.#sync();
    open.close();
    this.#open.delete(folder);
  }

  /** @param except is not synced, because it is written next. */
  async #sync(except: OpenFile | null = null): Promise<void> {
    for (const open of this.#open.values()) {
      if (!open.unsynced || open === except || !this.#isSynced) continue;
      const beganMs = performance.now();
      try {
        await open.sync(this.#syncPolicy);
      } catch (error) {
        this.#failSync(open.name, error);
      }
      const times = open === this.#open.get("wal") ? this.syncTimes : this.snapshotSyncTimes;
      times.add((performance.now() - beganMs) / 1000);
    }
  }

  /**
   * Renames the file at once, and unlinks it in the background, because freeing a large file takes a while.
   * It is never truncated: a backup may have linked it, or may still be reading it.
   */
  async #remove(name: string): Promise<void> {
    const path = this.#path(name), removed = path + REMOVED_SUFFIX;
    try {
      await Deno.rename(path, removed);
    } catch (error) {
      if (!(error instanceof Deno.errors.NotFound)) throw error;
    }
    await this.#syncDirectoryOf(name);
    // Left over after a crash, it is removed when the disk is opened.
    Deno.remove(removed).catch(() => {});
  }

  async #replace(name: string, bytes: Uint8Array): Promise<void> {
    const path = this.#path(name);
    const file = await openWithRetry(path + TEMPORARY_SUFFIX, {
      write: true,
      create: true,
      truncate: true,
      mode: 0o600,
    });
    try {
      for (let at = 0; at < bytes.length;) at += await file.write(bytes.subarray(at));
      const beganMs = performance.now();
      await file.sync();
      if (folderOf(name) === "snap") this.snapshotSyncTimes.add((performance.now() - beganMs) / 1000);
    } finally {
      file.close();
    }
    await Deno.rename(path + TEMPORARY_SUFFIX, path);
    await this.#syncDirectoryOf(name);
  }

  async #syncDirectoryOf(name: string): Promise<void> {
    await syncDirectory(this.#directory(name)).catch((error) => this.#failSync(name, error));
  }

  #failSync(name: string, error: unknown): never {
    this.#hasLogSyncFailed ||= folderOf(name) === "wal";
    throw error;
  }

  #directory(name: string): string {
    return this.#folders[folderOf(name)];
  }

  #path(name: string): string {
    const base = name.slice(name.indexOf("/") + 1);
    assert(/^[^/]+$/.test(base) && !base.endsWith(TEMPORARY_SUFFIX), `not a file name: ${name}`);
    return `${this.#directory(name)}/${base}`;
  }
}

function folderOf(name: string): keyof Folders {
  const folder = name.slice(0, name.indexOf("/"));
  assert(folder === "wal" || folder === "snap", `no directory for a file named ${name}`);
  return folder;
}

function makeDirectory(path: string): void {
  try {
    Deno.mkdirSync(path, { recursive: true, mode: 0o700 });
  } catch (error) {
    // The cause is a dangling link or a file with the directory's name. The system's error text mentions
    // neither.
    if (error instanceof Deno.errors.AlreadyExists || error instanceof Deno.errors.NotADirectory) {
      throw new Error(`${path} is not a directory`);
    }
    throw error;
  }
}

/** Null when another process holds it. */
function lockDirectory(directory: string): Deno.FsFile | null {
  const file = openLockFile(directory);
  if (file.tryLockSync(true)) return file;
  file.close();
  return null;
}

function openLockFile(directory: string): Deno.FsFile {
  return Deno.openSync(`${directory}/${LOCK_FILE}`, { write: true, create: true, mode: 0o600 });
}

/**
 * Removes the member's own temporary files and the space that was reserved behind the log, and syncs the rest.
 * A killed process leaves its last write in the page cache, and the member acknowledges whatever it reads.
 */
function filesIn(folders: Folders): DiskFiles {
  const pathOf = (file: string) => `${folders[folderOf(file)]}/${file.slice(file.indexOf("/") + 1)}`;
  const sizes = new Map<string, number>();
  const files: DiskFiles = {
    sizes,
    pieceBytes: PIECE_BYTES,
    read: (file, from, to) => {
      const bytes = readLargeFile(pathOf(file), from, to);
      // A short read would look like a torn write, and recovery would truncate the log there.
      if (bytes.length < to - from) throw new Error(`${pathOf(file)} was shortened by another program`);
      return bytes;
    },
  };
  for (const folder of ["wal", "snap"] as const) {
    for (const name of fileNamesIn(folders[folder])) {
      const file = `${folder}/${name}`, path = pathOf(file);
      if (OWN_TEMPORARY.test(name)) Deno.removeSync(path);
      if (name === LOCK_FILE || name.endsWith(TEMPORARY_SUFFIX)) continue;
      const { size } = Deno.statSync(path);
      sizes.set(file, size);
      const sizeBytes = folder === "wal" ? usedBytes(files, file) : size;
      if (sizeBytes < size) Deno.truncateSync(path, sizeBytes);
      if (name.endsWith(`.${folder}`)) syncFile(path);
      sizes.set(file, sizeBytes);
    }
  }
  return files;
}
