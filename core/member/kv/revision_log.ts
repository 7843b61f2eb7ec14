// All changes that are not compacted, in their order, like etcd's "key" bucket. The versions of a key are
// linked from the newest to the oldest that compaction has left. A deletion stays in the chain and separates
// two lives of the key (etcd's "generations").
//
//   index["foo"] -> 9 put v2 -> 7 put v1 -> 5 deleted -> 4 put v2 -> 2 put v1
//                   `-------- jump -------------------> 5 ...
//
// Every version also has a jump far back, by the rule of Myers' "applicative random-access stack" (1983):
// finding the version at an old revision takes O(log versions) steps, and adding one takes O(1).

import { violated } from "../../base/assert.ts";
import type { Revision } from "../../base/ids.ts";
import { type Garbage, GarbageTotals, type GarbageTotalsState } from "./garbage.ts";
import type { KvRecord } from "./record.ts";
import { keyValueSize, type NewVersion, writeKeyValue } from "./record_codec.ts";
import {
  type ChangeNumber,
  firstIndex,
  PAGE_BYTES_MAX,
  RecordPage,
  type VersionLinks,
} from "./record_page.ts";
import type { RevisionPlace } from "./revision.ts";

/**
 * Bytes that a bbolt page needs for one of etcd's records beside its value: the element's header and the
 * revision.
 */
const RECORD_OVERHEAD_BYTES = 16 + 17;
/** Compaction joins pages that are smaller. */
const SMALL_PAGE_BYTES_MAX = PAGE_BYTES_MAX / 4;

/**
 * The log and its copies share their pages. Only the last page still grows, and each log remembers how much
 * of it is its own.
 */
export interface RevisionLogState {
  readonly pages: readonly RecordPage[];
  readonly lastPageCount: number;
  readonly newestNumber: ChangeNumber;
  readonly recordCount: number;
  readonly addedBytes: number;
  readonly heldBytes: number;
  readonly garbage: GarbageTotalsState;
}

interface PageSlots {
  readonly page: RecordPage;
  readonly firstSlot: number;
  readonly endSlot: number;
}

export class RevisionLog {
  readonly #pages: RecordPage[];
  /** Number of records in the last page that belong to this log. */
  #lastPageCount: number;
  #newestNumber: ChangeNumber;
  #recordCount: number;
  #addedBytes: number;
  #heldBytes: number;
  readonly #garbage: GarbageTotals;

  constructor(state?: RevisionLogState) {
    this.#pages = state?.pages.slice() ?? [];
    this.#lastPageCount = state?.lastPageCount ?? 0;
    this.#newestNumber = state?.newestNumber ?? 0;
    this.#recordCount = state?.recordCount ?? 0;
    this.#addedBytes = state?.addedBytes ?? 0;
    this.#heldBytes = state?.heldBytes ?? 0;
    this.#garbage = new GarbageTotals(state?.garbage);
  }

  /** A frozen copy. It copies the list of pages only. */
  capture(): RevisionLogState {
    return {
      pages: this.#pages.slice(),
      lastPageCount: this.#lastPageCount,
      newestNumber: this.#newestNumber,
      recordCount: this.#recordCount,
      addedBytes: this.#addedBytes,
      heldBytes: this.#heldBytes,
      garbage: this.#garbage.capture(),
    };
  }

  /** Without its sign. */
  get newestNumber(): ChangeNumber {
    return this.#newestNumber;
  }

  get recordCount(): number {
    return this.#recordCount;
  }

  /** Bytes of these records in etcd's database, without those that a compaction has yet to remove. */
  get sizeBytes(): number {
    return this.#addedBytes - this.#garbage.compactedBytes;
  }

  /** The same with them. */
  get heldBytes(): number {
    return this.#heldBytes;
  }

  /** Total bytes of all records ever added. Compaction does not reduce it. */
  get addedBytes(): number {
    return this.#addedBytes;
  }

  /** The revision in which the newest `sizeBytes` of records begin, or a slightly older one; 0 if there are fewer. */
  revisionBefore(sizeBytes: number): Revision {
    let leftBytes = sizeBytes;
    return this.#pages.findLast((page) => (leftBytes -= page.sizeBytes) < 0)?.revisionAt(0) ?? 0;
  }

