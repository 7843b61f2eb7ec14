// Finds out what a data directory contains, only by reading. A member must not create, lock, rename or remove
// anything in a directory until it is certain that the directory is its own: a running etcd stops when a file
// that it has prepared is missing.

import { holdsEtcdData } from "#core/etcd/snapshot/mod.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import { exists } from "./files.ts";

export interface DiskPaths {
  /** --data-dir */
  readonly dataDir: string;
  /** --wal-dir; null for its place in the data directory. */
  readonly walDir: string | null;
}

/** The directory for each first part of a file's name. */
export interface Folders {
  readonly wal: string;
  readonly snap: string;
}

export type DataDirContent =
  /** Neither a member nor a proxy. */
  | "empty"
  /** A member without a log: a crash interrupted its first start. */
  | "unfinished"
  | "member"
  /** A member of a real etcd. */
  | "etcd"
  | "proxy";

/** Enough of a segment to recognize the program that wrote it. */
const SEGMENT_START_BYTES = 64;
/** etcd's database. Flotilla writes no file with this name. */
const ETCD_DATABASE = "db";
/**
 * In both directories. Locked while the disk is open. The kernel releases the lock when the process ends, in
 * any way.
 */
export const LOCK_FILE = "flotilla.lock";

export function foldersOf({ dataDir, walDir }: DiskPaths): Folders {
  return { wal: walDir ?? `${dataDir}/member/wal`, snap: `${dataDir}/member/snap` };
}

export function inspectDataDir(places: DiskPaths): DataDirContent | Refusal {
  const { dataDir } = places;
  try {
    const isMember = namesIn(dataDir).includes("member"), isProxy = namesIn(dataDir).includes("proxy");
    if (isMember && isProxy) {
      return refusal(
        `invalid datadir ${dataDir}. Both member and proxy directories exist.`,
        "remove the proxy directory if this is a member, which keeps data; else use another --data-dir",
      );
    }
    const folders = foldersOf(places);
    const segments = fileNamesIn(folders.wal).filter(isSegment);
    const starts = new Map(segments.map((name) => [`wal/${name}`, startOf(`${folders.wal}/${name}`)]));
    const snapshots = fileNamesIn(folders.snap);
    if (holdsEtcdData(starts)) return "etcd";
    if (segments.length > 0) return "member";
    if (snapshots.includes(ETCD_DATABASE)) {
      return refusal(
        `data-dir ${dataDir} holds etcd's data, which cannot be taken over: there is no log in ${folders.wal}`,
        `if etcd ran with a --wal-dir, move that directory to ${dataDir}/member/wal; else choose another --data-dir`,
      );
    }
    return refusalOfLostLog(places, snapshots) ?? (isMember ? "unfinished" : isProxy ? "proxy" : "empty");
  } catch (error) {
    return unusable(places, error);
  }
}

/**
 * Detects a member whose WAL is somewhere else. Otherwise it would start fresh and forget its votes and, in a
 * single-member cluster, its keys.
 *
 * @param snapshots the file names in the snapshot directory.
 */
function refusalOfLostLog({ dataDir, walDir }: DiskPaths, snapshots: readonly string[]): Refusal | null {
  const usual = `${dataDir}/member/wal`;
  if (walDir !== null && fileNamesIn(usual).some(isSegment)) {
    return refusal(
      `data-dir ${dataDir} has its log in ${usual}, and not in --wal-dir ${walDir}`,
      "move the files of that directory to the new one, or start without --wal-dir",
    );
  }
  // Any earlier start, even an interrupted one, left a lock file in both directories.
  const isElsewhere = exists(`${dataDir}/member/${LOCK_FILE}`) && !exists(`${walDir ?? usual}/${LOCK_FILE}`);
  if (!isElsewhere && !snapshots.some((name) => name.endsWith(".snap"))) return null;
  return refusal(
    `data-dir ${dataDir} holds a member without its log`,
    "start with the --wal-dir of the earlier starts, or choose another --data-dir",
  );
}

/** Names the flag whose directory the error is about. */
export function unusable({ dataDir, walDir }: DiskPaths, error: unknown): Refusal {
  const [flag, path] = walDir && String(error).includes(walDir) ? ["wal-dir", walDir] : ["data-dir", dataDir];
  return refusal(
    `cannot use ${flag} ${path}: ${errorText(error)}`,
    `make it a directory that this user can read and write, or choose another --${flag}`,
  );
}

function isSegment(name: string): boolean {
  return name.endsWith(".wal");
}

function namesIn(directory: string): string[] {
  return entriesIn(directory).map(({ name }) => name);
}

/** What file systems and storage appliances put at the top of a volume, such as lost+found and .snapshot. */
const VOLUME_ENTRY = /^(lost\+found$|System Volume Information$|[.$@#~])/;

/**
 * A member's directories contain only files. Any other directory in them means that a flag has the wrong
 * path.
 */
export function fileNamesIn(directory: string): string[] {
  return entriesIn(directory).filter(({ name }) => !VOLUME_ENTRY.test(name)).map(({ name, isDirectory }) => {
    if (isDirectory) throw new Error(`${directory}/${name} is a directory where a file was expected`);
    return name;
  });
}

/** An empty list when there is no such directory. */
function entriesIn(directory: string): Deno.DirEntry[] {
  try {
    return [...Deno.readDirSync(directory)];
  } catch (error) {
    if (error instanceof Deno.errors.NotFound) return [];
    // The system's error text does not contain the path.
    if (error instanceof Deno.errors.NotADirectory) throw new Error(`${directory} is not a directory`);
    throw error;
  }
}

function startOf(path: string): Uint8Array {
  const file = Deno.openSync(path);
  try {
    const bytes = new Uint8Array(SEGMENT_START_BYTES);
    return bytes.subarray(0, file.readSync(bytes) ?? 0);
  } finally {
    file.close();
  }
}
