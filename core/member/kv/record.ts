// One change of the store's history: a put or a deletion. The history holds it as etcd's database does, in
// the bytes of mvccpb.KeyValue. A record is a view of these bytes, made each time that the change is read.

import { concatBytes, copyInto, EMPTY_BYTES } from "../../base/bytes.ts";
import type { Revision } from "../../base/ids.ts";
import { type KeyText, keyTextOf } from "./key_text.ts";
import { endOfVarint, FIELD, readVarint, readVarint64 } from "./record_codec.ts";
import type { KeyValue, LeaseId } from "./requests.ts";
import type { RevisionPlace } from "./revision.ts";

export class KvRecord {
  readonly modRevision: Revision;
  /** The position of the change within its revision, from 0. */
  readonly sub: number;
  /** A deletion has nothing but a key and its place in history. */
  readonly isDeletion: boolean;
  /** Holds the record's mvccpb.KeyValue from `start` to `end`. */
  readonly bytes: Uint8Array;
  readonly start: number;
  readonly end: number;
  #createRevision = 0;
  #version = 0;
  #keyStart = 0;
  #keyEnd = 0;
  /** The field of the value, with its tag and its length. */
  #valueFieldStart: number;
  #valueStart: number;
  #valueEnd: number;
  #leaseStart = 0;
  #leaseEnd = 0;

  private constructor(place: RevisionPlace, bytes: Uint8Array, start: number, end: number) {
    this.modRevision = place.main;
    this.sub = place.sub;
    this.isDeletion = place.isDeletion;
    this.bytes = bytes;
    this.start = start;
    this.end = end;
    this.#valueFieldStart = end;
    this.#valueStart = end;
    this.#valueEnd = end;
  }

  /**
   * The record in the bytes from `start` to `end`, or null when they are invalid. Its place is not a part of
   * them.
   */
  static read(place: RevisionPlace, bytes: Uint8Array, start = 0, end = bytes.length): KvRecord | null {
    const record = new KvRecord(place, bytes, start, end);
    return record.#readFields() ? record : null;
  }

  #readFields(): boolean {
    const { bytes, end } = this;
    let modRevision = 0;
    for (let at = this.start; at < end;) {
      const tagAt = at;
      const tag = bytes[at++]!;
      const varintEnd = endOfVarint(bytes, at, end);
      if (varintEnd === null) return false;
      const varint = readVarint(bytes, at, varintEnd);
      if (tag === FIELD.key || tag === FIELD.value) {
        const fieldEnd = varintEnd + varint;
        if (fieldEnd > end) return false;
        if (tag === FIELD.key) {
          this.#keyStart = varintEnd;
          this.#keyEnd = fieldEnd;
        } else {
          this.#valueFieldStart = tagAt;
          this.#valueStart = varintEnd;
          this.#valueEnd = fieldEnd;
        }
        at = fieldEnd;
        continue;
      }
      if (tag === FIELD.lease) {
        this.#leaseStart = at;
        this.#leaseEnd = varintEnd;
      } else if (!Number.isSafeInteger(varint)) return false;
      else if (tag === FIELD.createRevision) this.#createRevision = varint;
      else if (tag === FIELD.modRevision) modRevision = varint;
      else if (tag === FIELD.version) this.#version = varint;
      else return false;
      at = varintEnd;
    }
    return this.isDeletion || this.isMark || (modRevision === this.modRevision && this.#version > 0);
  }

  /**
   * Whether this is no change of a key: `snapshot restore --bump-revision` writes an empty record, so that
   * the store continues from a later revision. etcd keeps it like a key without a name, which no client can
   * read, and hashes it.
   */
  get isMark(): boolean {
    return !this.isDeletion && this.start === this.end;
  }

  get key(): KeyText {
    return keyTextOf(this.bytes.subarray(this.#keyStart, this.#keyEnd));
  }

  get keyBytes(): number {
    return this.#keyEnd - this.#keyStart;
  }

  get value(): Uint8Array {
    return this.valueBytes === 0 ? EMPTY_BYTES : this.bytes.subarray(this.#valueStart, this.#valueEnd);
  }

  /** Within `bytes`. */
  get valueStart(): number {
    return this.#valueStart;
  }

  get valueBytes(): number {
    return this.#valueEnd - this.#valueStart;
  }

  get createRevision(): Revision {
    return this.#createRevision;
  }

  /** 0 for a deletion. */
  get version(): number {
    return this.#version;
  }

  get lease(): LeaseId {
    return this.#leaseEnd === 0 ? "" : readVarint64(this.bytes, this.#leaseStart, this.#leaseEnd);
  }

  /** The same change of a key that belongs to no lease. */
  withoutLease(): KvRecord {
    if (this.#leaseEnd === 0) return this;
    const { bytes, start, end, modRevision: main, sub, isDeletion } = this;
    const rest = concatBytes([
      bytes.subarray(start, this.#leaseStart - 1),
      bytes.subarray(this.#leaseEnd, end),
    ]);
    return KvRecord.read({ main, sub, isDeletion }, rest)!;
  }

  get kv(): KeyValue {
    return this.kvOf(false);
  }

  /** @param keysOnly without the value. */
  kvOf(keysOnly: boolean): KeyValue {
    return {
      key: this.bytes.subarray(this.#keyStart, this.#keyEnd),
      value: keysOnly ? EMPTY_BYTES : this.value,
      createRevision: this.#createRevision,
      modRevision: this.modRevision,
      version: this.#version,
      lease: this.lease,
    };
  }

  /**
   * Size of the record's mvccpb.KeyValue.
   * @param keysOnly without the value.
   */
  sizeBytes(keysOnly = false): number {
    return this.end - this.start - (keysOnly ? this.#valueEnd - this.#valueFieldStart : 0);
  }

  /**
   * Writes the record's mvccpb.KeyValue into `bytes`.
   * @returns the index after it.
   */
  copyInto(bytes: Uint8Array, at: number, keysOnly = false): number {
    if (!keysOnly) return copyInto(bytes, at, this.bytes.subarray(this.start, this.end));
    const afterHead = copyInto(bytes, at, this.bytes.subarray(this.start, this.#valueFieldStart));
    return copyInto(bytes, afterHead, this.bytes.subarray(this.#valueEnd, this.end));
  }
}
