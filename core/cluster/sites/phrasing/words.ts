// Splits a placement into words. Chinese has no spaces, so a name such as 主机房 arrives as several joined words.

import { Failure } from "#core/base/reason.ts";
import { SITE_NAME_LENGTH_MAX } from "../placement.ts";
import { PLACEMENT_REASONS as REASONS } from "../placement_reasons.ts";
import { type Meaning, VOCABULARY } from "./vocabulary.ts";

export type Word = Meaning & {
  readonly text: string;
  /** No space or punctuation stands between it and the word before. */
  readonly isJoined: boolean;
};
export type Kind = Word["kind"];
export type WordOf<K extends Kind> = Word & { readonly kind: K };

/** A character of a word that is not Chinese. */
const LETTER = "[^ +,;/:=*×\\p{sc=Han}]";
/** After a Chinese character, or before anything but a letter. */
const WORD_END = `(?:(?<=\\p{sc=Han})|(?!${LETTER}))`;
const entriesOf = (kind: Kind) => VOCABULARY.filter(([, meaning]) => meaning.kind === kind);
const anyOf = (...kinds: Kind[]) => `(?:${kinds.flatMap(entriesOf).map(([pattern]) => pattern).join("|")})`;
const NOUN = anyOf("noun", "site");

/** "-node" in "3-node". In 机房一：3-机房二：2, the hyphen is a separator. */
const HYPHENATED_NOUN = `-(?:${anyOf("noun")}|(?=[a-z])${anyOf("site")})(?![=:])${WORD_END}`;

/** The first that matches at a position gives the word there. */
const RULES: readonly (readonly [RegExp, Meaning | "digits"])[] = ([
  // The "fra" in "fra=2", but not the "L" in "1 L-fra=2".
  ["(?<![^ +,;/-])(?!(?<=\\d )l-)\\p{L}[^ +,;/:=]*(?= ?=)", { kind: "name" }],
  ["[-+,;/]", { kind: "separator" }],
  ["[:=]", { kind: "colon" }],
  ["[*×]|(?<=\\d)x(?= ?\\d)|(?<= )x(?= ?\\d(?:$| [a-z]+$|\\p{sc=Han}))", { kind: "times" }],
  // Not in "1a" or "2.5".
  [`\\d+(?=-|x ?\\d|(?:l|${NOUN})(?![a-z])|${WORD_END})`, "digits"],
  [`(?<=\\d ?)l(?=-|${WORD_END})`, { kind: "noun", thing: "learner" }],
  // "5nodes3zones"
  ...entriesOf("noun").map(([pattern, meaning]) =>
    [`(?<=\\d[ -]?)(?:${pattern})(?=\\d ?个?${anyOf("site")}$)`, meaning] as const
  ),
  ...VOCABULARY.map(([pattern, meaning]) =>
    [
      `(?:${pattern})(?:${WORD_END}${meaning.kind === "count" ? `|(?=${HYPHENATED_NOUN})` : ""})`,
      meaning,
    ] as const
  ),
  // The "A" in 机房A3台 and 机房A3节点.
  ["[a-z]+(?=\\d ?[个台])|(?<=\\p{sc=Han})[a-z](?=\\d ?(?:节点|副本))", { kind: "unknown" }],
  [`${LETTER}+|[^]`, { kind: "unknown" }],
] as const).map(([pattern, meaning]) => [new RegExp(pattern, "iuy"), meaning]);
const HYPHEN_BEFORE_NOUN = new RegExp(HYPHENATED_NOUN, "iuy");

/** @param text with plain characters and single spaces. */
export function wordsIn(text: string): Word[] {
  const words: Word[] = [];
  for (let at = 0; at < text.length;) {
    const previous = words.at(-1);
    const isHyphen = previous?.kind === "count" && matchAt(HYPHEN_BEFORE_NOUN, text, at) !== null;
    if (isHyphen || text[at] === " ") {
      at++;
      continue;
    }
    const word = wordAt(text, at);
    const isJoined = previous !== undefined && text[at - 1] !== " " && ![previous, word].some(isPunctuation);
    words.push({ ...word, isJoined });
    at += word.text.length;
  }
  return words;
}

function wordAt(text: string, at: number): Meaning & { readonly text: string } {
  const [pattern, meaning] = RULES.find(([pattern]) => matchAt(pattern, text, at) !== null)!;
  const matched = matchAt(pattern, text, at)!;
  return meaning === "digits"
    ? { kind: "count", count: +matched, text: matched }
    : { ...meaning, text: matched };
}

function matchAt(pattern: RegExp, text: string, at: number): string | null {
  pattern.lastIndex = at;
  return pattern.exec(text)?.[0] ?? null;
}

export function isPunctuation({ kind }: Meaning): boolean {
  return kind === "separator" || kind === "colon" || kind === "times";
}

export function is<K extends Kind>(word: Word | undefined, ...kinds: readonly K[]): word is WordOf<K> {
  return word !== undefined && (kinds as readonly Kind[]).includes(word.kind);
}

export function isChinese({ text }: Word): boolean {
  return /\p{sc=Han}/u.test(text);
}

export function textOf(words: readonly Word[]): string {
  return words.map(({ text, isJoined }, index) => index === 0 || isJoined ? text : ` ${text}`).join("");
}

/** For a message: short, and without control characters. */
export function quotable(text: string): string {
  const characters = [...text.replace(/\p{Cc}/gu, "\ufffd")];
  const kept = characters.slice(0, SITE_NAME_LENGTH_MAX).join("");
  return characters.length > SITE_NAME_LENGTH_MAX ? `${kept}…` : kept;
}

export function notUnderstood(words: readonly Word[]): Failure {
  return new Failure(REASONS.placementUnknownWord(quotable(textOf(words))));
}
