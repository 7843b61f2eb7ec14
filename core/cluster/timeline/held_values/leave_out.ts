// The filter that replaces the marked items by numbered placeholders. Every write still takes place, so revisions,
// leases and the outcomes of transactions stay as they were.

import { compareBytes, concatBytes, EMPTY_BYTES, equalBytes, utf8 } from "#core/base/bytes.ts";
import { bytesOfKeyText, keyText, valueText } from "#core/base/printed_key.ts";
import { FROM_KEY_END, prefixEnd } from "#core/member/kv/requests.ts";
import type { Filter, KeyRange } from "./filter_writes.ts";
import { covers, type Held } from "./held.ts";
import { isOwnKey, PLACEHOLDER } from "./own_writes.ts";
import type { TypedItem } from "./typed_items.ts";

/** For a range without any key. */
const NO_KEY = utf8("(removed)");

export function withoutMarked(items: readonly TypedItem[], held: Held): Filter {
  const marked = items.filter(({ mark }) => mark !== null), kept = items.filter(({ mark }) => mark === null);
  const keptKeys = new Set(kept.filter(isOfOneKey).map(({ key }) => key));
  const keptRanges = new Set(
    kept.filter(isRange).map(({ kind, key, detail }) => `${key}\n${kind}\n${detail}`),
  );
  const keptStarts = new Set(kept.filter(isRange).map(({ key }) => key));
  const markedRanges = new Set(marked.filter(isRange).map(({ key }) => key));

  // The placeholders sort like their keys, so a range of those keys is a range of placeholders.
  const goneKeys = [...new Set(marked.filter(isOfOneKey).map(({ key }) => key))]
    .filter((key) => !keptKeys.has(key) && !isOwnKey(key)).map(bytesOfKeyText).sort(compareBytes);
  const keys = placeholders(goneKeys.map(keyText), held);
  const values = placeholders(
    marked.filter(({ kind }) => kind === "value").map(({ key, detail }) => `${key}\n${detail}`),
    held,
  );

  function stays({ key, rangeEnd }: KeyRange): boolean {
    const start = keyText(key), isPrefix = equalBytes(rangeEnd, prefixEnd(key));
    if (!markedRanges.has(start)) return true;
    const end = isPrefix || equalBytes(rangeEnd, FROM_KEY_END) ? null : keyText(rangeEnd);
    const isOwn = isOwnKey(start) && (isPrefix || isOwnKey(keyText(rangeEnd)));
    return isOwn || keptRanges.has(`${start}\n${isPrefix ? "prefix" : "range"}\n${end}`);
  }

  return {
    key: (key) => keys.get(keyText(key)) ?? key,
    value: (key, value) => values.get(`${keyText(key)}\n${valueText(value)}`) ?? value,
    rangeStart(key) {
      const start = keyText(key);
      return keptStarts.has(start) || isOwnKey(start) ? key : NO_KEY;
    },
    range(range) {
      const inside = goneKeys.filter((key) => covers(range, key)).map((key) => keys.get(keyText(key))!);
      const moved = inside.length === 0
        ? null
        : { key: inside[0]!, rangeEnd: concatBytes([inside.at(-1)!, FROM_KEY_END]) };
      if (!stays(range)) return [moved ?? { key: NO_KEY, rangeEnd: EMPTY_BYTES }];
      return moved === null || inside.every((key) => covers(range, key)) ? [range] : [range, moved];
    },
  };
}

function isOfOneKey({ kind }: TypedItem): boolean {
  return kind === "value" || kind === "key";
}

function isRange({ kind }: TypedItem): boolean {
  return kind === "prefix" || kind === "range";
}

/** The numbers follow those that an earlier Share has left in the run. */
function placeholders(names: readonly string[], { values }: Held): ReadonlyMap<string, Uint8Array> {
  const taken = [...values].flatMap(([key, ofKey]) => [key, ...ofKey])
    .reduce((most, text) => Math.max(most, Number(PLACEHOLDER.exec(text)?.groups?.number ?? 0)), 0);
  const width = String(taken + names.length).length;
  return new Map(
    names.map((name, at) => [name, utf8(`(removed ${String(taken + at + 1).padStart(width, "0")})`)]),
  );
}
