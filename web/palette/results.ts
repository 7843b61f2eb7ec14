// Merges the matches by name and by content into the list that the visitor sees: the best three, and then the
// others by kind.

import type { LanguageCode } from "../addresses/place.ts";
import { find } from "./find.ts";
import type { Entry, EntryKind } from "./kinds.ts";
import { pageEntries } from "./pages.ts";
import { searchTerms } from "./search_terms.ts";
import type { TextSearch } from "./text_search.ts";
import { paletteZh } from "./zh.ts";

const BEST_COUNT = 3;
/** Limit of entries of each kind, so that no kind hides the others. */
const SHOWN_MAX = 7;
/** A page that ranks this high is listed first. It would otherwise follow the whole group of guide sections. */
const PAGE_RANK_MAX = 3;
/** A question wants its answer first, and not a page on which to work it out. */
const QUESTION =
  /^\s*(?:how|what|why|which|when|where|is|are|can|do|does|should)\b|[?？吗几]|多少|什么|怎|如何|还是/i;
/** As in "what does the --name flag do?". */
const FLAG_QUESTION_WORDS_MAX = 6;
const KINDS: readonly EntryKind[] = ["verb", "view", "page", "word", "lesson", "essay", "moment", "setting"];

interface Searched {
  readonly language: LanguageCode;
  /** Actions, views and settings. */
  readonly entries: readonly Entry[];
  /** Null until they have been downloaded. */
  readonly texts: TextSearch | null;
}

export function resultsFor(question: string, { language, entries, texts }: Searched): readonly Entry[] {
  const isSearch = question.trim() !== "";
  // Actions, pages and terms are found by their names. Other texts are ranked by what they say, unless
  // the question is their whole title, or its part before a colon.
  const own = [...entries, ...pageEntries(language)];
  const findable = [...own, ...texts?.entries[language] ?? []];
  const asTyped = find(findable, question);
  const named = asTyped.length > 0 || texts === null ? asTyped : find(findable, texts.corrected(question));
  const ranked = texts?.search(question, language) ?? [];
  const flags = texts?.flags(question, language) ?? [];
  // A pasted command or error may name a flag too, but is about something else.
  const isAboutFlag = question.trim().split(/\s+/).length <= FLAG_QUESTION_WORDS_MAX;
  const ordered = [
    ...isAboutFlag ? flags : [],
    ...named.filter(({ title }) =>
      [title, title.split(/[:：]/)[0]!].map(lettersOf).includes(lettersOf(question))
    ),
    ...ranked.filter((entry) => isTutorialWord(question, entry)),
    ...named.filter((entry) => entry.kind === "word" || own.includes(entry)),
    ...QUESTION.test(question) ? [] : ranked.slice(0, PAGE_RANK_MAX).filter(({ kind }) => kind === "page"),
    ...ranked,
    ...flags,
    ...named,
  ];
  const answers = [...new Map(ordered.map((entry) => [`${entry.kind} ${entry.id}`, entry])).values()];
  if (!isSearch) {
    return KINDS.flatMap((kind) => answers.filter((entry) => entry.kind === kind).slice(0, SHOWN_MAX));
  }
  const sorted = withPossibleFirst(answers);
  const shown = sorted.filter((entry) =>
    sorted.filter(({ kind }) => kind === entry.kind).indexOf(entry) < SHOWN_MAX
  );
  const [best, others] = [shown.slice(0, BEST_COUNT), shown.slice(BEST_COUNT)];
  // The last of the best continues as its kind's group, which saves a heading.
  const kinds = new Set([...best.slice(-1), ...others].map(({ kind }) => kind));
  return [...best, ...[...kinds].flatMap((kind) => others.filter((entry) => entry.kind === kind))];
}

/** Among the places of each kind, possible actions take the first ones, before those that are off. */
function withPossibleFirst(entries: readonly Entry[]): Entry[] {
  const waiting = entries.toSorted((one, other) => Number(one.isOff ?? false) - Number(other.isOff ?? false));
  return entries.map(({ kind }) => waiting.splice(waiting.findIndex((entry) => entry.kind === kind), 1)[0]!);
}

/** Chinese tutorials have fixed words for their topics, such as 扩容, which the guide also uses in other senses. */
function isTutorialWord(question: string, { kind, id }: Entry): boolean {
  const [asked, ...words] = [question, ...paletteZh.keywords[id]?.split(" ") ?? []].map((one) =>
    `${searchTerms(one)}`
  );
  return kind === "lesson" && words.includes(asked!);
}

function lettersOf(text: string): string {
  return text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
}
