// Names a lease or a watch by its keys.

import { beginning, keyText } from "../../base/printed_key.ts";
import { isSingleKey, keyBytesOf, type KeySpan, type KeyText } from "../kv/key_text.ts";
import { KEY_BYTES_MAX, type KeyName } from "./client_report.ts";

/** The name of sorted keys, given the first and the last. */
export function nameOfKeys(first: KeyText, last: KeyText): KeyName {
  let length = 0;
  while (length < Math.min(first.length, KEY_BYTES_MAX) && first[length] === last[length]) length += 1;
  if (length === first.length) return { key: first, isPrefix: first !== last };
  const whole = beginning(keyBytesOf(first.slice(0, length + 1)), length);
  return { key: first.slice(0, whole.length), isPrefix: true };
}

export function nameOfRange(span: KeySpan): KeyName {
  const isAll = span.from === "\0" && !isSingleKey(span);
  return { key: isAll ? "" : span.from, isPrefix: !isSingleKey(span) };
}

/** Safe in a terminal and in a page. A prefix that does not end with a slash gets an asterisk. */
export function nameText({ key, isPrefix }: KeyName): string {
  return keyText(keyBytesOf(key)) + (isPrefix && !key.endsWith("/") ? "*" : "");
}
