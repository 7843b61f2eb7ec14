/// <reference lib="dom" />
// IndexedDB on the simulated event loop, with the failures that browsers have.

import * as fake from "fake-indexeddb";
import type { EventLoop } from "./event_loop.ts";

export class TabStorage {
  readonly factory: IDBFactory = new fake.IDBFactory();
  /** The durability that each writing transaction asked for. */
  readonly durabilities = new Set<string | undefined>();
  /** Writes to the database with this name fail. */
  failing: string | null = null;
  /** Whether the browser's quota is used up for snapshot files. */
  isTight = false;
  readonly #loop: EventLoop;
  readonly #connections = new Set<IDBDatabase>();
  /** Work that waits while the storage is silent. */
  #held: (() => void)[] | null = null;
  #lastTaskMs = 0;

  constructor(loop: EventLoop) {
    this.#loop = loop;
  }

  /** Stops responding until the returned function is called. */
  silence(): () => void {
    const held = this.#held = [];
    return () => {
      this.#held = null;
      for (const task of held) this.#schedule(task);
    };
  }

  /** Does what "Clear site data" does. */
  async clear(): Promise<void> {
    const databases = await this.factory.databases();
    for (const database of this.#connections) fake.forceCloseDatabase(database as never);
    for (const { name } of databases) this.factory.deleteDatabase(name!);
  }

  globals(): Record<string, unknown> {
    const ifAlive = (ask: () => IDBOpenDBRequest) =>
      this.#loop.realm.isAlive ? ask() : new fake.IDBOpenDBRequest();
    return {
      ...Object.fromEntries(Object.entries(fake).filter(([name]) => name.startsWith("IDB"))),
      // The library runs its tasks through this.
      setImmediate: (task: () => void) => this.#schedule(task),
      indexedDB: {
        open: (name: string, version?: number) => ifAlive(() => this.#open(name, version)),
        deleteDatabase: (name: string) => ifAlive(() => this.factory.deleteDatabase(name)),
        databases: () => new Promise((resolve) => this.#schedule(() => resolve(this.factory.databases()))),
      },
    };
  }

  #schedule(task: () => void): void {
    const loop = this.#loop;
    if (this.#held !== null) return void this.#held.push(task);
    this.#lastTaskMs = Math.max(this.#lastTaskMs, loop.nowMs + 0.1 + loop.delays.messageMs() / 2);
    loop.at(this.#lastTaskMs, task, loop.browser);
  }

  /** A connection closes with its realm, and its events run there. */
  #open(name: string, version?: number): IDBOpenDBRequest {
    const loop = this.#loop, { realm } = loop;
    const bound = <T extends EventTarget>(target: T): T => {
      const dispatch = target.dispatchEvent.bind(target);
      return Object.assign(target, {
        dispatchEvent: (event: Event) => loop.within(realm, () => dispatch(event)),
      });
    };
    const request = this.factory.open(name, version);
    request.addEventListener("success", () => {
      const database = bound(request.result), begin = database.transaction.bind(database);
      if (!realm.isAlive) return database.close();
      this.#connections.add(database);
      realm.onEnd.push(() => {
        this.#connections.delete(database);
        database.close();
      });
      database.transaction = (
        stores: string | string[],
        mode?: IDBTransactionMode,
        options?: IDBTransactionOptions,
      ) => {
        if (mode === "readwrite") {
          if (name === this.failing) throw new DOMException("I/O error", "UnknownError");
          this.durabilities.add(options?.durability);
        }
        const transaction = bound(begin(stores, mode, options));
        if (this.isTight) abortAtSnapshot(transaction);
        return transaction;
      };
    });
    return request;
  }
}

/** As in browsers, an exceeded quota aborts the transaction when it commits. */
function abortAtSnapshot(transaction: IDBTransaction): void {
  if (!transaction.objectStoreNames.contains("chunks")) return;
  const store = transaction.objectStore("chunks"), put = store.put.bind(store);
  store.put = (value, key) => {
    if (String(key).startsWith("snap/")) {
      transaction.commit = () =>
        (transaction as unknown as { _abort(name: string): void })._abort("QuotaExceededError");
    }
    return put(value, key);
  };
}
