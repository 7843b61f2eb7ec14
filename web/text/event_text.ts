// The sentences of events: whole for lists, and shortened for the time bar.

import {
  type Description,
  PHRASE_BREAK,
  sentenceOf,
  type Sentences,
  wordingOf,
} from "#core/cluster/sentences/sentences.ts";

export interface EventText {
  readonly sentence: (description: Description) => string;
  /** What happened in a few words, without the full stop. */
  readonly headline: (description: Description) => string;
}

export function eventText(language: Sentences): EventText {
  return {
    sentence: (description) => sentenceOf(description, language),
    headline: (description) =>
      wordingOf(description, language)[0].replaceAll(PHRASE_BREAK, "").replace(/[.:,。：，]$/, ""),
  };
}
