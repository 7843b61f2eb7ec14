// Checks the texts about a run against its claims, and that no figure in them is left without a claim.

import assert from "node:assert/strict";

/** Phrases of the English texts, each with whether the run bears it out. */
export type Claims = Readonly<Record<string, boolean>>;

/** The words that count. "One" is left out: it is more often a pronoun. */
const NUMBER_WORDS: Readonly<Record<string, number>> = {
  two: 2,
  twice: 2,
  both: 2,
  second: 2,
  three: 3,
  third: 3,
  four: 4,
  fourth: 4,
  five: 5,
  six: 6,
  seven: 7,
  eight: 8,
  nine: 9,
  ten: 10,
  sixteen: 16,
};
const NUMERALS: Readonly<Record<string, number>> = {
  两: 2,
  二: 2,
  三: 3,
  四: 4,
  五: 5,
  六: 6,
  七: 7,
  八: 8,
  九: 9,
};
/** Such as infra2, k0, x=old, 14, twice or 三. */
const FIGURE = new RegExp(
  String.raw`[a-z]+=\w+|[a-z]*\d+|\b(?:${Object.keys(NUMBER_WORDS).join("|")})\b|[${
    Object.keys(NUMERALS).join("")
  }]`,
  "gi",
);

/** The Chinese texts must have the names and the written numbers of the English ones, and no other figure. */
export function assertClaims(claims: Claims, texts: { readonly en: string; readonly zh: string }): void {
  let unclaimed = texts.en;
  for (const [phrase, isTrue] of Object.entries(claims)) {
    assert(texts.en.includes(phrase), `no text says “${phrase}”`);
    assert(isTrue, `the run contradicts “${phrase}”`);
    unclaimed = unclaimed.replaceAll(phrase, "…");
  }
  assert.deepEqual(figuresIn(unclaimed), [], `figures without a claim in: ${unclaimed}`);

  const [en, zh] = [texts.en, texts.zh].map((text) => new Set(figuresIn(text).map(valueOf)));
  const written = new Set(figuresIn(texts.en).filter((figure) => /[\d=]/.test(figure)));
  assert.deepEqual([...zh!.difference(en!)], [], `figures only in: ${texts.zh}`);
  assert.deepEqual([...written.difference(zh!)], [], `figures missing from: ${texts.zh}`);
}

function figuresIn(text: string): readonly string[] {
  return text.match(FIGURE) ?? [];
}

function valueOf(figure: string): string {
  return String(NUMBER_WORDS[figure.toLowerCase()] ?? NUMERALS[figure] ?? figure);
}
