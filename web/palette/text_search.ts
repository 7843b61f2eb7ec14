// Full-text search for questions and error messages. A question in either language finds the texts in both.

import type { LanguageCode } from "../addresses/place.ts";
import { type SearchDocument, searchDocuments, type Sources } from "./documents.ts";
import { ERROR_MESSAGES } from "./error_messages.ts";
import { flagEntries } from "./flags.ts";
import type { Entry } from "./kinds.ts";
import { CHINESE } from "./search_terms.ts";
import { keyOf, TextIndex } from "./text_index.ts";
import { asksToResize } from "./resizing.ts";

/** The rest of a longer paste is searched only for known error messages. */
const QUESTION_LENGTH_MAX = 500;
const RESULT_COUNT_MAX = 8;

export class TextSearch {
  readonly entries: Readonly<Record<LanguageCode, readonly Entry[]>>;
  readonly #sources: Sources;
  readonly #documents: Readonly<Record<LanguageCode, readonly SearchDocument[]>>;
  /** Each is built at the first question in its language. */
  readonly #indexes: Partial<Record<LanguageCode, TextIndex>> = {};
  readonly errorMessages: typeof ERROR_MESSAGES;

  constructor(sources: Sources) {
    this.#sources = sources;
    this.errorMessages = Object.assign({}, ERROR_MESSAGES, ...sources.extras.map((one) => one.errorMessages));
    const { en, zh } = this.#documents = {
      en: searchDocuments(sources, "en"),
      zh: searchDocuments(sources, "zh"),
    };
    this.entries = { en: asEntries(en, zh), zh: asEntries(zh, en) };
  }

  /**
   * The best answers first.
   * @param language that of the results, which need not be the question's.
   */
  search(question: string, language: LanguageCode): readonly Entry[] {
    if (question.trim() === "") return [];
    const line = question.toLowerCase().replace(/\s+/g, " ");
    const explaining = Object.keys(this.errorMessages).filter((key) =>
      this.errorMessages[key]!.some((one) => line.includes(one))
    );
    if (asksToResize(line.slice(0, QUESTION_LENGTH_MAX))) explaining.push("lesson membership");
    const asked = languageOf(question);
    const ranked = this.#indexFor(question).search(question.slice(0, QUESTION_LENGTH_MAX), RESULT_COUNT_MAX);
    const keys = new Set([...explaining, ...ranked.map(({ key }) => key)]);
    return [...keys].slice(0, RESULT_COUNT_MAX).flatMap((key) => {
      const entry = this.entries[language].find((one) => keyOf(one) === key);
      const passage = ranked.find((one) => one.key === key)?.passage;
      if (entry === undefined || passage === undefined) return entry ?? [];
      if (asked === language) return { ...entry, note: passage.note, address: passage.address };
      // Paragraphs do not correspond between the languages, but a lesson's steps do.
      const translations = this.#documents[language].find((one) => keyOf(one) === key)!.passages;
      const step = entry.kind === "lesson" &&
        translations?.find(({ address }) => address === passage.address);
      return step ? { ...entry, note: step.note, address: step.address } : entry;
    });
  }

  /** The flags that the question names. */
  flags(question: string, language: LanguageCode): readonly Entry[] {
    return flagEntries(question.slice(0, QUESTION_LENGTH_MAX), this.#sources, language);
  }

  /** The question without its typos. */
  corrected(question: string): string {
    return this.#indexFor(question).corrected(question.slice(0, QUESTION_LENGTH_MAX));
  }

  #indexFor(question: string): TextIndex {
    const language = languageOf(question);
    return this.#indexes[language] ??= new TextIndex(this.#documents[language], this.errorMessages);
  }
}

function languageOf(question: string): LanguageCode {
  return CHINESE.test(question) ? "zh" : "en";
}

function asEntries(
  documents: readonly SearchDocument[],
  translations: readonly SearchDocument[],
): readonly Entry[] {
  return documents.map((one) => {
    const same = translations.find((other) => keyOf(other) === keyOf(one));
    return {
      ...one,
      also: [one.keywords, same?.title, same?.keywords].join(" "),
    };
  });
}
