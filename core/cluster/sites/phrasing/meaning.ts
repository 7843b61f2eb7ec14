// The sites that a text describes. A text with two meanings is refused.

import { Failure } from "#core/base/reason.ts";
import { isSiteName } from "../placement.ts";
import { PLACEMENT_REASONS as REASONS } from "../placement_reasons.ts";
import { checkNoTotal, listedCounts } from "./count_list.ts";
import { counts, isPlural } from "./counts.ts";
import { type Phrase, phrasesIn } from "./grammar.ts";
import { type Described, disagreement, type Group, membersOf, quoted, type Sites } from "./groups.ts";
import { listedSites } from "./name_list.ts";
import { looksLikeName, withOrdinals } from "./names.ts";
import { spreadSites } from "./spread.ts";
import { checkThings } from "./things.ts";
import { is, notUnderstood, quotable, textOf, type Word, wordsIn } from "./words.ts";

/**
 * @param text with plain characters and single spaces.
 * @throws Failure
 */
export function describedBy(text: string): Described {
  const words = wordsIn(text);
  const listed = listedSites(words);
  if (listed !== null) return { sites: listed, distance: null };
  try {
    return meaningOf(words);
  } catch (refusal) {
    // 二机房 is two data centres, or else the second one.
    const named = refusal instanceof Failure ? namedByOrdinals(words) : null;
    if (named === null) throw refusal;
    return named;
  }
}

function namedByOrdinals(words: readonly Word[]): Described | null {
  try {
    return meaningOf(withOrdinals(words));
  } catch (error) {
    if (error instanceof Failure) return null;
    throw error;
  }
}

function meaningOf(words: readonly Word[]): Described {
  const phrases = withNounsAsCounts(phrasesIn(words));
  const groups = phrases.filter((phrase): phrase is Group => "amounts" in phrase);
  const siteCounts = phrases.filter((phrase): phrase is Sites => "noun" in phrase);
  if (groups.length === 0) throw new Failure(REASONS.placementOnlySites(quoted(siteCounts[0]!)));
  const named = groups.filter(({ site }) => site !== null);
  const areNamed = named.length === phrases.length;
  if (named.length === 1) checkLoneName(named[0]!, areNamed);
  checkThings(groups.flatMap(({ amounts }) => amounts), areNamed);
  if (areNamed) return namedSites(groups);

  if (named.length > 0) {
    const unnamed = groups.find(({ site }) => site === null) ?? siteCounts[0]!;
    throw new Failure(REASONS.placementHalfNamed(quoted(unnamed)));
  }
  const [sites, moreSites] = siteCounts;
  if (moreSites !== undefined) throw disagreement(sites!, moreSites);
  const isSpread = sites !== undefined || groups.some(({ each }) => each !== null);
  if (isSpread) return spreadSites(phrases, sites ?? null, words);
  if (groups.length > 1) checkNoTotal(groups, words);
  return { sites: listedCounts(groups), distance: null };
}

/** "nodes: 5, zones: 3" names no sites. Before "=", any word is a name, so that every placement can be printed. */
function withNounsAsCounts(phrases: readonly Phrase[]): readonly Phrase[] {
  const labels = phrases.map((phrase) => "amounts" in phrase ? phrase.site?.words ?? [] : []);
  const isNoun = (label: readonly Word[]) => label.length > 0 && label.every((word) => is(word, "noun"));
  const isSiteNoun = (label: readonly Word[]) => label.length === 1 && is(label[0], "site");
  const areAllNouns = labels.every((label) => isNoun(label) || isSiteNoun(label)) &&
    labels.some((label) => isNoun(label) || isPlural(label[0]!));
  // "node 1, node 2" lists members.
  const areDistinct = new Set(labels.map((label) => textOf(label).toLowerCase())).size === labels.length;
  return phrases.map((phrase, at) => {
    if (!("amounts" in phrase) || phrase.site === null) return phrase;
    const [label, [amount, ...others]] = [labels[at]!, phrase.amounts];
    const nouns = label.filter((word) => is(word, "noun"));
    const hasNoVote = ["worker", "learner"].some((thing) => counts({ nouns }, thing));
    if (!(areAllNouns && areDistinct) && !hasNoVote) return phrase;
    const [noun, words] = [label[0], [...label, ...amount!.words]];
    if (is(noun, "site") && nouns.length === 0) {
      if (amount!.nouns.length > 0 || others.length > 0) return phrase;
      const { separator } = phrase;
      return { count: amount!.count, noun, distance: noun.distance, words, separator, hasPreposition: false };
    }
    const counted = { ...amount!, nouns: [...nouns, ...amount!.nouns], words };
    return { ...phrase, site: null, amounts: [counted, ...others] };
  });
}

/** Among other names, any word can be a site's. By itself, as in "about 3", it is more likely something else. */
function checkLoneName({ site, amounts }: Group, isWholeText: boolean): void {
  const { name, words, mark } = site!;
  // "in Frankfurt" is one site, but "in multi-az", 在多地 and 在北京和上海 are not.
  const isOnePlace = words.every((word) => is(word, "unknown") && !word.text.includes("-"));
  if ((mark === "in" ? isOnePlace : mark !== null) || looksLikeName(site!)) return;
  const couldBeName = isWholeText && isSiteName(name) && words.some((word) => is(word, "unknown"));
  if (!couldBeName) throw notUnderstood(words);
  throw new Failure(REASONS.placementUnsureName(quotable(textOf(words)), `${name}=${amounts[0]!.count}`));
}

function namedSites(groups: readonly Group[]): Described {
  const times = groups.find(({ separator }) => separator?.kind === "times");
  if (times !== undefined) throw notUnderstood([times.separator!]);
  const sites = groups.map((group) => ({ name: group.site!.name, ...membersOf(group) }));
  const distances = new Set(groups.map(({ site }) => {
    const noun = site!.words.find((word) => is(word, "site") && word.thing !== "city");
    return is(noun, "site") ? noun.distance : null;
  }));
  return { sites, distance: distances.size === 1 ? [...distances][0]! : null };
}
