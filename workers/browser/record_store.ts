/// <reference lib="dom" />
// Stores records of a visitor in this browser, each under a key, in a small database that all tabs share.

import { type IDBPDatabase, openDB } from "idb";
import { describeStorageError } from "./disk/indexeddb_disk.ts";
import { askToKeep } from "./keep_storage.ts";
import { openedInTime, withStorageDeadline } from "./deadline.ts";
import { Failure } from "#core/base/reason.ts";

/** The store for the progress in the lessons, the exam and the gallery. */
export const PROGRESS = { database: "flotilla-learn", table: "progress", durability: "default" } as const;
/** The store for the student's code. A write is complete only when it is on the disk. */
export const CODE = { database: "flotilla-write", table: "code", durability: "strict" } as const;
export type RecordPlace = typeof PROGRESS | typeof CODE;

/** Every method rejects with a `Failure` that gives the reason in plain words. */
export class RecordStore {
  readonly #place: RecordPlace;
  #database: IDBPDatabase | null = null;

  constructor(place: RecordPlace) {
    this.#place = place;
  }

  readAll(): Promise<ReadonlyMap<string, unknown>> {
    return this.#use(async (database) => {
      const { store } = database.transaction(this.#place.table);
      const [keys, values] = await withStorageDeadline(Promise.all([store.getAllKeys(), store.getAll()]));
      return new Map(keys.map((key, at) => [String(key), values[at]]));
    });
  }

  /** Reads a record and writes what `change` makes of it in one transaction, so no other tab writes in between. */
  async update<T>(key: string, change: (stored: unknown) => T): Promise<T> {
    const { table, durability } = this.#place;
    const record = await this.#use(async (database) => {
      const transaction = database.transaction(table, "readwrite", { durability });
      let isAbandoned = false;
      const write = async () => {
        const stored = await transaction.store.get(key);
        if (isAbandoned) return;
        const changed = change(stored);
        await transaction.store.put(changed, key);
        return changed;
      };
      // The caller repeats a write that has missed its deadline, so this one must not happen as well.
      const [changed] = await withStorageDeadline(Promise.all([write(), transaction.done]))
        .finally(() => isAbandoned = true);
      return changed!;
    });
    void askToKeep();
    return record;
  }

  /** After a failure, the next use connects again: the browser closes connections, as when it clears a site. */
  async #use<T>(work: (database: IDBPDatabase) => Promise<T>): Promise<T> {
    try {
      return await work(this.#database ??= await this.#connect());
    } catch (error) {
      this.#disconnect();
      throw error instanceof Failure ? error : new Failure(describeStorageError(error));
    }
  }

  #connect(): Promise<IDBPDatabase> {
    return openedInTime(openDB(this.#place.database, 1, {
      upgrade: (fresh) => void fresh.createObjectStore(this.#place.table),
      blocking: () => this.#disconnect(),
      terminated: () => this.#disconnect(),
    }));
  }

  #disconnect(): void {
    this.#database?.close();
    this.#database = null;
  }
}
