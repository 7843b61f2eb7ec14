// Full-text search for questions and error messages. A question in either language finds the texts in both.

import MiniSearch from "minisearch";
import type { LanguageCode } from "../addresses/place.ts";
import { type SearchDocument, searchDocuments, type Sources } from "./documents.ts";
import { ERROR_MESSAGES } from "./error_messages.ts";
import { flagEntries } from "./flags.ts";
import type { Entry } from "./kinds.ts";
import { CHINESE, searchTerms } from "./search_terms.ts";
import { asksToResize } from "./resizing.ts";

/** The rest of a longer paste is searched only for known error messages. */
const QUESTION_LENGTH_MAX = 500;
const RESULT_COUNT_MAX = 8;
/** Results that score below this share of the best one are noise. */
const SCORE_SHARE_MIN = 0.25;
/** The guide answers questions outright. A glossary term's short title would otherwise outrank it. */
const KIND_BOOSTS: Readonly<Record<string, number>> = {
  essay: 1.5,
  page: 1.2,
  word: 0.6,
  moment: 0.6,
  lesson: 1,
  incident: 0.7,
};

const keyOf = ({ kind, id }: Pick<Entry, "kind" | "id">) => `${kind} ${id}`;

export class TextSearch {
  readonly entries: Readonly<Record<LanguageCode, readonly Entry[]>>;
  readonly #sources: Sources;
  readonly #documents: Readonly<Record<LanguageCode, readonly SearchDocument[]>>;
  /** Each is built at the first question in its language. */
  readonly #indexes: Partial<Record<LanguageCode, MiniSearch>> = {};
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
    const line = question.toLowerCase().replace(/\s+/g, " ");
    const explaining = Object.keys(this.errorMessages).filter((key) =>
      this.errorMessages[key]!.some((one) => line.includes(one))
    );
    if (asksToResize(line.slice(0, QUESTION_LENGTH_MAX))) explaining.push("lesson membership");
    return [...new Set([...explaining, ...this.#rank(question)])].slice(0, RESULT_COUNT_MAX)
      .flatMap((key) => this.entries[language].find((entry) => keyOf(entry) === key) ?? []);
  }

  /** The flags that the question names. */
  flags(question: string, language: LanguageCode): readonly Entry[] {
    return flagEntries(question.slice(0, QUESTION_LENGTH_MAX), this.#sources, language);
  }

  #rank(question: string): readonly string[] {
    const terms = [...new Set(searchTerms(question.slice(0, QUESTION_LENGTH_MAX)))];
    if (terms.length === 0) return [];
    const language = CHINESE.test(question) ? "zh" : "en";
    this.#indexes[language] ??= buildIndex(this.#documents[language], this.errorMessages);
    const index = this.#indexes[language];
    const results = index.search(question, {
      tokenize: () => terms,
      boost: { title: 2, keywords: 3 },
      boostTerm: (term) => rarityOf(term, index),
      boostDocument: (key: string) => KIND_BOOSTS[key.split(" ")[0]!] ?? 1,
      // The last word may be unfinished, and a long one misspelt.
      prefix: (term, at) => at === terms.length - 1 && (term.length > 2 || CHINESE.test(term)),
      fuzzy: (term) => /^[a-z]{6,}$/.test(term) && 1,
    });
    // MiniSearch multiplies a score by the number of matching terms, which lets common words outweigh a rare
    // one.
    for (const result of results) result.score /= Math.sqrt(result.queryTerms.length);
    results.sort((a, b) => b.score - a.score);
    return results.filter(({ score }) => score >= results[0]!.score * SCORE_SHARE_MIN).map(({ id }) => id);
  }
}

/**
 * Inverse document frequency, over all fields. MiniSearch has it for each field, and "three" is rare among titles.
 * So in "can three nodes get split brain?", the asker's cluster would outweigh the subject.
 */
function rarityOf(term: string, index: MiniSearch): number {
  const matchCount = index.search(term, { tokenize: () => [term] }).length;
  return Math.log(1 + index.documentCount / (1 + matchCount));
}

function buildIndex(documents: readonly SearchDocument[], errorMessages: typeof ERROR_MESSAGES): MiniSearch {
  const index = new MiniSearch({ fields: ["title", "keywords", "answer", "body"], tokenize: searchTerms });
  index.addAll(documents.map((one) => ({
    ...one,
    id: keyOf(one),
    body: [one.body, ...errorMessages[keyOf(one)] ?? []].join(" "),
  })));
  return index;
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
