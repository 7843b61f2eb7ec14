// File functions that Deno does not have.

import { setTimeout as sleep } from "node:timers/promises";
import { dirname } from "node:path";

/**
 * Whether a file or directory with this path exists.
 * @throws when this cannot be determined, for example without permission.
 */
export function exists(path: string): boolean {
  try {
    Deno.lstatSync(path);
    return true;
  } catch (error) {
    if (error instanceof Deno.errors.NotFound || error instanceof Deno.errors.NotADirectory) return false;
    throw error;
  }
}

const OPEN_RETRY_MS = 20;
const OPEN_ATTEMPTS = 500;

/**
 * Deno accepts a burst of connections before any can be rejected, so descriptors can run out for a moment.
 */
export async function openWithRetry(path: string, options?: Deno.OpenOptions): Promise<Deno.FsFile> {
  for (let attempt = 1;; attempt++) {
    try {
      return await Deno.open(path, options);
    } catch (error) {
      const { code } = error as { readonly code?: string };
      if (attempt === OPEN_ATTEMPTS || (code !== "EMFILE" && code !== "ENFILE")) throw error;
      await sleep(OPEN_RETRY_MS);
    }
  }
}

/**
 * Error codes of systems that cannot sync a directory, such as some network file systems. Windows cannot open
 * one.
 */
const CANNOT_SYNC = ["EINVAL", "ENOTSUP", "EOPNOTSUPP", "EISDIR"];
const CANNOT_OPEN = ["EACCES", "EPERM", ...CANNOT_SYNC];

/**
 * Makes creations, renames and removals in a directory durable. Does nothing where the system cannot sync it.
 */
export async function syncDirectory(
  path: string,
  open: (path: string) => Promise<Pick<Deno.FsFile, "sync" | "close">> = openWithRetry,
  isWindows = Deno.build.os === "windows",
): Promise<void> {
  let directory: Pick<Deno.FsFile, "sync" | "close"> | null = null;
  try {
    directory = await open(path);
    await directory.sync();
  } catch (error) {
    const { code = "" } = error as { readonly code?: string };
    if (!(isWindows ? CANNOT_OPEN : CANNOT_SYNC).includes(code)) throw error;
  } finally {
    directory?.close();
  }
}

/**
 * Makes a directory's entries durable, and its own name up to the root, any part of which may be new.
 * Directories that this process cannot open or sync are skipped: it has not created those.
 */
export function syncPath(path: string): void {
  try {
    const directory = Deno.openSync(path);
    try {
      directory.syncSync();
    } finally {
      directory.close();
    }
  } catch (error) {
    const { code = "" } = error as { readonly code?: string };
    if (!(error instanceof Deno.errors.NotCapable) && ![...CANNOT_OPEN, "EROFS"].includes(code)) throw error;
  }
  if (dirname(path) !== path) syncPath(dirname(path));
}

export function syncFile(path: string): void {
  // Windows syncs only files that are open for writing.
  const file = Deno.openSync(path, { read: true, write: Deno.build.os === "windows" });
  try {
    file.syncDataSync();
  } finally {
    file.close();
  }
}

/** EFBIG and EDQUOT, which Deno may report without a code: "File too large", "Disk quota exceeded". */
const LIMIT_REACHED = /file too large|quota exceeded/i;

/** Whether a write has met a full file system, a disk quota, or a limit on the size of a file. */
export function isOutOfSpace(error: unknown): boolean {
  if (!(error instanceof Error)) return false;
  return ("code" in error && error.code === "ENOSPC") || LIMIT_REACHED.test(error.message);
}
