// The content of the form in the keys pane, as bytes. A value that was read from a key, or written to it,
// belongs to that key. It leaves the form together with the key, so that a put never writes another key's
// value.

import { base64Encode } from "@bufbuild/protobuf/wire";
import { isPlainText } from "#core/base/printed_key.ts";
import { bytesOf, encodeKey, shownKey, shownValue } from "./key_bytes.ts";
import type { KeyRow } from "../connection/responses.ts";

/** Longest value, in characters, that a form field receives. */
export const VALUE_LENGTH_MAX = 100_000;
const BYTE = /\\x[0-9a-f]{2}/i;

export class KeyForm {
  /** As keys are shown: \x01 is one byte. */
  key = $state("");
  value = $state("");
  /** The key has a value that is too long for the field. */
  isValueLeftOut = $state(false);
  /** The value is not plain text: the field shows it escaped, like a key. */
  #isBytes = $state(false);
  /** The revision at which the key had this value; null for a typed value that is not written yet. */
  #revision: number | null = null;

  /** The key in base64; empty when there is none. */
  get keyBytes(): string {
    return encodeKey(this.key);
  }

  /** The value in base64; null when it is too long for the field. */
  get valueBytes(): string | null {
    if (this.isValueLeftOut) return null;
    return this.#isBytes ? encodeKey(this.value) : base64Encode(new TextEncoder().encode(this.value));
  }

  /** An escaped byte (\x01) from a field in which it is read as one byte; null when there is none. */
  get byteExample(): string | null {
    return BYTE.exec(this.#isBytes ? `${this.key} ${this.value}` : this.key)?.[0] ?? null;
  }

  /** @param hasValue whether the row was read with its value. */
  choose(row: KeyRow, hasValue: boolean): void {
    this.key = shownKey(row.key, Infinity);
    this.#loadValue(row, hasValue);
  }

  typeKey(text: string): void {
    this.key = text;
    if (this.#revision !== null) this.typeValue("");
  }

  typeValue(text: string): void {
    this.value = text;
    this.#revision = null;
    this.isValueLeftOut = false;
    if (text === "") this.#isBytes = false;
  }

  /** The form's value was written to the key at this revision. */
  written(revision: number): void {
    this.#revision = revision;
  }

  /** Takes a newer value of the key from the cluster, unless the reader is typing another one. */
  follow(rows: readonly KeyRow[]): void {
    if (this.#revision === null) return;
    const key = this.keyBytes;
    const row = rows.find((one) => one.key === key);
    if (row !== undefined && row.modRevision > this.#revision) this.#loadValue(row, true);
  }

  #loadValue(row: KeyRow, hasValue: boolean): void {
    const isShort = hasValue && row.value.length < 2 * VALUE_LENGTH_MAX;
    const text = isShort ? shownValue(row.value, Infinity) : "";
    this.isValueLeftOut = !isShort || text.length > VALUE_LENGTH_MAX;
    this.value = this.isValueLeftOut ? "" : text;
    this.#isBytes = !this.isValueLeftOut && !isPlainText(bytesOf(row.value));
    this.#revision = row.modRevision;
  }
}
