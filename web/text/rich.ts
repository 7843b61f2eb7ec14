// A sentence with marks: bold words, and terms in their colours. Screen readers and the console get the same
// sentence without marks.

import { PHRASE_BREAK } from "#core/cluster/sentences/sentences.ts";

export interface Mark {
  readonly text: string;
  readonly bold?: true;
  /** A Raft term: shown as a chip with its colour and its number. */
  readonly term?: number;
}

export type Rich = readonly (string | Mark)[];

export { PHRASE_BREAK };

export function bold(text: string): Mark {
  return { text, bold: true };
}

export function termChip(text: string, term: number): Mark {
  return { text, term };
}

/** The first sentence, and what follows it. */
export function splitAfterSentence(rich: Rich): readonly [Rich, Rich] {
  const texts = rich.map((piece) => typeof piece === "string" ? piece : piece.text);
  const at = texts.findIndex((text) => /[.。]/.test(text));
  if (at < 0) return [rich, []];
  const end = texts[at]!.search(/[.。]/) + 1;
  return [[...rich.slice(0, at), texts[at]!.slice(0, end)], [texts[at]!.slice(end), ...rich.slice(at + 1)]];
}

/**
 * Matches the space between a number and its Chinese word (3 个, 任期 2, 第 5), unless the number is part of a
 * name.
 */
const NUMBER_SPACE = /(?<=(?:^|[^\p{L}\d])\d+) (?=\p{Script=Han})|(?<=任期|第) (?=\d)/gu;

/** Replaces those spaces with non-breaking ones. */
export function unbroken(text: string): string {
  return text.replace(NUMBER_SPACE, "\u00a0");
}

export function plain(rich: Rich): string {
  return rich.map((piece, at) => {
    if (typeof piece === "string") return piece;
    // On the page, a chip's edge separates it from the next word. In plain text, a space separates the number
    // from a Chinese word.
    const next = rich[at + 1];
    const isStuck = piece.term !== undefined && typeof next === "string" &&
      /^\u200b?\p{Script=Han}/u.test(next);
    return isStuck ? `${piece.text} ` : piece.text;
  }).join("").replaceAll(PHRASE_BREAK, "");
}
