// Ranks the texts of one language for a question. A text counts as a whole, and by its best passage: one sentence
// that has all the words of a question would otherwise be lost in a long lesson.

import MiniSearch, { type SearchOptions } from "minisearch";
import type { Passage, SearchDocument } from "./documents.ts";
import type { Entry } from "./kinds.ts";
import { CHINESE, searchTerms, sentencesIn } from "./search_terms.ts";
import { Spelling } from "./spelling.ts";

/** Results that score below this share of the best one are noise. */
const SCORE_SHARE_MIN = 0.05;
/** The guide answers questions outright. A glossary term's short title would otherwise outrank it. */
const KIND_BOOSTS: Readonly<Record<string, number>> = {
  essay: 1.5,
  page: 1.2,
  word: 0.6,
  moment: 0.6,
  lesson: 1,
  incident: 0.7,
};
/** A text of up to this many characters is a passage itself. */
const PASSAGE_LENGTH_MAX = 300;
/** Words that are scattered over a long text count this much, against the same words in one passage. */
const SCATTERED_SHARE = 0.4;

export const keyOf = ({ kind, id }: Pick<Entry, "kind" | "id">) => `${kind} ${id}`;

export interface Match {
  readonly key: string;
  /** Only if it fits the question better than the text's title and note do. Its note is cut to one sentence. */
  readonly passage: Passage | undefined;
}

interface Outline {
  readonly kind: string;
  readonly isShort: boolean;
  /** Of the title and the keywords. */
  readonly headTerms: readonly string[];
  /** Of what a result shows without a passage. */
  readonly shownTerms: readonly string[];
}

export class TextIndex {
  readonly #outlines: ReadonlyMap<string, Outline>;
  readonly #passages: readonly (Passage & { readonly key: string })[];
  readonly #byText = new MiniSearch({
    fields: ["title", "keywords", "answer", "body"],
    tokenize: searchTerms,
  });
  readonly #byPassage = new MiniSearch({ fields: ["text"], tokenize: searchTerms });
  readonly #spelling: Spelling;

  /** @param errorMessages those that each text explains, by its key. */
  constructor(
    documents: readonly SearchDocument[],
    errorMessages: Readonly<Record<string, readonly string[]>>,
  ) {
    this.#outlines = new Map(documents.map((one) => [keyOf(one), outlineOf(one)]));
    this.#passages = documents.flatMap((one) =>
      one.passages?.map((part) => ({ ...part, key: keyOf(one) })) ?? []
    );
    const texts = documents.map((one) => ({
      ...one,
      id: keyOf(one),
      body: [one.body, ...errorMessages[keyOf(one)] ?? []].join(" "),
    }));
    this.#byText.addAll(texts);
    this.#byPassage.addAll(this.#passages.map(({ text }, id) => ({ id, text })));
    this.#spelling = new Spelling(texts.flatMap(({ title, keywords = "", body }) => [title, keywords, body]));
  }

  /** The best first. */
  search(question: string, countMax: number): readonly Match[] {
    const corrected = this.corrected(question);
    const terms = [...new Set(searchTerms(corrected))];
    const rarities = new Map(terms.map((term) => [term, this.#rarityOf(term)]));
    const weightOf = (some: Iterable<string>) =>
      [...new Set(some)].reduce((sum, term) => sum + (rarities.get(term) ?? 0), 0);
    const options: SearchOptions = {
      tokenize: () => terms,
      boostTerm: (term) => rarities.get(term)!,
      // The last word may be unfinished.
      prefix: (term, at) => at === terms.length - 1 && (term.length > 2 || CHINESE.test(term)),
    };
    // MiniSearch multiplies a score by the number of matching terms, which lets common words outweigh a rare one.
    // Their weight counts instead.
    const scored = (index: MiniSearch, boost = {}) =>
      index.search(corrected, { ...options, boost }).map(({ id, score, queryTerms }) => {
        const weight = weightOf(queryTerms);
        return { id, weight, score: score / queryTerms.length * weight };
      });

    const passages = Map.groupBy(
      scored(this.#byPassage).sort((a, b) => b.weight - a.weight || b.score - a.score),
      ({ id }) => this.#passages[id]!.key,
    );
    const matches = scored(this.#byText, { title: 2, keywords: 3 }).map(({ id: key, weight, score }) => {
      const { kind, isShort, headTerms, shownTerms } = this.#outlines.get(key)!;
      const [best] = passages.get(key) ?? [];
      const shownWeight = weightOf(shownTerms);
      const closeWeight = Math.max(
        best?.weight ?? 0,
        weightOf(headTerms),
        weight * (isShort ? 1 : SCATTERED_SHARE),
      );
      return {
        key,
        passage: best && best.weight > shownWeight ? this.#passages[best.id] : undefined,
        score: score * closeWeight * (KIND_BOOSTS[kind] ?? 1),
      };
    }).sort((a, b) => b.score - a.score);
    const bestSentence = (text: string) =>
      sentencesIn(text).map((one) => ({ one, weight: weightOf(searchTerms(one)) }))
        .reduce((best, other) => other.weight > best.weight ? other : best).one;
    return matches.filter(({ score }) => score >= matches[0]!.score * SCORE_SHARE_MIN).slice(0, countMax)
      .map(({ key, passage }) => ({
        key,
        passage: passage && { ...passage, note: bestSentence(passage.note) },
      }));
  }

  corrected(question: string): string {
    return this.#spelling.corrected(question, (word) => this.#isKnown(word));
  }

  /** Whether it is a stop word, a form of a word that a text has, or the beginning of one. */
  #isKnown(word: string): boolean {
    return searchTerms(word).every((term) => this.#matchCount(term, { prefix: true }) > 0);
  }

  /**
   * Inverse document frequency, over all fields. MiniSearch has it for each field, and "three" is rare among titles.
   * So in "can three nodes get split brain?", the asker's cluster would outweigh the subject.
   */
  #rarityOf(term: string): number {
    return Math.log(1 + this.#byText.documentCount / (1 + this.#matchCount(term)));
  }

  #matchCount(term: string, options: SearchOptions = {}): number {
    return this.#byText.search(term, { ...options, tokenize: () => [term] }).length;
  }
}

function outlineOf({ kind, title, keywords = "", hint = "", note = "", body = "" }: SearchDocument): Outline {
  return {
    kind,
    isShort: body.length <= PASSAGE_LENGTH_MAX,
    headTerms: searchTerms(`${title} ${keywords}`),
    shownTerms: searchTerms(`${title} ${hint} ${note}`),
  };
}
