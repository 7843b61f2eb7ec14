// Keyed records of a learner's work, which all tabs of the browser share.
//
// A tab never writes a record from its memory. It passes a change, which is applied to the stored record inside
// one transaction. Until that has succeeded, the change waits, and `records` shows it on top of what is stored.

import { SvelteMap } from "svelte/reactivity";
import { Failure, type Reason, reasonOf } from "#core/base/reason.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import { type RecordPlace, RecordStore } from "#workers/browser/record_store.ts";

/** Checks a stored value: null if it is no record, "newer" if a later version of the page wrote it. */
type ReadRecord<T> = (value: unknown, key: string) => T | "newer" | null;
/** It runs more than once, and on records that other tabs have changed, so it must be pure. */
export type Change<T> = (record: T | undefined) => T;

export class StoredRecords<T> {
  /** Why some change is not stored, as a clause; null while storing works. */
  error: Reason | null = $state.raw(null);
  readonly ready: Promise<void>;
  readonly #records = new SvelteMap<string, T>();
  readonly #read: ReadRecord<T>;
  readonly #convert: (records: Map<string, T>) => void;
  readonly #store: RecordStore;
  readonly #channel: BroadcastChannel;
  /** The records as they were last read or written. */
  readonly #stored = new Map<string, T>();
  readonly #waiting = new Map<string, readonly Change<T>[]>();
  readonly #listeners = new Set<() => void>();
  /** Reads and writes take turns, so that an older result never replaces a newer one. */
  #turn: Promise<void> = Promise.resolve();
  #isReadDue = false;

  /** @param convert brings records of older releases up to date where that takes more than one of them. */
  constructor(
    place: RecordPlace,
    read: ReadRecord<T>,
    convert: (records: Map<string, T>) => void = () => {},
  ) {
    this.#read = read;
    this.#convert = convert;
    this.#store = new RecordStore(place);
    this.#channel = new BroadcastChannel(place.database);
    this.#channel.onmessage = () => void this.#refresh();
    // A frozen page gets no messages.
    document.addEventListener(
      "visibilitychange",
      () => void (document.hidden ? this.retry() : this.#refresh()),
    );
    this.ready = this.#refresh();
  }

  get records(): ReadonlyMap<string, T> {
    return this.#records;
  }

  /**
   * Calls `listener` whenever the records may have taken in another tab's changes.
   * @returns a function that ends this.
   */
  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Stores the changes that are waiting. */
  retry(): Promise<void> {
    return this.#inTurn(() => this.#writeWaiting());
  }

  /** Changes `records` at once. Resolves with whether the change was stored. */
  protected async change(key: string, change: Change<T>): Promise<boolean> {
    this.#waiting.set(key, [...this.#waiting.get(key) ?? [], change]);
    this.#records.set(key, change(this.#records.get(key)));
    await this.retry();
    return !this.#waiting.get(key)?.includes(change);
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    return this.#turn = this.#turn.then(work).catch((error) => void (this.error = reasonOf(error)));
  }

  #refresh(): Promise<void> {
    if (this.#isReadDue) return this.#turn;
    this.#isReadDue = true;
    return this.#inTurn(async () => {
      this.#isReadDue = false;
      for (const [key, value] of await this.#store.readAll()) {
        const record = this.#read(value, key);
        if (record !== null && record !== "newer") this.#stored.set(key, record);
      }
      this.#convert(this.#stored);
      for (const key of this.#stored.keys()) this.#show(key);
      if (this.#waiting.size === 0) this.error = null;
      this.#notify();
    });
  }

  async #writeWaiting(): Promise<void> {
    if (this.#waiting.size === 0) return;
    let failure: Reason | null = null;
    // One record that cannot be written must not hold up the others.
    for (const key of [...this.#waiting.keys()]) {
      await this.#write(key).catch((error) => failure = reasonOf(error));
    }
    this.error = failure;
    this.#notify();
  }

  async #write(key: string): Promise<void> {
    let count = 0;
    const record = await this.#store.update(key, (value) => {
      const stored = this.#read(value, key);
      if (stored === "newer") throw new Failure(TAB_REASONS.newerPage());
      count = this.#waiting.get(key)!.length;
      // If the browser has cleared the store meanwhile, this tab has the only copy.
      if (stored !== null) this.#stored.set(key, stored);
      this.#convert(this.#stored);
      return this.#withWaiting(key)!;
    });
    const later = this.#waiting.get(key)!.slice(count);
    if (later.length > 0) this.#waiting.set(key, later);
    else this.#waiting.delete(key);
    this.#stored.set(key, record);
    this.#show(key);
    this.#channel.postMessage(null);
  }

  #show(key: string): void {
    const record = this.#withWaiting(key)!;
    if (JSON.stringify(record) !== JSON.stringify(this.#records.get(key))) this.#records.set(key, record);
  }

  #withWaiting(key: string): T | undefined {
    const stored = this.#stored.get(key);
    return (this.#waiting.get(key) ?? []).reduce<T | undefined>((record, change) => change(record), stored);
  }

  #notify(): void {
    for (const listener of this.#listeners) listener();
  }
}

/** How far a learner is with something that can be finished. */
export function standingOf(record: { readonly done: boolean } | undefined): "new" | "begun" | "done" {
  if (record === undefined) return "new";
  return record.done ? "done" : "begun";
}
