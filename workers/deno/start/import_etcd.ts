// Starts on the data directory of a real etcd: the member keeps its id, cluster and data. This is also used
// for the result of `etcdctl snapshot restore`.
//
// etcd's files are never changed. They stay under another name until the operator removes them.
//
//   1  member/ is etcd's.                                   After a crash up to here, etcd's directory is unchanged, and
//   2  flotilla.importing/member/ is written and synced.    the next start removes the incomplete one.
//   3  member/ becomes member.etcd/.
//   4  flotilla.importing/member/ becomes member/.          After a crash between 3 and 4, the next start does 4.

import { assert } from "#core/base/assert.ts";
import { type DiskImage, type DiskOp, filesOf, withOps } from "#core/base/disk.ts";
import { shortId } from "#core/base/ids.ts";
import { importedDisk, isInvalidFile, readEtcdDir } from "#core/etcd/snapshot/mod.ts";
import { type DiskPaths, foldersOf, unusable } from "../disk/data_dir.ts";
import { isDiskOpen, openFileDisk } from "../disk/file_disk.ts";
import { exists, syncDirectory } from "../disk/files.ts";
import { readLargeFile } from "../disk/read_large_file.ts";
import type { Log } from "../process/log.ts";
import { errorText, type Refusal, refusal } from "#core/base/refusal.ts";
import type { StoredMember } from "./stored_member.ts";

const UNFINISHED = "flotilla.importing";
/** The new name of etcd's directory. */
const KEPT = "member.etcd";
/**
 * The files that contain a member's state. The others are prepared in advance or left over, and may be large.
 */
const STATE_FILE = /\.wal$|\.snap$|^db$|\.snap\.db$/;

/** Completes or removes an interrupted import. Call this before reading a data directory. */
export function completeImport(dataDir: string): Refusal | null {
  const unfinished = `${dataDir}/${UNFINISHED}`;
  try {
    if (!exists(unfinished)) return null;
    if (isDiskOpen(unfinished)) {
      return refusal(
        `data-dir ${dataDir} is in use: another process imports it from etcd`,
        "give this member a --data-dir of its own",
      );
    }
    finishImport(dataDir);
    return null;
  } catch (cause) {
    return unusable({ dataDir, walDir: null }, cause);
  }
}

function finishImport(dataDir: string): void {
  const unfinished = `${dataDir}/${UNFINISHED}`;
  if (!exists(`${dataDir}/member`) && exists(`${unfinished}/member`)) {
    Deno.renameSync(`${unfinished}/member`, `${dataDir}/member`);
  }
  Deno.removeSync(unfinished, { recursive: true });
}

/**
 * Reads the member that etcd left in this data directory. `take` makes the first change to the directory.
 * Until then, the lock makes an etcd that is started there wait.
 */
export function readEtcdMember(
  places: DiskPaths,
  log: Log,
  learnerCountMax: number,
): StoredMember | Refusal {
  const { dataDir } = places;
  const refuse = (message: string, remedy: string) =>
    refusal(`data-dir ${dataDir} holds etcd's data, which cannot be taken over: ${message}`, remedy);
  if (places.walDir !== null) {
    return refuse(
      `its log is in --wal-dir ${places.walDir}`,
      `move that directory to ${dataDir}/member/wal and start without --wal-dir`,
    );
  }
  if (exists(`${dataDir}/${KEPT}`)) {
    return refuse(`${dataDir}/${KEPT} exists from an earlier import`, "remove that directory, or rename it");
  }
  let lock: Deno.FsFile | null = null;
  const close = () => {
    lock?.close();
    lock = null;
  };
  try {
    const database = `${dataDir}/member/snap/db`;
    if (exists(database)) {
      // bbolt keeps its file locked while it is open.
      lock = Deno.openSync(database);
      if (!lock.tryLockSync(true)) {
        close();
        return refuse("an etcd runs on it", "stop that one first");
      }
    }
    const member = readEtcdDir(etcdImage(places), learnerCountMax);
    if (isInvalidFile(member)) {
      close();
      return refuse(member.reason, "start etcd on it, or restore a snapshot");
    }
    const ops = importedDisk(member);
    return {
      kind: "stored",
      files: filesOf(withOps(new Map(), ops)),
      take: async (more) => {
        const error = await replaceMember(dataDir, [...ops, ...more]);
        close();
        if (error !== null) return refuse(error, "free space, and check that this user can write there");
        const opened = openFileDisk(places);
        if (opened.kind === "refused") return opened;
        const { kv } = member.machine;
        log.info(
          "etcdserver",
          `took over member ${shortId(member.identity.memberId)} of cluster ${
            shortId(member.identity.clusterId)
          } ` +
            `from etcd: ${kv.keyCount} keys at revision ${kv.revision}; etcd's own files are in ${dataDir}/${KEPT}`,
        );
        return opened.disk;
      },
      close,
    };
  } catch (cause) {
    close();
    return unusable({ dataDir, walDir: null }, cause);
  }
}

function etcdImage(places: DiskPaths): DiskImage {
  const image = new Map<string, Uint8Array>();
  for (const [folder, directory] of Object.entries(foldersOf(places))) {
    if (!exists(directory)) continue;
    for (const { name } of Deno.readDirSync(directory)) {
      if (STATE_FILE.test(name)) image.set(`${folder}/${name}`, readLargeFile(`${directory}/${name}`));
    }
  }
  return image;
}

/**
 * Replaces etcd's member directory by a new one with the result of `ops`.
 * @returns null for success, or the error; etcd's files are then in their old place.
 */
async function replaceMember(dataDir: string, ops: readonly DiskOp[]): Promise<string | null> {
  const unfinished = `${dataDir}/${UNFINISHED}`;
  const opened = openFileDisk({ dataDir: unfinished, walDir: null });
  if (opened.kind === "refused") return opened.message;
  try {
    assert(opened.files.sizes.size === 0, "an unfinished import is removed before the next one begins");
    const error = await opened.disk.writeAll(ops);
    if (error !== null) {
      Deno.removeSync(unfinished, { recursive: true });
      return error;
    }
    await syncDirectory(unfinished);
    await syncDirectory(dataDir);
    Deno.renameSync(`${dataDir}/member`, `${dataDir}/${KEPT}`);
    finishImport(dataDir);
    await syncDirectory(dataDir);
    return null;
  } catch (cause) {
    return errorText(cause);
  } finally {
    opened.disk.close();
  }
}
