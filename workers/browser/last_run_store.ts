/// <reference lib="dom" />
// Keeps the visitor's last run across a reload, in a database of its own. The members' disks come first: a run
// is stored only while most of the browser's quota is free.

import { type IDBPDatabase, openDB } from "idb";
import { openedInTime, withStorageDeadline } from "./deadline.ts";
import { storageEstimate } from "./disk/member_quota.ts";

/** Why a run, or its end, is not kept. */
export type KeepLimit = "tooLong" | "noRoom";

export interface StoredRun {
  /** As Share writes it. Null if nothing of the run could be kept. */
  readonly fileText: string | null;
  readonly limit: KeepLimit | null;
}

const DATABASE = "flotilla-run";
const TABLE = "run";
const KEY = "last";
/** Starting over can be undone only while less than half of the quota is used. */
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
  const bytes = 2 * (run.fileText?.length ?? 0);
  if (usage + bytes < quota * QUOTA_SHARE_MAX && await put(run)) return true;
  // A full storage can refuse even a small write, but not a deletion.
  await withDatabase((database) => database.delete(TABLE, KEY)).catch(() => {});
  await put({ fileText: null, limit: "noRoom" });
  return false;
}

function put(run: StoredRun): Promise<boolean> {
  return withDatabase((database) => database.put(TABLE, run, KEY)).then(() => true, () => false);
}

async function withDatabase<T>(work: (database: IDBPDatabase) => Promise<T>): Promise<T> {
  const database = await openedInTime(openDB(DATABASE, 1, {
    upgrade: (fresh) => {
      fresh.createObjectStore(TABLE);
    },
  }));
  try {
    return await withStorageDeadline(work(database));
  } finally {
    database.close();
  }
}
