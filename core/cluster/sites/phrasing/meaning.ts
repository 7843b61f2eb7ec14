// The sites that a text describes. A text with two meanings is refused.

import { Failure } from "#core/base/reason.ts";
import { MEMBER_COUNT_MAX } from "../../identity.ts";
import { type Distance, isSiteName, type Site, SITE_COUNT_MAX } from "../placement.ts";
import { PLACEMENT_REASONS as REASONS } from "../placement_reasons.ts";
import { type Amount, counts, isBare, isPlural } from "./counts.ts";
import { type Members, type Phrase, phrasesIn } from "./grammar.ts";
import { listedSites } from "./name_list.ts";
import { looksLikeName, withOrdinals } from "./names.ts";
import { checkThings } from "./things.ts";
import { is, notUnderstood, quotable, textOf, type Word, wordsIn } from "./words.ts";

export interface Described {
  /** Their names and sizes are not checked yet. */
  readonly sites: readonly Partial<Site>[];
  /** If the text calls them zones or regions. */
  readonly distance: Distance | null;
}

type Group = Extract<Phrase, Members>;
type Sites = Exclude<Phrase, Members>;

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
  if (named.length === 1) checkLoneName(named[0]!);
  checkThings(groups.flatMap(({ amounts }) => amounts), areNamed);
  if (areNamed) return namedSites(groups);

  if (named.length > 0) {
    const unnamed = groups.find(({ site }) => site === null) ?? siteCounts[0]!;
    throw new Failure(REASONS.placementHalfNamed(quoted(unnamed)));
  }
  const [sites, moreSites] = siteCounts;
  if (moreSites !== undefined) throw disagreement(sites!, moreSites);
  const isSpread = sites !== undefined || groups.some(({ each }) => each !== null);
  if (isSpread) return spreadSites(phrases, sites ?? null);
  if (groups.length > 1 && words.some((word) => is(word, "filler", "cluster"))) checkNoTotal(groups);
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
function checkLoneName({ site, amounts }: Group): void {
  const { name, words, mark } = site!;
  // "in Frankfurt" is one site, but "in multi-az", 在多地 and 在北京和上海 are not.
  const isOnePlace = words.every((word) => is(word, "unknown") && !word.text.includes("-"));
  if ((mark === "in" ? isOnePlace : mark !== null) || looksLikeName(site!)) return;
  if (!isSiteName(name) || !words.some((word) => is(word, "unknown"))) throw notUnderstood(words);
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

/** "2+2+1", "2:2:1", "3 voters + 1 learner" or "3x3". */
function listedCounts(groups: readonly Group[]): Partial<Site>[] {
  const [first, second] = groups;
  if (groups.length === 2 && second!.separator?.kind === "times") return squareOf(first!, second!);
  if (groups.length === 2 && isRange(first!, second!)) throw disagreement(first!, second!);
  const separators = groups.slice(1).map((group, at) => separatorBetween(groups[at]!, group));
  // "2,2+1" could be two sites or three, and "2+2-1" could be arithmetic.
  if (new Set(separators).size > 1) throw new Failure(REASONS.placementAmbiguous());
  return groups.map(membersOf);
}

/** "3-5 nodes" */
function isRange({ amounts: [from] }: Group, { amounts: [to], separator }: Group): boolean {
  const isRising = from!.count < to!.count && !counts(to!, "learner");
  return ["-", "/"].includes(separator?.text ?? "") && isRising && isBare(from!) && !isBare(to!);
}

function separatorBetween(before: Group, after: Group): string {
  const { separator } = after;
  const [left, right] = [before.amounts.at(-1)!, after.amounts[0]!];
  if (separator === null) {
    // In an address, "+" arrives as a space. But "3 nodes 2+1" and "two 3-node" have no such "+".
    const isAlike = isBare(left) === isBare(right) && (left.nouns.length > 0) === (right.nouns.length > 0);
    const isDigits = (amount: Amount) => /^\d+ ?l?$/i.test(textOf(amount.words));
    if (!isAlike && !isDigits(left)) throw disagreement(before, after);
    return "+";
  }
  if (is(separator, "times", "with")) throw notUnderstood([separator]);
  // "3 nodes: 2" is no ratio.
  if (is(separator, "colon") && !isBare(left)) throw disagreement(before, after);
  return is(separator, "and") ? "," : is(separator, "colon") ? ":" : separator.text;
}

/** In "3 in total, 2" and "a cluster of 3, 1", the first count may include the others. */
function checkNoTotal(groups: readonly Group[]): void {
  const [first, ...others] = groups as [Group, ...Group[]];
  const isSum = others.every(({ separator }) => separator?.text === "+");
  if (!isSum && others.some((group) => membersOf(group).voters > 0)) throw disagreement(first, others[0]!);
}

function squareOf(first: Group, second: Group): Partial<Site>[] {
  const [left, right] = [membersOf(first), membersOf(second)];
  const product = left.voters * right.voters;
  if (product === 0 || left.learners + right.learners > 0) throw notUnderstood([second.separator!]);
  if (product > MEMBER_COUNT_MAX) throw new Failure(REASONS.placementTooLarge(MEMBER_COUNT_MAX));
  if (left.voters === right.voters) return new Array(left.voters).fill(left);
  const repeated = (count: number, times: number) => new Array(times).fill(count).join("+");
  throw new Failure(
    REASONS.placementProduct(repeated(left.voters, right.voters), repeated(right.voters, left.voters)),
  );
}

/** "5 nodes in 3 zones", "3 zones, 2 nodes each", "3 nodes, one per zone" or "3 zones: 2+2+1". */
function spreadSites(phrases: readonly Phrase[], sites: Sites | null): Described {
  const groups = phrases.filter((phrase): phrase is Group => "amounts" in phrase);
  const isProduct = phrases.length === 2 && sites !== null && phrases[1]!.separator?.kind === "times";
  const perSite = groups.filter(({ each }) => isProduct || each !== null);
  const totals = groups.filter((group) => !perSite.includes(group));
  // "2 sites with 3 nodes" may have three or six.
  const unclear = phrases.find((phrase) =>
    !perSite.includes(phrase as Group) && !isProduct && is(phrase.separator ?? undefined, "with", "times")
  );
  if (unclear !== undefined) throw notUnderstood([unclear.separator!]);
  if (sites !== null && sites.count > SITE_COUNT_MAX) {
    throw new Failure(REASONS.placementTooWide(SITE_COUNT_MAX));
  }
  if (perSite.length > 1) throw disagreement(perSite[0]!, perSite[1]!);
  if (perSite.length === 1) return repeatedSites(perSite[0]!, { totals, sites });

  const { count, distance } = sites!;
  const [total, ...others] = totals as [Group, ...Group[]];
  if (count > 1 && totals.some((group) => membersOf(group).learners > 0) && others.length < count - 1) {
    throw new Failure(REASONS.placementLearnersUnplaced());
  }
  if (others.length > 0) {
    // Between the counts, the sites belong to the first: "3 nodes in 2 zones, 1 node".
    const isApart = sites === phrases[0] || (sites === phrases.at(-1) && totals.length > 2) ||
      (sites === phrases.at(-1) && others[0]!.separator?.text === "+");
    if (totals.length !== count || !isApart) throw disagreement(sites!, totals.at(-1)!);
    return { sites: listedCounts(totals), distance };
  }
  const { voters, learners } = membersOf(total);
  // "3+2 DCs" may be five members, and "2 nodes + 1 site" three.
  const isSum = isBare(total.amounts[0]!)
    ? !sites!.hasPreposition
    : count === 1 && sites!.separator?.text === "+";
  if (count === 0 || voters < count || isSum) throw disagreement(total, sites!);
  // As evenly as possible: 2+2+1.
  const spread = Array.from({ length: count }, (_, site) => Math.ceil((voters - site) / count));
  return { sites: spread.map((voters) => ({ voters, learners })), distance };
}

function repeatedSites(
  group: Group,
  { totals: [total, otherTotal], sites }: { readonly totals: readonly Group[]; readonly sites: Sites | null },
): Described {
  const members = membersOf(group);
  const noun = group.each?.noun ?? null;
  if (otherTotal !== undefined) throw disagreement(total!, otherTotal);
  if (sites === null && (noun === null || total === undefined)) {
    throw new Failure(REASONS.placementWithoutSiteCount(group.each!.word.text));
  }
  // "3 zones, 1 per rack". A site can be any of these.
  if (sites !== null && noun !== null && noun.thing !== sites.noun.thing && noun.thing !== "site") {
    throw new Failure(REASONS.placementWithoutSiteCount(quotable(textOf([group.each!.word, noun]))));
  }
  const all = total && membersOf(total);
  const count = sites?.count ?? all!.voters / members.voters;
  const addsUp = all === undefined ||
    (all.voters === count * members.voters && all.learners === count * members.learners);
  if (!Number.isInteger(count) || count === 0 || !addsUp) throw disagreement(total ?? sites!, group);
  if (count > SITE_COUNT_MAX) throw new Failure(REASONS.placementTooWide(SITE_COUNT_MAX));
  return {
    sites: new Array(count).fill(members),
    distance: sites === null ? noun!.distance : sites.distance,
  };
}

function membersOf({ amounts }: Members): Pick<Site, "voters" | "learners"> {
  const voters = amounts.find((amount) => !counts(amount, "learner"));
  const learners = amounts.find((amount) => counts(amount, "learner"));
  return { voters: voters?.count ?? 0, learners: learners?.count ?? 0 };
}

function disagreement(one: Phrase, other: Phrase): Failure {
  return new Failure(REASONS.placementCountsUnclear(quoted(one), quoted(other)));
}

function quoted(phrase: Phrase): string {
  return quotable(textOf("amounts" in phrase ? phrase.amounts[0]!.words : phrase.words));
}
