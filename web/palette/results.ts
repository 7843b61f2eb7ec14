// Merges the matches by name and by content into the list that the visitor sees, grouped by kind.

import type { LanguageCode } from "../app/router.ts";
import { find } from "./find.ts";
import type { Entry, EntryKind } from "./kinds.ts";
import { pageEntries } from "./pages.ts";
import type { TextSearch } from "./text_search.ts";

/** Limit of entries of each kind, so that no kind hides the others. */
const SHOWN_MAX = 7;
/** A page that ranks this high is listed first. It would otherwise follow the whole group of guide sections. */
const PAGE_RANK_MAX = 3;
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
  // the question is their whole title.
  const own = [...entries, ...pageEntries(language)];
  const named = find([...own, ...texts?.entries[language] ?? []], question);
  const ranked = texts?.search(question, language) ?? [];
  const ordered = [
    ...named.filter(({ title }) => lettersOf(title) === lettersOf(question)),
    ...named.filter((entry) => entry.kind === "word" || own.includes(entry)),
    ...ranked.slice(0, PAGE_RANK_MAX).filter(({ kind }) => kind === "page"),
    ...ranked,
    ...named,
  ];
  const answers = [...new Map(ordered.map((entry) => [`${entry.kind} ${entry.id}`, entry])).values()];
  // The kind of the best match comes first.
  return (isSearch ? [...new Set(answers.map(({ kind }) => kind))] : KINDS).flatMap((kind) => {
    const group = answers.filter((entry) => entry.kind === kind);
    // In a search, possible actions come before those that are off. Otherwise they keep the menus' order.
    const sorted = isSearch
      ? [...group.filter(({ isOff }) => !isOff), ...group.filter(({ isOff }) => isOff)]
      : group;
    return sorted.slice(0, SHOWN_MAX);
  });
}

function lettersOf(text: string): string {
  return text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, "");
}
