// Consecutive changes of the store's history, packed into one buffer. An object per change would take more
// memory, and slow down garbage collection. Each change has the same layout as in a snapshot of the store:
//
//   main:8 sub:8 isDeletion:1 size:4 mvccpb.KeyValue (numbers are big-endian)

import { violated } from "../../base/assert.ts";
import { readUint32, readUint64, writeUint32, writeUint64 } from "../../base/big_endian.ts";
import { EMPTY_BYTES, equalBytes } from "../../base/bytes.ts";
import type { Revision } from "../../base/ids.ts";
import { KvRecord } from "./record.ts";
import type { RevisionPlace } from "./revision.ts";

export const RECORD_HEADER_BYTES = 8 + 8 + 1 + 4;
/** The offset of the size field in a record's header. */
const SIZE_OFFSET = 8 + 8 + 1;
/** Only a page with a single record may exceed this size. */
export const PAGE_BYTES_MAX = 256 * 1024;
const PAGE_RECORDS_MAX = 1024;
const FIRST_BYTES = 2 * 1024;
const FIRST_RECORDS = 32;
/** The fields of `VersionLinks`. */
const LINK_COUNT = 4;
/** A record's start and its links. */
const SLOT_BYTES = 4 * (1 + LINK_COUNT);
/** A page's object, and those of its three arrays. */
const OBJECT_BYTES = 1024;
const INT32_MAX = 2 ** 31 - 1;

/**
 * The number of a change: changes are counted from 1. The number of a deletion is negative, and 0 stands for
 * no change.
 */
export type ChangeNumber = number;

/** How a change is connected with the other versions of its key. */
export interface VersionLinks {
  readonly number: ChangeNumber;
  /** The version before. */
  readonly older: ChangeNumber;
  /** A version further back, or `older` itself. */
  readonly jump: ChangeNumber;
  /** Number of versions from this one back to `jump`. */
  readonly jumpLength: number;
}

export class RecordPage {
  #bytes: Uint8Array = EMPTY_BYTES;
  readonly #firstBytes: number;
  /** The index in `#bytes` after the last record. */
  #end = 0;
  #count = 0;
  /** A search reads this of many pages, and would miss the processor's cache twice more in `#links`. */
  #firstNumber: ChangeNumber = 0;
  /** What `encoded` has returned last, if it is in `#bytes`. */
  #encoded: Uint8Array | null = null;
  #isClosed = false;
  /** Whether the records are a part of a snapshot that was read. */
  #isBorrowed = false;
  /** Where each record begins. */
  #starts: Uint32Array;
  /**
   * The links of each record, with its own number first and unsigned. They have 32 bits until a number needs
   * more.
   */
  #links: Int32Array | Float64Array;

  /** @param before the page that this one continues. It shows how much room is needed. */
  constructor(before?: RecordPage) {
    const recordCount = Math.min(PAGE_RECORDS_MAX, FIRST_RECORDS + (before?.count ?? 0));
    this.#firstBytes = before === undefined ? FIRST_BYTES : Math.min(PAGE_BYTES_MAX, before.#bytes.length);
    this.#starts = new Uint32Array(recordCount);
    this.#links = new Int32Array(recordCount * LINK_COUNT);
  }

  get count(): number {
    return this.#count;
  }

  /** Size of the records. */
  get sizeBytes(): number {
    return this.#count === 0 ? 0 : this.#end - this.#starts[0]!;
  }

  /** The memory that the page takes, with its unused room. Of a snapshot, only its own part counts. */
  get heldBytes(): number {
    const bufferBytes = this.#isBorrowed ? this.sizeBytes : this.#bytes.length;
    return OBJECT_BYTES + bufferBytes + this.#starts.length * SLOT_BYTES;
  }

  /** One record's part of `heldBytes`. */
  heldBytesAt(slot: number): number {
    return SLOT_BYTES + RECORD_HEADER_BYTES + this.sizeAt(slot);
  }

  /** Whether the page keeps other bytes in memory than its own. */
  get isBorrowed(): boolean {
    return this.#isBorrowed;
  }

  get firstNumber(): ChangeNumber {
    return this.#firstNumber;
  }

