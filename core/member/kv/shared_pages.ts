// One copy of the history for several stores that apply the same log, such as the recorded members of a
// cluster.

import type { RecordPage } from "./record_page.ts";
import type { KvStoreState } from "./tables.ts";

/**
 * Lets pages with equal records use the same memory.
 * @returns the full ones, each once.
 */
export function sharePages(stores: Iterable<KvStoreState>): Iterable<RecordPage> {
  const full = new Set<RecordPage>();
  for (const { log: { pages } } of stores) {
    for (let i = 0; i < pages.length - 1; i++) full.add(pages[i]!);
    // A part of a snapshot would keep all of it in memory.
    if (pages.at(-1)?.isBorrowed) pages.at(-1)!.leaveBuffer();
  }
  const known = new Map<string, RecordPage>();
  for (const page of full) {
    const name = `${page.revisionAt(0)} ${page.count} ${page.sizeBytes}`;
    const same = known.get(name);
    if (same !== undefined && page.shareWith(same)) continue;
    page.leaveBuffer();
    known.set(name, page);
  }
  return known.values();
}
