// JSON like that of Go's encoder: bytes as base64, 64-bit integers as digits, and "<", ">" and "&" escaped.
// It is written as bytes, because the strings for 50,000 pairs would take longer than the whole request.

import { copyInto, fromUtf8, utf8 } from "../../base/bytes.ts";

export type GoJson =
  | string
  | number
  | bigint
  | boolean
  | null
  | Uint8Array
  | readonly GoJson[]
  | { readonly [name: string]: GoJson | undefined };

/** The names of fields must need no escapes. */
export function goJsonBytes(value: GoJson): Uint8Array {
  const writer = new JsonWriter();
  writer.value(value);
  return writer.written;
}

export function goJson(value: GoJson): string {
  return fromUtf8(goJsonBytes(value));
}

/** For a field that Go leaves out when it has its zero value. (json:",omitempty") */
export function unlessEmpty<T extends GoJson>(value: T): T | undefined {
  const isEmpty = value === 0 || value === 0n || value === "" || value === false ||
    ((Array.isArray(value) || value instanceof Uint8Array) && value.length === 0);
  return isEmpty ? undefined : value;
}

const BASE64 = utf8("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/");
const PADDING = 0x3d;

class JsonWriter {
  #bytes = new Uint8Array(256);
  #at = 0;

  get written(): Uint8Array {
    return this.#bytes.subarray(0, this.#at);
  }

  value(value: GoJson): void {
    if (typeof value === "string") this.#string(value);
    else if (value === null || typeof value !== "object") this.#ascii(String(value));
    else if (value instanceof Uint8Array) this.#base64(value);
    else if (Array.isArray(value)) this.#list(value);
    else this.#fields(value as Readonly<Record<string, GoJson | undefined>>);
  }

  #list(items: readonly GoJson[]): void {
    this.#ascii("[");
    for (let at = 0; at < items.length; at++) {
      if (at > 0) this.#ascii(",");
      this.value(items[at]!);
    }
    this.#ascii("]");
  }

  #fields(fields: Readonly<Record<string, GoJson | undefined>>): void {
    let isFirst = true;
    this.#ascii("{");
    for (const name in fields) {
      const field = fields[name];
      if (field === undefined) continue;
      this.#ascii(isFirst ? '"' : ',"');
      this.#ascii(name);
      this.#ascii('":');
      this.value(field);
      isFirst = false;
    }
    this.#ascii("}");
  }

  #string(text: string): void {
    const bytes = utf8(JSON.stringify(text).replace(/[<>&\u2028\u2029]/g, unicodeEscape));
    this.#at = copyInto(this.#room(bytes.length), this.#at, bytes);
  }

  #base64(bytes: Uint8Array): void {
    this.#ascii('"');
    const { length } = bytes, into = this.#room(4 * Math.ceil(length / 3));
    let at = this.#at;
    for (let from = 0; from < length; from += 3) {
      const hasSecond = from + 1 < length, hasThird = from + 2 < length;
      const bits = bytes[from]! << 16 | (hasSecond ? bytes[from + 1]! << 8 : 0) |
        (hasThird ? bytes[from + 2]! : 0);
      into[at++] = BASE64[bits >>> 18]!;
      into[at++] = BASE64[bits >>> 12 & 63]!;
      into[at++] = hasSecond ? BASE64[bits >>> 6 & 63]! : PADDING;
      into[at++] = hasThird ? BASE64[bits & 63]! : PADDING;
    }
    this.#at = at;
    this.#ascii('"');
  }

  #ascii(text: string): void {
    const into = this.#room(text.length);
    for (let at = 0; at < text.length; at++) into[this.#at++] = text.charCodeAt(at);
  }

  /** The buffer, with room for this many more bytes. */
  #room(moreBytes: number): Uint8Array {
    if (this.#at + moreBytes <= this.#bytes.length) return this.#bytes;
    const larger = new Uint8Array(2 * (this.#at + moreBytes));
    larger.set(this.written);
    return this.#bytes = larger;
  }
}

function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
}
