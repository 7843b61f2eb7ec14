// The code that the visitor has written, for all exercises.

import { askToKeep } from "#workers/browser/keep_storage.ts";
import {
  asCodeRecord,
  type CodeRecord,
  type CodeVersion,
  isNewerRecord,
  newRecord,
  withVersion,
} from "./code_record.ts";
import { CODE } from "#workers/browser/record_store.ts";
import { type Change, standingOf, StoredRecords } from "#web/kit/stored_records.svelte.ts";

export class SavedCode extends StoredRecords<CodeRecord> {
  /** The browser has not agreed to keep what is stored. */
  mayBeCleared = $state(false);

  constructor() {
    super(CODE, (value) => isNewerRecord(value) ? "newer" : asCodeRecord(value));
  }

  stateOf(key: string): ReturnType<typeof standingOf> {
    return standingOf(this.records.get(key));
  }

  /** Gives an exercise its record, unless it has one. */
  begin(key: string, start: string): void {
    this.#save(key, (record) => record ?? newRecord({ code: start, kind: "starter", atMs: null }));
  }

  /** Called at every key press: the browser may close the tab at any time. For `edited`, see `withVersion`. */
  write(key: string, version: CodeVersion, edited: string | null): void {
    this.#save(key, (record) => withVersion(record, { version, edited }));
  }

  /** Adds to what has passed. Call it after `begin` or `write`. */
  pass(key: string, { done = false, parts = [] }: Partial<Pick<CodeRecord, "done" | "parts">>): void {
    const known = this.records.get(key)!;
    this.#save(key, (record = known) => ({
      ...record,
      done: record.done || done,
      parts: [...new Set([...record.parts, ...parts])],
    }));
  }

  #save(key: string, change: Change<CodeRecord>): void {
    void this.change(key, change).then(async (isStored) => {
      if (isStored) this.mayBeCleared = !await askToKeep();
    });
  }
}

let savedCode: SavedCode | null = null;

/** One instance for the visit: other pages may ask what is done. */
export function savedCodeOfVisitor(): SavedCode {
  return savedCode ??= new SavedCode();
}
