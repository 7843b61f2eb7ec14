/// <reference lib="dom" />
// Stores records of a visitor in this browser, each under a key, in a small database of their own.

import { type IDBPDatabase, openDB } from "idb";
import { describeStorageError } from "./disk/indexeddb_disk.ts";
import { askToKeep } from "./keep_storage.ts";
import { openedInTime, withStorageDeadline } from "./deadline.ts";
import { Failure, type Reason } from "#core/base/reason.ts";

/** The store for lesson progress. */
export const PROGRESS = { database: "flotilla-learn", table: "progress" } as const;
/** The store for the student's code. */
export const CODE = { database: "flotilla-write", table: "code" } as const;
export type RecordPlace = typeof PROGRESS | typeof CODE;

/** Highest number of records that are read: lessons, exercises, and whatever later versions add. */
const RECORD_COUNT_MAX = 200;

export type OpenedRecords =
  | { readonly kind: "open"; readonly store: RecordStore; readonly records: ReadonlyMap<string, unknown> }
  /** `why` is a clause in plain words. */
  | { readonly kind: "failed"; readonly why: Reason };

export class RecordStore {
  readonly #database: IDBPDatabase;
  readonly #table: string;

  static async open({ database: name, table }: RecordPlace): Promise<OpenedRecords> {
    try {
      const database = await openedInTime(openDB(name, 1, {
        upgrade: (fresh) => {
          fresh.createObjectStore(table);
        },
        blocking: (_current, _blocked, event) => (event.target as IDBDatabase).close(),
      }));
      const { store } = database.transaction(table);
      const [keys, values] = await withStorageDeadline(
        Promise.all([store.getAllKeys(null, RECORD_COUNT_MAX), store.getAll(null, RECORD_COUNT_MAX)]),
      );
      const records = new Map<string, unknown>(keys.map((key, at) => [String(key), values[at]]));
      return { kind: "open", store: new RecordStore(database, table), records };
    } catch (error) {
      return { kind: "failed", why: describeStorageError(error) };
    }
  }

  private constructor(database: IDBPDatabase, table: string) {
    this.#database = database;
    this.#table = table;
  }

  /** Rejects with the reason when the browser cannot store it. */
  async save(key: string, record: unknown): Promise<void> {
    try {
      await withStorageDeadline(this.#database.put(this.#table, record, key));
    } catch (error) {
      throw new Failure(describeStorageError(error));
    }
    void askToKeep();
  }
}
