// Finds the changes of a span of keys through the key index, without reading those of other keys.

import type { KeySpan } from "./key_text.ts";
import type { ChangeNumber } from "./record_page.ts";
import type { KvTables } from "./tables.ts";

/** The cost of visiting a key and a version. Reading a change of the history costs 1. */
const KEY_WORK = 1 / 16;
const VERSION_WORK = 1 / 2;
/** A lookup cannot pause, so it gives up after a few milliseconds. */
const WORK_MAX = 8_192;

export interface SpanLookup {
  /** In order. Null if the span has so many keys or changes that reading the history is the better way. */
  readonly numbers: readonly ChangeNumber[] | null;
  readonly work: number;
}

/** @param from must lie after the compacted revision. */
export function lookUpChanges({ index, log }: KvTables, span: KeySpan, from: ChangeNumber): SpanLookup {
  const unreadCount = log.newestNumber + 1 - from;
  const workMax = Math.min(WORK_MAX, unreadCount / 2);
  const numbers: ChangeNumber[] = [];
  let work = 0;
  const isComplete = index.everyIn(span, (newest) => {
    work += KEY_WORK;
    if (work > workMax) return false;
    if (Math.abs(newest) < from) return true;
    const versions = log.versionsFrom(newest, from, Math.floor((workMax - work) / VERSION_WORK));
    if (versions === null) return false;
    work += versions.length * VERSION_WORK;
    for (const number of versions) numbers.push(number);
    return true;
  });
  return isComplete ? { numbers: numbers.sort((a, b) => a - b), work } : { numbers: null, work: workMax };
}
