// A file that stays open for many small appends.
// Syncing a file that has grown also writes its new length, which doubles the cost. A small WAL append
// therefore preallocates space by writing zeros, which later appends overwrite. The unused space is released
// on close or, after a crash, on the next open (core/member/wal/reserved_space.ts).

import { openWithRetry } from "./files.ts";
import type { SyncPolicy } from "./sync_policy.ts";

/** Larger writes are asynchronous. */
const SYNCHRONOUS_BYTES_MAX = 256 * 1024;
/** Larger appends do not preallocate: they hold many entries, which share the extra cost. */
const SMALL_BYTES_MAX = 4 * 1024;
const RESERVED_BYTES = 256 * 1024;

export class OpenFile {
  readonly name: string;
  readonly #file: Deno.FsFile;
  #sizeBytes: number;
  /** The size with the reserved space. */
  #wholeBytes: number;
  #reserves: boolean;
  #unsynced = false;
  /** Bytes appended since the last sync. */
  #unsyncedBytes = 0;

  private constructor(name: string, file: Deno.FsFile, sizeBytes: number, reserves: boolean) {
    this.name = name;
    this.#file = file;
    this.#sizeBytes = sizeBytes;
    this.#wholeBytes = sizeBytes;
    this.#reserves = reserves;
  }

  /**
   * Opens or creates a file.
   * @param reserves whether small appends reserve space.
   */
  static async open(name: string, path: string, reserves: boolean): Promise<OpenFile> {
    const file = await openWithRetry(path, { read: true, write: true, create: true, mode: 0o600 });
    return new OpenFile(name, file, await file.seek(0, Deno.SeekMode.End), reserves);
  }

  get sizeBytes(): number {
    return this.#sizeBytes;
  }

  /** Whether it has changes that are not synced yet. */
  get unsynced(): boolean {
    return this.#unsynced;
  }

  async append(bytes: Uint8Array): Promise<void> {
    this.#unsynced = true;
    const endBytes = this.#sizeBytes + bytes.length;
    if (bytes.length > SMALL_BYTES_MAX || endBytes <= this.#wholeBytes || !this.#reserve(bytes)) {
      for (let at = 0; at < bytes.length;) {
        // A snapshot's piece is freed after this. If it had a second view, V8 would then discard all compiled code.
        const rest = at === 0 ? bytes : bytes.subarray(at);
        at += rest.length <= SYNCHRONOUS_BYTES_MAX
          ? this.#file.writeSync(rest)
          : await this.#file.write(rest);
      }
    }
    this.#sizeBytes = endBytes;
    this.#wholeBytes = Math.max(this.#wholeBytes, endBytes);
    this.#unsyncedBytes += bytes.length;
  }

  async truncate(sizeBytes: number): Promise<void> {
    this.#unsynced = true;
    await this.#file.truncate(sizeBytes);
    await this.#file.seek(sizeBytes, Deno.SeekMode.Start);
    this.#sizeBytes = this.#wholeBytes = sizeBytes;
  }

  async sync(policy: SyncPolicy): Promise<void> {
    const start = performance.now();
    const place = policy.isLoopFor(this.#unsyncedBytes) ? "loop" : "thread";
    if (place === "loop") this.#file.syncDataSync();
    else await this.#file.syncData();
    policy.took(performance.now() - start, place);
    this.#unsynced = false;
    this.#unsyncedBytes = 0;
  }

  /** Releases the preallocated space. Only the last WAL segment may end in zeros. */
  releaseReserved(): void {
    if (this.#wholeBytes === this.#sizeBytes) return;
    this.#file.truncateSync(this.#sizeBytes);
    this.#wholeBytes = this.#sizeBytes;
    this.#unsynced = true;
  }

  close(): void {
    try {
      this.releaseReserved();
    } catch {
      // A failed disk may refuse this too. The next start releases the space.
    }
    this.#file.close();
  }

  /** Appends the bytes followed by zeros. Returns false if that fails; the bytes alone may still fit. */
  #reserve(bytes: Uint8Array): boolean {
    if (!this.#reserves) return false;
    const whole = new Uint8Array(bytes.length + RESERVED_BYTES);
    whole.set(bytes);
    try {
      for (let at = 0; at < whole.length;) at += this.#file.writeSync(whole.subarray(at));
      this.#wholeBytes = this.#sizeBytes + whole.length;
    } catch {
      this.#reserves = false;
      this.#file.truncateSync(this.#sizeBytes);
    }
    this.#file.seekSync(this.#sizeBytes + (this.#reserves ? bytes.length : 0), Deno.SeekMode.Start);
    return this.#reserves;
  }
}
