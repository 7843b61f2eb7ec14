// Text that remembers where each of its characters stands in the paste. A value keeps this through quotes,
// variables and aliases, so that a fault can be marked and corrected where it was written.

import { CannotTell } from "../cannot_tell.ts";

export interface Traced {
  readonly text: string;
  /** One offset for each character; -1 for a character that is not in the paste. */
  readonly at: readonly number[];
  /** Where a whole word or scalar is written, with its quotes. */
  readonly written?: Span;
}

export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Encloses an expansion whose value the paste does not give. It is a noncharacter, so no text needs it. */
const HOLE = "\uffff";

export function trace(text: string): Traced {
  return { text, at: Array.from({ length: text.length }, (_, index) => index) };
}

export function untraced(text: string): Traced {
  return { text, at: new Array<number>(text.length).fill(-1) };
}

export function slice({ text, at }: Traced, from: number, to?: number): Traced {
  return { text: text.slice(from, to), at: at.slice(from, to) };
}

export function join(parts: readonly Traced[], separator = ""): Traced {
  const at: number[] = [];
  for (const [index, part] of parts.entries()) {
    if (index > 0 && separator !== "") at.push(-1);
    for (const offset of part.at) at.push(offset);
  }
  return { text: parts.map(({ text }) => text).join(separator), at };
}

export function trim(traced: Traced): Traced {
  const { text } = traced;
  return slice(traced, text.length - text.trimStart().length, text.trimEnd().length);
}

export function matches(traced: Traced, pattern: RegExp): Traced[] {
  return [...traced.text.matchAll(pattern)].map(({ 0: found, index }) =>
    slice(traced, index, index + found.length)
  );
}

export function replace(traced: Traced, pattern: RegExp, by: (found: Traced) => Traced): Traced {
  const parts: Traced[] = [];
  let end = 0;
  for (const { 0: found, index } of traced.text.matchAll(pattern)) {
    parts.push(slice(traced, end, index), by(slice(traced, index, index + found.length)));
    end = index + found.length;
  }
  return end === 0 ? traced : { ...traced, ...join([...parts, slice(traced, end)]) };
}

/** Traces a value that a parser has decoded from this source, by dropping quotes, escapes and indentation. */
export function decoded(text: string, source: Traced): Traced {
  let next = 0;
  const at = Array.from({ length: text.length }, (_, index) => {
    const found = source.text.indexOf(text[index]!, next);
    if (found < 0 || (text[index] === " " && /[^\s"'\\]/.test(source.text.slice(next, found)))) return -1;
    next = found + 1;
    return source.at[found]!;
  });
  return { text, at };
}

export function writtenAs(value: Traced, source: Traced): Traced {
  const from = startOf(source), last = source.at.findLast((offset) => offset >= 0) ?? -1;
  return from < 0 || last < from ? value : { ...value, written: { from, to: last + 1 } };
}

export function startOf({ at, written }: Traced): number {
  return written?.from ?? at.find((offset) => offset >= 0) ?? -1;
}

/** Stands for the unknown value of this expansion. It is an error only if something depends on it. */
export function hole(source: Traced): Traced {
  return join([untraced(HOLE), source, untraced(HOLE)]);
}

export function hasHole({ text }: Traced): boolean {
  return text.includes(HOLE);
}

/** @throws CannotTell if a part of the text is unknown. */
export function known(traced: Traced): string {
  const index = traced.text.indexOf(HOLE);
  if (index < 0) return traced.text;
  throw new CannotTell("variable", traced.text.split(HOLE)[1], traced.at[index + 1]);
}

export function withoutHoles(text: string): string {
  return text.replaceAll(HOLE, "");
}

/** Splits at white space outside quotes, and removes the quotes, as systemd and Compose do. */
export function quotedWords(line: Traced): Traced[] {
  return matches(line, /(?:[^ \t\n"'\\]|\\[^]|"(?:[^"\\]|\\[^])*"|'[^']*')+|["'\\]/g).map((word) => {
    if (/^["'\\]$/.test(word.text)) throw new CannotTell("syntax", word.text, startOf(word));
    const unescaped = (part: Traced) => replace(part, /\\[^]/g, (pair) => slice(pair, 1));
    const value = replace(word, /\\[^]|"(?:[^"\\]|\\[^])*"|'[^']*'/g, (part) => {
      if (part.text[0] === "\\") return slice(part, 1);
      return part.text[0] === '"' ? unescaped(slice(part, 1, -1)) : slice(part, 1, -1);
    });
    return writtenAs(value, word);
  });
}

/** `NAME=value` as a name and a value; null for any other text. */
export function assignmentIn(word: Traced): { readonly name: Traced; readonly value: Traced } | null {
  const length = /^[A-Za-z_]\w*(?==)/.exec(word.text)?.[0].length;
  return length === undefined ? null : { name: slice(word, 0, length), value: slice(word, length + 1) };
}
