// The changes of one revision. They are read from the store's history when they are needed, because they may
// be many.

import type { KeyText } from "./key_text.ts";
import type { KvRecord } from "./record.ts";
import type { ChangeNumber } from "./record_page.ts";
import type { KvEvent } from "./requests.ts";
import type { RevisionLog } from "./revision_log.ts";

/** Valid until the next request is applied. */
export class Changes {
  readonly #log: RevisionLog;
  readonly #first: ChangeNumber;
  readonly count: number;
  /**
   * The changes divide into parts with ascending keys, each of which begins at one of these positions. A
   * deletion has one part, however many keys it deletes.
   */
  readonly partStarts: readonly number[];

  constructor(log: RevisionLog, first: ChangeNumber, count: number, partStarts: readonly number[]) {
    this.#log = log;
    this.#first = first;
    this.count = count;
    this.partStarts = partStarts;
  }

  keyAt(position: number): KeyText {
    return this.recordAt(position).key;
  }

  recordAt(position: number): KvRecord {
    return this.#log.record(this.#first + position);
  }

  events(): KvEvent[] {
    return Array.from({ length: this.count }, (_, i) => eventOf(this.#log.record(this.#first + i)));
  }
}

export function eventOf(record: KvRecord): KvEvent {
  return { kind: record.isDeletion ? "delete" : "put", kv: record.kv };
}
