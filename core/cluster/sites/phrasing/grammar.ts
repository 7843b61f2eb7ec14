// The grammar of placements. It finds what a text says; meaning.ts decides whether that is one placement.
//
//   placement = phrase {[separator] phrase}
//   phrase    = ["in"] sites                       3 zones, 两地三中心
//             | name [":"] members                 zone A: 2, 北京两台
//             | members ["in" name]                3 nodes, 2 in DC1
//             | each members | members each        每个机房一个节点, 2 per zone
//             | name {"," name} "each" members     北京、上海各两台
//   members   = amount ["," amount of learners]    2,1L
//
// counts.ts reads amounts and sites, and names.ts names. Fillers may stand between any of them.

import { Failure } from "#core/base/reason.ts";
import { SITE_NAME_LENGTH_MAX } from "../placement.ts";
import { PLACEMENT_REASONS as REASONS } from "../placement_reasons.ts";
import {
  type Amount,
  counts,
  isBare,
  isPlural,
  readAmount,
  readSiteCount,
  type SiteCount,
} from "./counts.ts";
import { Cursor } from "./cursor.ts";
import { looksLikeName, readName, type SiteName } from "./names.ts";
import { is, isChinese, notUnderstood, quotable, textOf, type Word, type WordOf } from "./words.ts";

export interface Members {
  /** One, or the voters and the learners of one site. */
  readonly amounts: readonly Amount[];
  /** `mark` is the "in" before the name, or the ":" or "=" after it. */
  readonly site: (SiteName & { readonly mark: string | null }) | null;
  readonly each: Each | null;
}

interface Sites extends SiteCount {
  /** "in 3 zones" */
  readonly hasPreposition: boolean;
}

interface Each {
  readonly word: Word;
  readonly noun: WordOf<"site"> | null;
}

/** `separator` is the word before the phrase, and null for a space or nothing. */
export type Phrase = (Members | Sites) & { readonly separator: Word | null };

/** @throws Failure */
export function phrasesIn(words: readonly Word[]): Phrase[] {
  const cursor = new Cursor(words);
  skipOpening(cursor);
  const phrases: Phrase[] = [];
  do {
    const separator = phrases.length === 0 ? null : readSeparator(cursor);
    const found = cursor.attempt(() => readMembersOfEachName(cursor)) ?? [readPhrase(cursor)];
    phrases.push(...found.map((phrase) => ({ ...phrase, separator })));
    skipFillers(cursor);
  } while (cursor.peek() !== undefined);
  return phrases;
}

/** "an etcd cluster of", but not the name 集群A. */
function skipOpening(cursor: Cursor): void {
  cursor.attempt(() => {
    cursor.takeAll("filler", "noun");
    const cluster = cursor.take("cluster");
    if (cluster === null || is(cursor.peek(), "unknown")) return null;
    return cursor.take("colon", "with") ?? cluster;
  });
}

function skipFillers(cursor: Cursor): void {
  cursor.takeAll("filler");
  cursor.attempt(() => {
    cursor.takeAll("noun");
    return is(cursor.peek(1), "unknown") && cursor.peek(1)!.isJoined ? null : cursor.take("cluster");
  });
  cursor.takeAll("filler");
}

function readSeparator(cursor: Cursor): Word | null {
  const separator = cursor.take("separator", "colon", "times", "and", "with");
  // ", and". A Chinese 和 after a comma rather begins a name.
  if (separator?.text === "," && is(cursor.peek(), "and") && !isChinese(cursor.peek()!)) cursor.at++;
  return separator;
}

/** A site for each name. With only one, as in 主备机房各两台, it is unclear where a name ends. */
function readMembersOfEachName(cursor: Cursor): Members[] | null {
  const names: SiteName[] = [];
  do {
    const isWord = is(cursor.peek(), "unknown", "site", "role", "city") && !cursor.finds(readSites);
    const name = isWord ? readName(cursor, "after") : null;
    if (name === null) return null;
    // The 2 of 机房2 is a label, but that of 北京2 may be an amount.
    if (is(name.words.at(-1), "count") && !is(name.words[0], "site")) return null;
    names.push(name);
  } while ((cursor.peek()?.text === "," || is(cursor.peek(), "and")) && readSeparator(cursor));
  if (names.length < 2 || cursor.take("each") === null) return null;
  cursor.takeAll("filler", "with");
  const amounts = readMembers(cursor, "placed");
  return amounts && names.map((name) => ({ amounts, site: { ...name, mark: null }, each: null }));
}

function readPhrase(cursor: Cursor): Members | Sites {
  // "total: 5"
  if (cursor.takeAll("filler").length > 0) cursor.take("colon");
  const sites = cursor.attempt(() => readSites(cursor));
  if (sites !== null) return sites;
  const each = cursor.attempt(() => readEach(cursor));
  if (each !== null) {
    cursor.takeAll("filler", "with", "colon");
    const amounts = readMembers(cursor, "placed");
    if (amounts === null) throw notUnderstood([each.word]);
    return { amounts, site: null, each };
  }
  const amounts = readMembers(cursor, "open");
  return amounts === null ? readNamedMembers(cursor) : { amounts, ...readPlace(cursor) };
}

function readSites(cursor: Cursor): Sites | null {
  const hasPreposition = cursor.takeAll("in", "across", "filler").some((word) => !is(word, "filler"));
  const sites = readSiteCount(cursor);
  return sites && { ...sites, hasPreposition };
}