  /**
   * Adds a new version of a key.
   * @param older the key's newest version until now, 0 for none.
   * @returns its number.
   */
  add(kv: NewVersion, sub: number, older: ChangeNumber): ChangeNumber {
    const place = { main: kv.modRevision, sub, isDeletion: kv.isDeletion };
    const sizeBytes = keyValueSize(kv);
    const { page, start, number } = this.#add(place, sizeBytes, older);
    writeKeyValue(page.bytes, start, kv);
    return number;
  }

  /** Adds a copy of a record that was read from elsewhere. */
  addRecord(record: KvRecord, older: ChangeNumber): ChangeNumber {
    const { modRevision: main, sub, isDeletion } = record;
    const { page, start, number } = this.#add({ main, sub, isDeletion }, record.sizeBytes(), older);
    record.copyInto(page.bytes, start);
    return number;
  }

  /**
   * Adds a record of a snapshot. The log uses the snapshot's bytes, which must not change any more, until a
   * compaction copies what is left of them.
   */
  borrowRecord(record: KvRecord, older: ChangeNumber): ChangeNumber {
    const number = this.#nextNumber(record.isDeletion);
    const links = this.#linksOnto(older, number);
    let page = this.#pages.at(-1);
    if (!page?.borrow(record, links)) {
      page = new RecordPage(page);
      page.borrow(record, links);
      this.#pages.push(page);
    }
    this.#count(page, record.sizeBytes(), links);
    return number;
  }

