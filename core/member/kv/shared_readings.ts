// Watches of the same keys usually wait at the same revision. Within one step, the first of them reads the
// history, and the others get the same events. A host can then encode those events once, too.

import type { Revision } from "../../base/ids.ts";
import type { KeyText } from "./key_text.ts";
import type { KvStore } from "./kv_store.ts";
import type { StoredEvents, WatchEvent } from "./stored_events.ts";
import type { WatchFilter } from "./watch_reading.ts";

/** Limits the search among watches that begin at the same key, but differ otherwise. */
const PER_KEY_COUNT_MAX = 8;

export interface SharedReading {
  readonly history: KvStore;
  readonly filter: WatchFilter;
  readonly from: Revision;
  /** The revision to continue from. */
  readonly next: Revision;
  /** Null if there are none. */
  readonly events: readonly WatchEvent[] | StoredEvents | null;
  /** What it took of the step. Each watch is charged the same, so that steps end where recorded runs have them. */
  readonly work: number;
}

/** The store must not change while this is used. */
export class SharedReadings {
  readonly #byKey = new Map<KeyText, SharedReading[]>();

  find(history: KvStore, filter: WatchFilter, from: Revision): SharedReading | undefined {
    return this.#byKey.get(filter.span.from)?.find((reading) =>
      reading.from === from && reading.history === history && isSameFilter(reading.filter, filter)
    );
  }

  add(reading: SharedReading): void {
    const key = reading.filter.span.from;
    const readings = this.#byKey.get(key) ?? [];
    this.#byKey.set(key, [reading, ...readings.slice(0, PER_KEY_COUNT_MAX - 1)]);
  }
}

function isSameFilter(a: WatchFilter, b: WatchFilter): boolean {
  return a.span.end === b.span.end && a.isSingle === b.isSingle && a.prevKv === b.prevKv &&
    a.noPut === b.noPut && a.noDelete === b.noDelete && a.fragmentBytes === b.fragmentBytes;
}
