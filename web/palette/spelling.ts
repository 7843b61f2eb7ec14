// Corrects a question's English words by those of the site. It works on whole words, because a typo changes a
// word's stem and hides its synonyms.

import { editDistance } from "#core/base/edit_distance.js";

/** Too many real words are one letter away from a shorter one. */
const WORD = /[a-z]{5,}/g;
/** From this length, a word may have two mistakes. */
const LONG_WORD_LENGTH = 10;

export class Spelling {
  /** The most frequent first. */
  readonly #words: readonly string[];

  constructor(texts: readonly string[]) {
    const uses = Map.groupBy(texts.join(" ").toLowerCase().match(WORD) ?? [], (word) => word);
    this.#words = [...uses].sort(([, a], [, b]) => b.length - a.length).map(([word]) => word);
  }

  /** @param isKnown words that stay as they are. */
  corrected(question: string, isKnown: (word: string) => boolean): string {
    return question.toLowerCase().replace(WORD, (word) => isKnown(word) ? word : this.#nearest(word) ?? word);
  }

  #nearest(word: string): string | undefined {
    const within = (distance: number) =>
      this.#words.find((other) =>
        other[0] === word[0] && Math.abs(other.length - word.length) <= distance &&
        editDistance(word, other) <= distance
      );
    return within(1) ?? (word.length >= LONG_WORD_LENGTH ? within(2) : undefined);
  }
}