  #add(place: RevisionPlace, sizeBytes: number, older: ChangeNumber) {
    const number = this.#nextNumber(place.isDeletion);
    const links = this.#linksOnto(older, number);
    const page = this.#pageFor(sizeBytes);
    const start = page.add(place, sizeBytes, links);
    this.#count(page, sizeBytes, links);
    return { page, start, number };
  }

  #nextNumber(isDeletion: boolean): ChangeNumber {
    this.#newestNumber += 1;
    return isDeletion ? -this.#newestNumber : this.#newestNumber;
  }

  #count(page: RecordPage, sizeBytes: number, { number, older }: VersionLinks): void {
    this.#lastPageCount = page.count;
    this.#recordCount += 1;
    this.#addedBytes += RECORD_OVERHEAD_BYTES + sizeBytes;
    this.#heldBytes += RECORD_OVERHEAD_BYTES + sizeBytes;
    this.#garbage.add(number, this.#garbageOf(older, number < 0 ? sizeBytes : null));
  }

  /** @param deletionBytes the size of the change if it is a deletion. */
  #garbageOf(older: ChangeNumber, deletionBytes: number | null): Garbage {
    return {
      supersededBytes: older > 0 ? RECORD_OVERHEAD_BYTES + this.sizeOf(older) : 0,
      deletionBytes: deletionBytes === null ? 0 : RECORD_OVERHEAD_BYTES + deletionBytes,
    };
  }

  /** The last page, or a new one. */
  #pageFor(sizeBytes: number): RecordPage {
    const last = this.#pages.at(-1);
    // The page cannot be appended to: a copy of this log has extended it, or it belongs to a snapshot. Its
    // replacement ends at the same record as on a member without this snapshot, so that recorded members can
    // share pages.
    const isOthers = last !== undefined && last.count !== this.#lastPageCount;
    if (last !== undefined && (isOthers || (last.isBorrowed && last.hasRoomFor(sizeBytes)))) {
      const own = new RecordPage(last);
      for (let slot = 0; slot < this.#lastPageCount; slot++) own.addCopy(last, slot);
      this.#pages[this.#pages.length - 1] = own;
      return this.#pageFor(sizeBytes);
    }
    if (last?.hasRoomFor(sizeBytes)) return last;
    // A copy that ends here must not continue on it, because it is no longer the last page of this log.
    last?.close();
    const page = new RecordPage(last);
    this.#pages.push(page);
    return page;
  }

  #linksOnto(older: ChangeNumber, number: ChangeNumber): VersionLinks {
    const before = this.#linksOf(older);
    const near = before && this.#linksOf(before.jump);
    // Two equal jumps in a row are joined into one, so that the jump lengths follow a skew-binary number.
    if (near && near.jump !== 0 && near.jumpLength === before.jumpLength) {
      return { number, older, jump: near.jump, jumpLength: 1 + before.jumpLength + near.jumpLength };
    }
    return { number, older, jump: older, jumpLength: 1 };
  }

  /** Null when there is no such change any more. */
  #linksOf(number: ChangeNumber): VersionLinks | null {
    if (number === 0) return null;
    const page = this.#pages[this.#pageIndexOf(number)];
    const slot = page?.slotFrom(number) ?? 0;
    return page && slot < page.count && page.numberAt(slot) === Math.abs(number) ? page.linksAt(slot) : null;
  }

  /** Index of the page that may hold this number; -1 before the first page. */
  #pageIndexOf(number: ChangeNumber): number {
    const sought = Math.abs(number), last = this.#pages.length - 1;
    return last >= 0 && this.#pages[last]!.firstNumber <= sought ? last : this.#searchPage(sought);
  }

  #searchPage(sought: ChangeNumber): number {
    return firstIndex(this.#pages.length, (index) => this.#pages[index]!.firstNumber > sought) - 1;
  }

  /** The change with this number, which must be in the log. */
  record(number: ChangeNumber): KvRecord {
    const page = this.#pages[this.#pageIndexOf(number)];
    if (page === undefined) violated(`no change ${number}`);
    const slot = page.slotFrom(number);
    if (!(slot < page.count && page.numberAt(slot) === Math.abs(number))) violated(`no change ${number}`);
    return page.recordAt(slot);
  }

  /** Size of a change's mvccpb.KeyValue, which takes less time than to read it. */
  sizeOf(number: ChangeNumber): number {
    const page = this.#pages[this.#pageIndexOf(number)];
    if (page === undefined) violated(`no change ${number}`);
    return page.sizeAt(page.slotFrom(number));
  }

  /**
   * The number of the first change after `revision`, or infinity. A reader at this revision sees those before
   * it.
   */
  endOf(revision: Revision): ChangeNumber {
    const last = this.#pages.at(-1);
    const isNewest = last === undefined || last.revisionAt(this.#lastPageCount - 1) <= revision;
    return isNewest ? Infinity : this.#searchEnd(revision);
  }

  #searchEnd(revision: Revision): ChangeNumber {
    const index = firstIndex(this.#pages.length, (index) => this.#pages[index]!.revisionAt(0) > revision) - 1;
    const page = this.#pages[index];
    if (page !== undefined) {
      const slot = page.slotAfter(revision);
      if (slot < this.#countOf(index)) return page.numberAt(slot);
    }
    return this.#pages[index + 1]?.firstNumber ?? Infinity;
  }

  /**
   * The version in force after the changes before `end`.
   * @param newest the newest version of a key.
   * @returns 0 when the key did not exist then, or when that version is compacted.
   */
  versionBefore(newest: ChangeNumber, end: ChangeNumber): ChangeNumber {
    let number = newest;
    while (Math.abs(number) >= end) {
      const links = this.#linksOf(number);
      if (links === null) return 0;
      number = Math.abs(links.jump) >= end ? links.jump : links.older;
    }
    return Math.max(0, number);
  }

  /**
   * The version in force before the revision of this change; 0 when the key did not exist, or when it is
   * compacted.
   */
  versionBeforeRevision(number: ChangeNumber, revision: Revision): ChangeNumber {
    let older = this.#linksOf(number)?.older ?? 0;
    while (older > 0) {
      const page = this.#pages[this.#pageIndexOf(older)], slot = page?.slotFrom(older) ?? 0;
      if (page === undefined || slot >= page.count || page.numberAt(slot) !== older) return 0;
      if (page.revisionAt(slot) !== revision) return older;
      // A transaction may change a key twice.
      older = page.linksAt(slot).older;
    }
    return 0;
  }

  /**
   * The numbers of a key's versions from `from` on, in order and without signs; null when they are more than
   * `countMax`.
   * @param newest the newest version of the key, 0 for none.
   */
  versionsFrom(newest: ChangeNumber, from: ChangeNumber, countMax: number): ChangeNumber[] | null {
    const numbers: ChangeNumber[] = [];
    let links = this.#linksOf(newest);
    while (links !== null && links.number >= from) {
      if (numbers.length === countMax) return null;
      numbers.push(links.number);
      links = this.#linksOf(links.older);
    }
    return numbers.reverse();
  }

  /** The puts before `before` that the changes from `from` up to `end` have overwritten or deleted. */
  *supersededFrom(from: ChangeNumber, end: ChangeNumber = Infinity, before = from): Generator<ChangeNumber> {
    for (const { page, firstSlot, endSlot } of this.slotsBetween(from, end)) {
      for (let slot = firstSlot; slot < endSlot; slot++) {
        const { older } = page.linksAt(slot);
        if (older > 0 && older < before) yield older;
      }
    }
  }

  /** The sum of `sizeOf` over the changes from `from` up to `end`. */
  sizeBetween(from: ChangeNumber, end: ChangeNumber): number {
    let sizeBytes = 0;
    for (const { page, firstSlot, endSlot } of this.slotsBetween(from, end)) {
      for (let slot = firstSlot; slot < endSlot; slot++) sizeBytes += page.sizeAt(slot);
    }
    return sizeBytes;
  }

  /** The changes from `from` up to `end`, page by page, for work that need not decode them. */
  *slotsBetween(from: ChangeNumber, end: ChangeNumber): Generator<PageSlots> {
    for (let index = Math.max(0, this.#pageIndexOf(from)); index < this.#pages.length; index++) {
      const page = this.#pages[index]!;
      if (page.firstNumber >= end) return;
      yield {
        page,
        firstSlot: page.slotFrom(from),
        endSlot: Math.min(this.#countOf(index), page.slotFrom(end)),
      };
    }
  }

  /** The changes from this number on, in order. The log must not change meanwhile. */
  *records(from: ChangeNumber = 0): Generator<readonly [ChangeNumber, KvRecord]> {
    for (let index = Math.max(0, this.#pageIndexOf(from)); index < this.#pages.length; index++) {
      const page = this.#pages[index]!, count = this.#countOf(index);
      for (let slot = page.slotFrom(from); slot < count; slot++) {
        yield [page.numberAt(slot), page.recordAt(slot)];
      }
    }
  }

  /** All records as in a snapshot, in parts of any size. */
  *encoded(): Generator<Uint8Array> {
    for (const [index, page] of this.#pages.entries()) yield page.encoded(this.#countOf(index));
  }

  /** Takes all that a compaction will remove off `sizeBytes`. Call this before its first `sift`. */
  beginCompaction(compaction: { readonly end: ChangeNumber; readonly deletionsFrom: ChangeNumber }): void {
    this.#garbage.compact(compaction, (from, end) => this.#garbageBetween(from, end));
  }

  *#garbageBetween(from: ChangeNumber, end: ChangeNumber): Generator<Garbage> {
    for (const [number, record] of this.records(from)) {
      if (number >= end) return;
      yield this.#garbageOf(this.#linksOf(number)!.older, record.isDeletion ? record.sizeBytes() : null);
    }
  }

  /**
   * Removes the records that `isKept` refuses, from the number `from` on, page by page until it has asked for
   * `countMax` records or more.
   * @returns the number to continue from, or infinity at the end, and how many records it has seen.
   */
  sift(
    from: ChangeNumber,
    countMax: number,
    isKept: (record: KvRecord, number: ChangeNumber) => boolean,
  ): { readonly next: ChangeNumber; readonly seenCount: number } {
    const first = Math.max(0, this.#pageIndexOf(from));
    const sifted: RecordPage[] = [];
    /** The last of `sifted`, if it is a new page. */
    let copy: RecordPage | null = null;
    let index = first, seenCount = 0;
    for (; index < this.#pages.length && seenCount < countMax; index++) {
      const page = this.#pages[index]!, count = this.#countOf(index);
      const kept: number[] = [];
      for (let slot = 0; slot < count; slot++) {
        const record = page.recordAt(slot);
        if (isKept(record, page.numberAt(slot))) kept.push(slot);
        else this.#forget(record);
      }
      seenCount += count;
      if (kept.length === page.count && page.sizeBytes >= SMALL_PAGE_BYTES_MAX && !page.isBorrowed) {
        sifted.push(page);
        copy = null;
        continue;
      }
      for (const slot of kept) {
        if (!copy?.hasRoomFor(page.recordAt(slot).sizeBytes())) sifted.push(copy = new RecordPage());
        copy.addCopy(page, slot);
      }
    }
    this.#pages.splice(first, index - first, ...sifted);
    const last = this.#pages.at(-1);
    for (const page of sifted) if (page !== last) page.close();
    const isDone = first + sifted.length === this.#pages.length;
    if (isDone) this.#lastPageCount = last?.count ?? 0;
    return { next: isDone ? Infinity : this.#pages[first + sifted.length]!.firstNumber, seenCount };
  }

  #forget(record: KvRecord): void {
    this.#recordCount -= 1;
    this.#heldBytes -= RECORD_OVERHEAD_BYTES + record.sizeBytes();
  }

  #countOf(pageIndex: number): number {
    return pageIndex === this.#pages.length - 1 ? this.#lastPageCount : this.#pages[pageIndex]!.count;
  }
}
