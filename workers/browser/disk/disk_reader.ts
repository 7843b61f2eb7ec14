/// <reference lib="dom" />
// Reads a member's disk for display: the files in the browser's storage at this moment. It uses one read-only
// transaction, so it does not disturb the member and never sees half of a write.

import { openDB } from "idb";
import type { DiskImage } from "#core/base/disk.ts";
import { assembleFiles } from "./chunk_files.ts";
import { describeStorageError } from "./indexeddb_disk.ts";
import { withDeadline, WORK_SECONDS_MAX } from "../deadline.ts";
import { Failure } from "#core/base/reason.ts";
import { TAB_REASONS } from "../reasons.ts";

/**
 * Every file of the disk called `databaseName`, by name; no files when there is no such disk.
 * @throws Error with a plain sentence when the browser refuses, or when the database is not a member's disk.
 */
export function readDisk(databaseName: string): Promise<DiskImage> {
  return withDeadline(
    readFiles(databaseName),
    WORK_SECONDS_MAX,
    TAB_REASONS.notRead(TAB_REASONS.storageSilent()),
  );
}

async function readFiles(databaseName: string): Promise<DiskImage> {
  let isMissing = false;
  try {
    const database = await openDB(databaseName, undefined, {
      // Opening a missing database creates it, and only its member may create a disk.
      upgrade: (_database, _before, _after, transaction) => {
        isMissing = true;
        transaction.done.catch(() => {});
        transaction.abort();
      },
      // Another context deletes this database: close it, so that the deletion can proceed.
      blocking: (_current, _blocked, event) => (event.target as IDBDatabase).close(),
    });
    try {
      if (!database.objectStoreNames.contains("chunks")) return new Map();
      const { store } = database.transaction("chunks", "readonly");
      const [keys, values] = await Promise.all([store.getAllKeys(), store.getAll()]);
      const assembled = assembleFiles(keys, values);
      if (assembled.kind === "failed") throw new Failure(TAB_REASONS.notRead(assembled.why));
      return new Map(assembled.files.map(({ file, bytes }) => [file, bytes]));
    } finally {
      database.close();
    }
  } catch (error) {
    if (isMissing) return new Map();
    if (error instanceof DOMException) {
      throw new Failure(TAB_REASONS.notRead(describeStorageError(error)));
    }
    throw error;
  }
}
