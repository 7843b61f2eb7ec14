// Excerpts of the revision log, for readers that outlast a compaction. A compaction replaces every page that loses a
// record, so a whole copy of the log would soon be a second store. An excerpt shares the pages that it needs most of,
// and copies its records out of the others.

import { GarbageTotals } from "./garbage.ts";
import { type ChangeNumber, firstIndex, RecordPage } from "./record_page.ts";
import type { RevisionLogState } from "./revision_log.ts";

/** The changes of a log that a reader still needs. */
export interface Selection {
  readonly log: RevisionLogState;
  /** Each is in the log, or is 0 for none. */
  readonly numbers: Iterable<ChangeNumber>;
  /** All changes from this one up to the log's `newestNumber` are needed too. */
  readonly from?: ChangeNumber;
}

/** For each slot of a page, 1 if its record is needed. */
type Marks = Map<RecordPage, Uint8Array>;

/**
 * One read-only log for each selection. A record that several of them need is held once.
 * @param neededShareMin a page of which less is needed is not shared.
 */
export function excerptsOf(selections: readonly Selection[], neededShareMin = 1 / 2): RevisionLogState[] {
  const marks: Marks = new Map();
  const pageLists = selections.map((selection) => markPages(selection, marks));
  const reduced = new Map([...marks].map(([page, slots]) => [page, reduce(page, slots, neededShareMin)]));
  return selections.map(({ log }, at) => withPages(log, pageLists[at]!.map((page) => reduced.get(page)!)));
}

/** @returns the pages that hold the selection, in order. */
function markPages({ log, numbers, from = Infinity }: Selection, marks: Marks): RecordPage[] {
  const { pages } = log;
  const indexOf = (number: ChangeNumber) =>
    firstIndex(pages.length, (at) => pages[at]!.firstNumber > number) - 1;
  const used = new Set<RecordPage>();
  const slotsOf = (page: RecordPage) => {
    used.add(page);
    if (!marks.has(page)) marks.set(page, new Uint8Array(page.count));
    return marks.get(page)!;
  };
  for (const number of numbers) {
    if (number === 0) continue;
    const page = pages[indexOf(number)]!;
    slotsOf(page)[page.slotFrom(number)] = 1;
  }
  for (const page of pages.slice(Math.max(0, indexOf(from)))) {
    const [slot, endSlot] = [page.slotFrom(from), page.slotFrom(log.newestNumber + 1)];
    if (slot < endSlot) slotsOf(page).fill(1, slot, endSlot);
  }
  return [...used].sort((a, b) => a.firstNumber - b.firstNumber);
}

/** The page itself if that wastes little, or else a copy of its marked records. */
function reduce(page: RecordPage, slots: Uint8Array, neededShareMin: number): RecordPage {
  const neededBytes = slots.reduce((sum, mark, slot) => mark === 0 ? sum : sum + page.heldBytesAt(slot), 0);
  // A borrowed page would keep a whole snapshot in memory.
  if (!page.isBorrowed && neededBytes >= neededShareMin * page.heldBytes) return page;
  const copy = new RecordPage();
  for (let slot = 0; slot < slots.length; slot++) if (slots[slot] === 1) copy.addCopy(page, slot);
  copy.close();
  return copy;
}

function withPages(log: RevisionLogState, pages: readonly RecordPage[]): RevisionLogState {
  // The last page may have grown since the log was copied.
  const countIn = (page: RecordPage) => page.slotFrom(log.newestNumber + 1);
  return {
    ...log,
    pages,
    lastPageCount: pages.length === 0 ? 0 : countIn(pages.at(-1)!),
    recordCount: pages.reduce((sum, page) => sum + countIn(page), 0),
    garbage: new GarbageTotals().capture(),
  };
}
