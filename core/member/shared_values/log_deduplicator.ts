// Reduces the memory of the in-memory log, which keeps applied entries for slow followers. Their values are
// also in the key history, so the entries are changed to refer to those copies.

import type { LogIndex } from "../../base/ids.ts";
import type { Member } from "../member.ts";
import { holdLong, LONG_BYTES_MIN, longBytesOf } from "./long_bytes.ts";
import { ValueSearch } from "./value_search.ts";

/** After growing by this much, the history has new pages. */
const GROWTH_BYTES = 512 * 1024;

export class LogDeduplicator {
  readonly #member: Member;
  readonly #search = new ValueSearch();
  /** The next entry to examine. */
  #next: LogIndex = 0;
  #historyBytes = 0;

  constructor(member: Member) {
    this.#member = member;
  }

  /** Call this between steps of the member. Most calls do nothing. */
  lighten(): void {
    const { machine: { kv }, applied, firstIndex } = this.#member;
    if (Math.abs(kv.heldBytes - this.#historyBytes) < GROWTH_BYTES) return;
    this.#historyBytes = kv.heldBytes;
    for (let index = Math.max(this.#next, firstIndex); index <= applied; index++) {
      const entry = this.#member.entryAt(index);
      if (entry.kind !== "normal" || longBytesOf(entry) !== null || entry.data.length < LONG_BYTES_MIN) {
        continue;
      }
      holdLong(entry, "data", this.#search.add(entry.data, true));
    }
    this.#next = applied + 1;
    this.#search.settle(kv.capture().log.pages.slice(0, -1));
  }
}
