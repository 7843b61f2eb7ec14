/// <reference lib="dom" />
// Keeps the recording of the visitor's last run across a reload, in an IndexedDB database of its own. The members'
// disks share the browser's quota and matter more, so a run is stored only while most of that quota is free.

import { type IDBPDatabase, openDB } from "idb";
import { openedInTime, withStorageDeadline } from "./deadline.ts";
import { storageEstimate } from "./disk/member_quota.ts";

/** Why a run, or its end, is not kept. */
export type KeepLimit = "tooLong" | "noRoom";

export interface StoredRun {
  /** The run in the file format of the Share button. Null if nothing of the run could be kept. */
  readonly fileText: string | null;
  readonly limit: KeepLimit | null;
}

const DATABASE = "flotilla-run";
const TABLE = "run";
const KEY = "last";
/** This leaves room for undoing "Start over", which is possible only while less than half of the quota is used. */
const QUOTA_SHARE_MAX = 1 / 4;

/** Null if there is none, or the storage fails. */
export async function loadLastRun(): Promise<StoredRun | null> {
  const stored: unknown = await withDatabase((database) => database.get(TABLE, KEY)).catch(() => null);
  const { fileText, limit } = (stored ?? {}) as Partial<StoredRun>;
  const run = {
    fileText: typeof fileText === "string" ? fileText : null,
    limit: limit === "tooLong" || limit === "noRoom" ? limit : null,
  };
  return run.fileText === null && run.limit === null ? null : run;
}

/** @returns false if there is no room for it. The run that was stored before is then deleted too. */
export async function storeLastRun(run: StoredRun): Promise<boolean> {
  const { usage = 0, quota = Infinity } = await storageEstimate();
  // A string takes up to two bytes for each UTF-16 code unit.
  const bytes = 2 * (run.fileText?.length ?? 0);
  const hasRoom = usage + bytes < quota * QUOTA_SHARE_MAX;
  if (hasRoom && await tryPut(run)) return true;
  // A full storage can refuse even a small write, but not a deletion.
  await withDatabase((database) => database.delete(TABLE, KEY)).catch(() => {});
  await tryPut({ fileText: null, limit: "noRoom" });
  return false;
}

/** @returns whether the write succeeded. */
function tryPut(run: StoredRun): Promise<boolean> {
  return withDatabase((database) => database.put(TABLE, run, KEY)).then(() => true, () => false);
}

async function withDatabase<T>(work: (database: IDBPDatabase) => Promise<T>): Promise<T> {
  const opening = openDB(DATABASE, 1, {
    upgrade: (fresh) => {
      fresh.createObjectStore(TABLE);
    },
  });
  const database = await openedInTime(opening);
  try {
    return await withStorageDeadline(work(database));
  } finally {
    database.close();
  }
}
