// The code that the visitor has written, for all exercises.

import { askToKeep } from "#workers/browser/keep_storage.ts";
import { asCodeRecord, CODE_RECORD_FORMAT, type CodeRecord, isNewerRecord } from "./code_record.ts";
import { CODE } from "#workers/browser/record_store.ts";
import { StoredRecords } from "#web/kit/stored_records.svelte.ts";

export class SavedCode extends StoredRecords<CodeRecord> {
  /** The browser has not agreed to keep what is stored. */
  mayBeCleared = $state(false);

  constructor() {
    super(CODE, (value) => isNewerRecord(value) ? "newer" : asCodeRecord(value));
  }

  /** Changes parts of a record. Called at every key press: the browser may close the tab at any time. */
  save(key: string, change: Partial<Omit<CodeRecord, "format">>): void {
    const before = this.records.get(key) ?? { format: CODE_RECORD_FORMAT, code: "", done: false };
    void this.put(key, { ...before, ...change }).then(async (isStored) => {
      if (isStored) this.mayBeCleared = !await askToKeep();
    });
  }
}

let savedCode: SavedCode | null = null;

/** One instance for the visit: other pages may ask what is done. */
export function savedCodeOfVisitor(): SavedCode {
  return savedCode ??= new SavedCode();
}
