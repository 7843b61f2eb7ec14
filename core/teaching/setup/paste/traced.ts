// Traced text remembers the offset in the pasted text of each of its characters. A value keeps these offsets
// through quotes, variables and aliases, so that a fault can be marked and corrected where it was written.
//
// A part of a value may be unresolved, such as `$HOST` in a paste that never sets HOST. That part stays in the
// text between two marks, and raises a doubt only if a result depends on it.

import { CannotTell } from "../cannot_tell.ts";

export interface Traced {
  readonly text: string;
  /** One offset for each character; -1 for a character that is not in the paste. */
  readonly at: readonly number[];
  /** Where a whole word or scalar is written, with its quotes. */
  readonly written?: Span;
}

/** A range of offsets in the paste. `to` is exclusive. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

/** Encloses an expansion whose value the paste does not give. It is a noncharacter, so no text needs it. */
const UNRESOLVED_MARK = "\uffff";
/** A `$(…)` in a here-document is read twice, so marks may be nested. */
const AFTER_MARK = /(?<=\uffff)[^\uffff]+/g;
/** Replaces each blank in an unresolved part, so that `$(hostname -s)` stays one word for the next parser. */
const BLANK_IN_UNRESOLVED = "\ufffe";
/** Follows the `$` of an unresolved variable, so that the next parser does not expand it. */
const INERT_MARK = "\ufdd0";
const DOLLAR_OF_VARIABLE = /\$(?=[\w{])/g;

/** What shells, systemd and YAML skip. Unlike JavaScript, they keep a no-break space. */
const BLANKS = " \t\r\n";
/** What a parser drops between two words of a value. */
const BLANKS_AND_QUOTING = `${BLANKS}"'\\`;

/** Traces a part of the paste that begins at this offset. */
export function trace(text: string, from = 0): Traced {
  return { text, at: Array.from({ length: text.length }, (_, index) => from + index) };
}

/** For text that the check supplies itself, such as a default value. */
export function untraced(text: string): Traced {
  return { text, at: new Array<number>(text.length).fill(-1) };
}

export function slice({ text, at }: Traced, from: number, to?: number): Traced {
  return { text: text.slice(from, to), at: at.slice(from, to) };
}

/** @param separator is empty, or one character. */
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
  let from = 0;
  let to = text.length;
  while (from < to && BLANKS.includes(text[from]!)) from++;
  while (from < to && BLANKS.includes(text[to - 1]!)) to--;
  return slice(traced, from, to);
}

export function matches(traced: Traced, pattern: RegExp): Traced[] {
  const found = [...traced.text.matchAll(pattern)];
  return found.map((match) => slice(traced, match.index, match.index + match[0].length));
}

export function replace(traced: Traced, pattern: RegExp, by: (found: Traced) => Traced): Traced {
  const parts: Traced[] = [];
  let end = 0;
  for (const match of traced.text.matchAll(pattern)) {
    parts.push(slice(traced, end, match.index));
    end = match.index + match[0].length;
    parts.push(by(slice(traced, match.index, end)));
  }
  if (parts.length === 0) return traced;
  return { ...traced, ...join([...parts, slice(traced, end)]) };
}

/**
 * Traces a value that a parser has decoded from this source. Parsers drop quotes, escapes and indentation, so
 * each character of the value is the next such character of the source.
 */
export function decoded(text: string, source: Traced): Traced {
  const at: number[] = [];
  let next = 0;
  for (const character of text.split("")) {
    const found = source.text.indexOf(character, next);
    const isFoldedLineBreak = found >= 0 && character === " " && containsWord(source.text.slice(next, found));
    const isInSource = found >= 0 && !isFoldedLineBreak;
    at.push(isInSource ? source.at[found]! : -1);
    if (isInSource) next = found + 1;
  }
  return { text, at };
}

/** YAML folds a line break into a space. That space must not be traced to one beyond the next word. */
function containsWord(skipped: string): boolean {
  return skipped.split("").some((character) => !BLANKS_AND_QUOTING.includes(character));
}

/** Records that the value is written as `source`, which includes its quotes. */
export function writtenAs(value: Traced, source: Traced): Traced {
  const from = startOf(source);
  const to = endOf(source);
  return from < 0 || to <= from ? value : { ...value, written: { from, to } };
}

export function startOf({ at, written }: Traced): number {
  return written?.from ?? at.find((offset) => offset >= 0) ?? -1;
}

export function endOf({ at }: Traced): number {
  const last = at.findLast((offset) => offset >= 0) ?? -1;
  return last + 1;
}

/** Marks an expansion, such as `$HOST`, whose value the paste does not give. */
export function unresolved(source: Traced): Traced {
  const oneWord = { text: source.text.replace(/\s/g, BLANK_IN_UNRESOLVED), at: source.at };
  const inert = replace(oneWord, DOLLAR_OF_VARIABLE, (dollar) => join([dollar, untraced(INERT_MARK)]));
  return join([untraced(UNRESOLVED_MARK), inert, untraced(UNRESOLVED_MARK)]);
}

export function hasUnresolved({ text }: Pick<Traced, "text">): boolean {
  return text.includes(UNRESOLVED_MARK);
}

/**
 * Returns the plain text.
 * @throws CannotTell if a part of it is unresolved.
 */
export function requireResolved(traced: Traced): string {
  if (!hasUnresolved(traced)) return traced.text;
  const [expansion = traced] = matches(traced, AFTER_MARK);
  throw new CannotTell("variable", withoutUnresolvedMarks(expansion.text), startOf(expansion));
}

export function withoutUnresolvedMarks(text: string): string {
  return text.replaceAll(UNRESOLVED_MARK, "").replaceAll(INERT_MARK, "").replaceAll(BLANK_IN_UNRESOLVED, " ");
}
