// Finds the long values that the history of keys holds, by their content.

import { equalBytes } from "../../base/bytes.ts";
import { crc32c } from "../../base/crc32c.ts";
import type { RecordPage } from "../kv/record_page.ts";
import { LONG_BYTES_MIN, type ValuePlace } from "./long_bytes.ts";

export class ValueIndex {
  readonly #known = new WeakSet<RecordPage>();
  /** The values of the newest pages and of those before, by their checksums. */
  #places: readonly ReadonlyMap<number, ValuePlace>[] = [];

  /** Adds the pages that are new. They must be full. */
  add(pages: Iterable<RecordPage>): void {
    const places = new Map<number, ValuePlace>();
    for (const page of pages) {
      if (this.#known.has(page)) continue;
      this.#known.add(page);
      for (let slot = 0; slot < page.count; slot++) {
        if (page.sizeAt(slot) < LONG_BYTES_MIN) continue;
        places.set(crc32c(page.recordAt(slot).value), { page, slot });
      }
    }
    // Keep the previous batch too: a lagging member may still send its values.
    if (places.size > 0) this.#places = [places, ...this.#places.slice(0, 1)];
  }

  readonly find = (value: Uint8Array): ValuePlace | null => {
    const check = crc32c(value);
    for (const places of this.#places) {
      const place = places.get(check);
      if (place !== undefined && equalBytes(place.page.recordAt(place.slot).value, value)) return place;
    }
    return null;
  };
}
