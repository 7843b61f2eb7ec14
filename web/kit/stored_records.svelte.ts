// Keyed records of a visitor's progress. They are stored in the browser if it allows that, otherwise in
// memory.

import { SvelteMap } from "svelte/reactivity";
import { type Reason, reasonOf } from "#core/base/reason.ts";
import { TAB_REASONS } from "#workers/browser/reasons.ts";
import { type RecordPlace, RecordStore } from "#workers/browser/record_store.ts";

/** Checks a stored value: null if it is no record, "newer" if a later version of the page wrote it. */
type ReadRecord<T> = (value: unknown, key: string) => T | "newer" | null;

export class StoredRecords<T extends { readonly done: boolean }> {
  readonly records: SvelteMap<string, T> = new SvelteMap();
  /** Why nothing is stored, as a clause; null while storing works. */
  error: Reason | null = $state.raw(null);
  readonly ready: Promise<void>;
  #store: RecordStore | null = null;
  /** Keys of records written by a newer version of the page, which must not be overwritten. */
  readonly #newer = new Set<string>();

  constructor(place: RecordPlace, read: ReadRecord<T>) {
    this.ready = this.#open(place, read);
  }

  stateOf(key: string): "new" | "begun" | "done" {
    const record = this.records.get(key);
    return record === undefined ? "new" : record.done ? "done" : "begun";
  }

  /** Sets the record at once. Resolves with whether it was stored. */
  protected async put(key: string, record: T): Promise<boolean> {
    this.records.set(key, record);
    if (this.#store === null) return false;
    const error = this.#newer.has(key)
      ? TAB_REASONS.newerPage()
      : await this.#store.save(key, record).then(() => null, reasonOf);
    if (error !== null) this.error = error;
    return error === null;
  }

  async #open(place: RecordPlace, read: ReadRecord<T>): Promise<void> {
    const opened = await RecordStore.open(place);
    if (opened.kind === "failed") return void (this.error = opened.why);
    this.#store = opened.store;
    for (const [key, value] of opened.records) {
      const record = read(value, key);
      if (record === "newer") this.#newer.add(key);
      // A record that was made before the store was open takes precedence.
      else if (record !== null && !this.records.has(key)) this.records.set(key, record);
    }
  }
}
