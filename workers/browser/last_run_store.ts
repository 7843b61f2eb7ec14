/// <reference lib="dom" />
// Keeps the visitor's last run, and their last work on a link, across a reload, in an IndexedDB database of its own.
// The members' disks share the browser's quota and matter more, so a run is stored only while most of that quota is free.

import { type IDBPDatabase, openDB } from "idb";
import { openedInTime, withStorageDeadline } from "./deadline.ts";
import { storageEstimate } from "./disk/member_quota.ts";

/** Why a run, or its end, is not kept. */
export type KeepLimit = "tooLong" | "noRoom";

export interface StoredRun {
  /** The run in the file format of the Share button. Null if nothing of the run could be kept. */
  readonly fileText: string | null;
  readonly limit: KeepLimit | null;
  /** For work on a link: that link, from its "#". */
  readonly address?: string;
}

const DATABASE = "flotilla-run";
const TABLE = "run";
const KEYS = { own: "last", link: "link" } as const;
/** This leaves room for undoing "Start over", which is possible only while less than half of the quota is used. */
const QUOTA_SHARE_MAX = 1 / 4;

type Slot = keyof typeof KEYS;

/** Null if there is none, or the storage fails. */
export async function loadLastRun(slot: Slot): Promise<StoredRun | null> {
  const stored: unknown = await withDatabase((database) => database.get(TABLE, KEYS[slot])).catch(() => null);
  const { fileText, limit, address } = (stored ?? {}) as Partial<StoredRun>;
  const run = {
    fileText: typeof fileText === "string" ? fileText : null,
    limit: limit === "tooLong" || limit === "noRoom" ? limit : null,
    ...(typeof address === "string" && { address }),
  };
  const isEmpty = run.fileText === null && run.limit === null;
  return isEmpty || (slot === "link") !== ("address" in run) ? null : run;
}

/** @returns false if there is no room for it. The run that was stored before is then deleted too. */
export async function storeLastRun(slot: Slot, run: StoredRun): Promise<boolean> {
  const { usage = 0, quota = Infinity } = await storageEstimate();
  // A string takes up to two bytes for each UTF-16 code unit.
  const bytes = 2 * (run.fileText?.length ?? 0);
  const hasRoom = usage + bytes < quota * QUOTA_SHARE_MAX;
  if (hasRoom && await tryPut(slot, run)) return true;
  // A full storage can refuse even a small write, but not a deletion.
  await withDatabase((database) => database.delete(TABLE, KEYS[slot])).catch(() => {});
  await tryPut(slot, { ...run, fileText: null, limit: "noRoom" });
  return false;
}

/** @returns whether the write succeeded. */
function tryPut(slot: Slot, run: StoredRun): Promise<boolean> {
  return withDatabase((database) => database.put(TABLE, run, KEYS[slot])).then(() => true, () => false);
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
