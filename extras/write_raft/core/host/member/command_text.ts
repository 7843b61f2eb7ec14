// Encodes commands for the student's code as a readable label plus the bytes in hex: "x=7 #0a0c…". The code
// treats the text as opaque, so every member can decode it into the entry's bytes.

import { fromHex, toHex, utf8 } from "#core/base/bytes.ts";
import { entryLabel } from "#core/member/facts/entry_labels.ts";
import type { CommandText } from "./interface.ts";

const MARK = " #";
const texts = new WeakMap<Uint8Array, CommandText>();

export function commandTextOf(data: Uint8Array): CommandText {
  if (data.length === 0) return "";
  let text = texts.get(data);
  if (text === undefined) {
    const label = entryLabel({ index: 0, term: 0, kind: "normal", data }, []);
    texts.set(data, text = `${label}${MARK}${toHex(data)}`);
  }
  return text;
}

/** The bytes of a command. A text that no client sent is a command that changes nothing. */
export function commandBytesOf(text: CommandText): Uint8Array {
  if (text === "") return utf8("");
  const at = text.lastIndexOf(MARK);
  const hex = text.slice(at + MARK.length);
  return at >= 0 && /^([0-9a-f]{2})+$/.test(hex) ? fromHex(hex) : utf8(text);
}

/** The command's readable label, without its bytes. */
export function shownCommand(text: CommandText): string {
  const at = text.lastIndexOf(MARK);
  return at < 0 ? text : text.slice(0, at);
}