  /** Nothing is added to a closed page, so it keeps no room for more. */
  close(): void {
    this.#isClosed = true;
    const roomBytes = this.#bytes.length - this.#end;
    if (this.#isBorrowed || roomBytes <= this.#end / 16) return;
    this.#bytes = this.#bytes.slice(0, this.#end);
    this.#encoded = null;
  }

  hasRoomFor(keyValueBytes: number): boolean {
    return !this.#isClosed && (this.#count === 0 || !this.#isFullFor(keyValueBytes));
  }

  #isFullFor(keyValueBytes: number): boolean {
    return this.sizeBytes + RECORD_HEADER_BYTES + keyValueBytes > PAGE_BYTES_MAX ||
      this.#count === PAGE_RECORDS_MAX;
  }

  /** Holds the records. Another buffer takes its place when the page grows. */
  get bytes(): Uint8Array {
    return this.#bytes;
  }

  /**
   * Adds a change.
   * @returns the index in `bytes` where the caller must write its mvccpb.KeyValue.
   */
  add(place: RevisionPlace, keyValueBytes: number, links: VersionLinks): number {
    const header = this.#end, start = header + RECORD_HEADER_BYTES;
    this.#makeRoom(start + keyValueBytes);
    writeUint64(this.#bytes, header, place.main);
    writeUint64(this.#bytes, header + 8, place.sub);
    this.#bytes[header + 16] = Number(place.isDeletion);
    writeUint32(this.#bytes, header + SIZE_OFFSET, keyValueBytes);
    this.#addSlot(header, start + keyValueBytes, links);
    return start;
  }

  /**
   * Adds a record by reference to the snapshot that contains it.
   * @returns false if it does not follow the previous record in the same snapshot, or if the page is full.
   */
  borrow(record: KvRecord, links: VersionLinks): boolean {
    const header = record.start - RECORD_HEADER_BYTES;
    if (this.#count === 0) {
      this.#bytes = record.bytes;
      this.#isBorrowed = true;
    } else {
      const isNext = this.#isBorrowed && this.#bytes === record.bytes && this.#end === header;
      if (!isNext || this.#isFullFor(record.sizeBytes())) return false;
    }
    this.#addSlot(header, record.end, links);
    return true;
  }

  #addSlot(start: number, end: number, links: VersionLinks): void {
    if (this.#count === this.#starts.length) this.#makeSlots();
    const slot = this.#count++, at = slot * LINK_COUNT, number = Math.abs(links.number);
    if (number > INT32_MAX && this.#links instanceof Int32Array) this.#links = new Float64Array(this.#links);
    if (slot === 0) this.#firstNumber = number;
    this.#end = end;
    this.#starts[slot] = start;
    this.#links[at] = number;
    this.#links[at + 1] = links.older;
    this.#links[at + 2] = links.jump;
    this.#links[at + 3] = links.jumpLength;
  }

  #makeRoom(sizeBytes: number): void {
    if (sizeBytes <= this.#bytes.length) return;
    const roomBytes = Math.max(this.#firstBytes, Math.min(PAGE_BYTES_MAX, 2 * this.#bytes.length));
    const bytes = new Uint8Array(Math.max(sizeBytes, roomBytes));
    bytes.set(this.#bytes.subarray(0, this.#end));
    this.#bytes = bytes;
    this.#encoded = null;
  }

  #makeSlots(): void {
    const recordCount = Math.min(PAGE_RECORDS_MAX, 2 * this.#count);
    const Links = this.#links instanceof Int32Array ? Int32Array : Float64Array;
    this.#starts = grown(this.#starts, new Uint32Array(recordCount));
    this.#links = grown(this.#links, new Links(recordCount * LINK_COUNT));
  }

  /**
   * Uses the memory of a page with the same records, so that only one copy of them remains. Nothing may be
   * added to either of them any more.
   * @returns false when the records differ.
   */
  shareWith(page: RecordPage): boolean {
    if (page.#bytes !== this.#bytes) {
      if (page.#count !== this.#count || !equalBytes(page.encoded(page.#count), this.encoded(this.#count))) {
        return false;
      }
      this.#bytes = page.#bytes;
      this.#encoded = page.#encoded;
      this.#end = page.#end;
      this.#starts = page.#starts;
    }
    this.#links = equalOf(this.#links, page.#links, this.#count * LINK_COUNT);
    return true;
  }

  /** Copies the records if they are a small part of a large buffer, which may then be freed. */
  leaveBuffer(): void {
    const start = this.#starts[0] ?? 0, sizeBytes = this.sizeBytes;
    if (this.#bytes.buffer.byteLength <= 2 * sizeBytes) return;
    this.#bytes = this.#bytes.slice(start, this.#end);
    this.#encoded = null;
    this.#starts = this.#starts.map((at) => at - start);
    this.#end = sizeBytes;
  }

  /** Adds a record of another page. */
  addCopy(page: RecordPage, slot: number): void {
    const from = page.startAt(slot), sizeBytes = page.sizeAt(slot);
    const start = this.add(page.placeAt(slot), sizeBytes, page.linksAt(slot));
    this.#bytes.set(page.#bytes.subarray(from, from + sizeBytes), start);
  }

  /** The slot of the first record with this number or a higher one; `count` when there is none. */
  slotFrom(number: ChangeNumber): number {
    const sought = Math.abs(number);
    // Numbers have gaps only after a compaction.
    const guess = sought - this.firstNumber;
    return guess < this.#count && this.numberAt(guess) === sought ? guess : this.#searchSlot(sought);
  }

  #searchSlot(sought: ChangeNumber): number {
    return firstIndex(this.#count, (slot) => this.numberAt(slot) >= sought);
  }

  /** The slot of the first record after `revision`; `count` when there is none. */
  slotAfter(revision: Revision): number {
    return firstIndex(this.#count, (slot) => this.revisionAt(slot) > revision);
  }

  /** Without its sign. */
  numberAt(slot: number): ChangeNumber {
    return this.#links[slot * LINK_COUNT]!;
  }

  revisionAt(slot: number): Revision {
    return readUint64(this.#bytes, this.#starts[slot]!);
  }

  placeAt(slot: number): RevisionPlace {
    return readPlace(this.#bytes, this.#starts[slot]!);
  }

  /** Where the record's mvccpb.KeyValue begins in `bytes`. */
  startAt(slot: number): number {
    return this.#starts[slot]! + RECORD_HEADER_BYTES;
  }

  /** Size of the record's mvccpb.KeyValue. */
  sizeAt(slot: number): number {
    return readUint32(this.#bytes, this.#starts[slot]! + SIZE_OFFSET);
  }

  linksAt(slot: number): VersionLinks {
    const links = this.#links, at = slot * LINK_COUNT;
    return { number: links[at]!, older: links[at + 1]!, jump: links[at + 2]!, jumpLength: links[at + 3]! };
  }

  /** The first `count` records, as in a snapshot. The same view as the last time if they are the same. */
  encoded(count: number): Uint8Array {
    const start = this.#starts[0]!, end = count === this.#count ? this.#end : this.#starts[count]!;
    const last = this.#encoded;
    if (last?.length === end - start) return last;
    return this.#encoded = this.#bytes.subarray(start, end);
  }

  recordAt(slot: number): KvRecord {
    const record = readRecord(this.#bytes, this.#starts[slot]!);
    if (record === null) violated(`record ${slot} of a page cannot be read`);
    return record;
  }
}

/** The end of the record that begins at `start` with its header. */
export function endOfRecord(bytes: Uint8Array, start: number): number {
  return start + RECORD_HEADER_BYTES + readUint32(bytes, start + SIZE_OFFSET);
}

/** The record that begins at `start` with its header, or null when its mvccpb.KeyValue is invalid. */
export function readRecord(bytes: Uint8Array, start: number): KvRecord | null {
  const place = readPlace(bytes, start);
  return KvRecord.read(place, bytes, start + RECORD_HEADER_BYTES, endOfRecord(bytes, start));
}

function readPlace(bytes: Uint8Array, start: number): RevisionPlace {
  return {
    main: readUint64(bytes, start),
    sub: readUint64(bytes, start + 8),
    isDeletion: bytes[start + 16] !== 0,
  };
}

/** `theirs` if both begin with the same numbers, else `ours`. */
function equalOf<T extends Int32Array | Float64Array>(ours: T, theirs: T, count: number): T {
  if (ours === theirs) return ours;
  for (let at = 0; at < count; at++) if (ours[at] !== theirs[at]) return ours;
  return theirs;
}

function grown<T extends Uint32Array | Int32Array | Float64Array>(from: T, to: T): T {
  to.set(from);
  return to;
}

/** Binary search for the first index at which `holds` becomes true. Returns `count` if it never does. */
export function firstIndex(count: number, holds: (index: number) => boolean): number {
  let low = 0, high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (holds(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
