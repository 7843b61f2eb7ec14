// Finds the edits that turn a value into another where its characters are written, which may be in several variables.

import { matches, slice, type Traced } from "../paste/traced.ts";
import type { Edit } from "./text_edits.ts";

/** A value is compared by its items, then by their words, and last by characters. */
const ITEM = /,|[^,]+/g;
const WORD = /[A-Za-z0-9]+|[^]/g;
const CHARACTER = /[^]/g;

/** Returns null if a part that differs is not written in one place. */
export function differenceEdits(old: Traced, value: string): Edit[] | null {
  return pairwise({ old, value }, ITEM, wordEdits) ?? wordEdits({ old, value });
}

interface Pair {
  readonly old: Traced;
  readonly value: string;
}

/** Whole words are replaced if possible, so that a missing digit is added to its variable, and not behind it. */
function wordEdits(pair: Pair): Edit[] | null {
  const differing = narrowed(pair, WORD);
  return pairwise(differing, WORD, (word) => replacement(word) ?? characterEdits(word)) ??
    replacement(differing) ?? characterEdits(differing);
}

function characterEdits(pair: Pair): Edit[] | null {
  return replacement(narrowed(pair, CHARACTER));
}

/** Edits each piece that differs, if both values have equally many. */
function pairwise(
  { old, value }: Pair,
  piece: RegExp,
  editsOf: (pair: Pair) => Edit[] | null,
): Edit[] | null {
  const [before, after] = [matches(old, piece), value.match(piece) ?? []];
  if (before.length !== after.length) return null;
  const edits = before.map((one, index) =>
    one.text === after[index] ? [] : editsOf({ old: one, value: after[index]! })
  );
  return edits.every((some) => some !== null) ? edits.flat() : null;
}

/** Drops the pieces at the start and the end that both have. One old piece stays, because it has the edit's offset. */
function narrowed({ old, value }: Pair, piece: RegExp): Pair {
  const [before, after] = [old.text.match(piece) ?? [], value.match(piece) ?? []];
  const droppedMax = Math.min(before.length - 1, after.length);
  let startCount = 0;
  while (startCount < droppedMax && before[startCount] === after[startCount]) startCount++;
  let endCount = 0;
  while (startCount + endCount < droppedMax && before.at(-1 - endCount) === after.at(-1 - endCount)) {
    endCount++;
  }
  const startLength = before.slice(0, startCount).join("").length;
  const endLength = before.slice(before.length - endCount).join("").length;
  return {
    old: slice(old, startLength, old.text.length - endLength),
    value: value.slice(startLength, value.length - endLength),
  };
}

function replacement({ old: { at }, value }: Pair): Edit[] | null {
  const from = at[0] ?? -1;
  const isContiguous = from >= 0 && at.every((offset, index) => offset === from + index);
  return isContiguous ? [{ from, to: from + at.length, text: value }] : null;
}