function readEach(cursor: Cursor): Each | null {
  cursor.take("in");
  const word = cursor.take("each");
  if (word === null) return null;
  // 每一个机房. In 各一个节点, the same words are the amount.
  const noun = cursor.attempt(() => {
    if (cursor.peek()?.text === "一") cursor.at++;
    if (cursor.peek()?.text === "个") cursor.at++;
    return cursor.take("site");
  });
  if (noun === null && cursor.peek()?.text === "个") cursor.at++;
  // 每个机房各一台
  if (noun !== null && cursor.peek()?.text === "各") cursor.at++;
  return { word, noun };
}

/** What follows an amount: "in DC1", "per zone" or nothing. */
function readPlace(cursor: Cursor): Pick<Members, "site" | "each"> {
  skipFillers(cursor);
  const each = cursor.attempt(() => {
    const found = readEach(cursor);
    if (found === null) return null;
    // "3 nodes each in one zone" and 三节点各一个机房 say where each node is.
    const isOfSites = found.noun !== null || cursor.peek()?.text.toLowerCase() === "of";
    if (!isOfSites && cursor.finds(readSites)) throw notUnderstood([found.word]);
    cursor.takeAll("filler");
    // In 三节点每个机房一个, it belongs to the next amount.
    return cursor.finds(readAmount) && !cursor.finds(readSiteCount) ? null : found;
  });
  if (each !== null) return { site: null, each };
  const site = cursor.attempt(() => {
    if (cursor.take("in") === null) return null;
    cursor.takeAll("filler");
    return cursor.finds(readSiteCount) || is(cursor.peek(), "each") ? null : readName(cursor, "after");
  });
  // "in different zones"
  if (site?.words.some(isPlural)) throw new Failure(REASONS.placementWithoutSiteCount(quotable(site.name)));
  return { site: site && { ...site, mark: "in" }, each: null };
}

function readNamedMembers(cursor: Cursor): Members {
  // "in DC1: 2" and 在北京两台. By itself, "in" may be India.
  if (is(cursor.peek(), "in") && is(cursor.peek(1), "unknown", "site", "name", "role", "city")) cursor.at++;
  const site = readNounsAsName(cursor) ?? readName(cursor, "before");
  if (site === null) throw cursor.unexpected();
  cursor.takeAll("filler");
  const mark = cursor.take("colon")?.text ?? null;
  if (mark === null && cursor.peek()?.text === "-") cursor.at++;
  cursor.takeAll("filler", "with");
  const amounts = countsSitesNext(cursor) ? null : readMembers(cursor, "placed");
  if (amounts !== null) return { amounts, site: { ...site, mark }, each: null };

  if (mark === null && is(cursor.peek(), "unknown", "name") && is(cursor.peek(1), "colon")) {
    const name = textOf([...site.words, cursor.peek()!]);
    throw new Failure(REASONS.siteNameInvalid(quotable(name), SITE_NAME_LENGTH_MAX));
  }
  if (is(cursor.peek(), "each")) throw cursor.unexpected();
  const isName = mark !== null || looksLikeName(site);
  if (!isName) throw notUnderstood(site.words);
  if (is(cursor.peek(), "unknown", "noun")) throw cursor.unexpected();
  throw new Failure(REASONS.siteWithoutCount(quotable(site.name)));
}

/** "worker nodes: 2". meaning.ts finds that these are no name. */
function readNounsAsName(cursor: Cursor): SiteName | null {
  return cursor.attempt(() => {
    const words = cursor.takeAll("noun");
    return words.length > 1 && !is(cursor.peek(), "unknown", "site") ? { name: textOf(words), words } : null;
  });
}

/** True after the name in "aws 3 zones", but not in "zone A 2 zone B 1" or "dr 2 dc 3". */
function countsSitesNext({ words, at }: Cursor): boolean {
  const cursor = new Cursor(words.slice(at));
  const sites = readSiteCount(cursor);
  if (sites === null) return false;
  if (isPlural(sites.noun)) return true;
  const amount = readAmount(cursor);
  return amount === null ? !is(cursor.peek(), "unknown", "name", "colon") : !isBare(amount);
}

/** @param place "placed" if the text has already said where these members are. */
function readMembers(cursor: Cursor, place: "placed" | "open"): Amount[] | null {
  const first = readAmount(cursor);
  if (first === null) return null;
  const second = cursor.attempt(() => {
    const separator = readSeparator(cursor);
    const amount = cursor.finds(readSiteCount) ? null : readAmount(cursor);
    if (amount === null || counts(first, "learner") === counts(amount, "learner")) return null;
    const hasOwnPlace = is(cursor.peek(), "in", "each");
    if (is(separator ?? undefined, "and")) return hasOwnPlace && place === "placed" ? null : amount;
    if (hasOwnPlace) return null;
    // "+" separates sites, and so does a space, which stands for it in an address. Words say more.
    const isInWords = [first, amount].every(({ nouns }) => nouns.some(({ text }) => text.length > 1));
    if (separator === null || separator.text === ",") {
      return isInWords || (separator !== null && counts(amount, "learner")) ? amount : null;
    }
    return separator.text === "+" && isInWords && place === "placed" ? amount : null;
  });
  return second === null ? [first] : [first, second];
}
