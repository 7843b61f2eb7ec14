// Reads the name of a site: "DC1", "zone A", "primary DC", 北京, A机房.

import { isPlural, readAmount, readSiteCount } from "./counts.ts";
import { Cursor } from "./cursor.ts";
import { is, isChinese, isPunctuation, notUnderstood, textOf, type Word } from "./words.ts";

export interface SiteName {
  readonly name: string;
  readonly words: readonly Word[];
}

/**
 * name = word | site (word | count) | word site
 * @param side of the amount on which the name stands. Before it, the "2" of 北京2 is that amount.
 */
export function readName(cursor: Cursor, side: "before" | "after"): SiteName | null {
  const start = cursor.at;
  const first = readJoined(cursor, side);
  if (first.length === 0) return null;
  const isNoun = first.length === 1 && is(first[0], "site");
  const second = isNoun ? readLabel(cursor, side) : [cursor.take("site") ?? []].flat();
  const words = cursor.since(start);
  if (second.length === 0) return { name: textOf(first), words };
  if (words.some(isPlural)) throw notUnderstood(words);
  const [noun, label] = isNoun ? [first[0]!, second] : [second[0]!, first];
  if (isChinese(noun)) return { name: textOf(first) + textOf(second), words };
  // "zone A" is site A, but a name cannot begin with a digit.
  const [number] = label;
  const name = is(number, "count") ? `${noun.text.replaceAll(" ", "-")}${number.count}` : textOf(label);
  return { name, words };
}

/** The "A" of "zone A", or the "1" of "zone 1: 3". In "DC 3, DR 2", the number is the amount. */
function readLabel(cursor: Cursor, side: "before" | "after"): Word[] {
  if (!is(cursor.peek(), "count")) {
    return is(cursor.peek(), "unknown", "name") ? readJoined(cursor, side) : [];
  }
  return side === "after" || cursor.finds(readBoundAmount, 1) ? [cursor.take("count")!] : [];
}

/** The words up to a space, a punctuation mark, 各 or an amount, without the 有 of 北京有两台. */
function readJoined(cursor: Cursor, side: "before" | "after"): Word[] {
  const start = cursor.at;
  const first = cursor.peek();
  if (first === undefined || isPunctuation(first) || cursor.finds(readAmount)) return [];
  cursor.at++;
  while (cursor.peek()?.isJoined && !is(cursor.peek(), "each") && !beginsAmount(cursor, side)) cursor.at++;
  while (cursor.at > start + 1 && is(cursor.peek(-1), "filler")) cursor.at--;
  const words = cursor.since(start);
  const plural = words.find((word) => is(word, "each", "across"));
  if (plural !== undefined) throw notUnderstood([plural]);
  if (countsSites(words) || words.every((word) => is(word, "count"))) throw notUnderstood(words);
  return words;
}

function beginsAmount(cursor: Cursor, side: "before" | "after"): boolean {
  if (!is(cursor.peek(), "count")) return false;
  // 北京2个机房 counts sites, and 机房A3个机房B2个 members.
  if (is(cursor.peek(2), "site") && cursor.finds(readSiteCount)) return is(cursor.peek(3), "unknown");
  if (is(cursor.peek(1), "measure", "noun")) return true;
  return side === "before" && !cursor.peek(1)?.isJoined && !cursor.finds(readBoundAmount, 1);
}

function readBoundAmount(cursor: Cursor): unknown {
  cursor.take("colon");
  cursor.takeAll("filler");
  return readAmount(cursor);
}

export function countsSites(words: readonly Word[]): boolean {
  const cursor = new Cursor(words);
  // After a noun, as in 机房1机房2, a number is a label.
  return words.some((_, at) => !is(words[at - 1], "site") && cursor.finds(readSiteCount, at));
}

/** Whether a word could hardly be anything but a name: "DC1", "zone A", A机房. */
export function looksLikeName({ words }: SiteName): boolean {
  const label = textOf(words.filter((word) => !is(word, "site")));
  const isLabelled = /^[a-z\d]$/i.test(label) && words.length > 1;
  return isLabelled || /^[a-z][a-z\d-]*\d[a-z]?$/i.test(label);
}

/**
 * The same words, with 一机房 and 二机房 as names: the first and the second data centre. From three on, and
 * after 同城 or 异地, a number counts sites unless it is one of a series.
 */
export function withOrdinals(words: readonly Word[]): Word[] {
  const isNumbered = (word: Word, at: number) =>
    /^[一二三四五六七八九]$/.test(word.text) && is(words[at + 1], "site") && words[at + 1]!.isJoined;
  const seriesOf = (at: number) => words[at]!.isJoined ? words[at - 1]!.text : "";
  const series = words.flatMap((word, at) => isNumbered(word, at) ? [seriesOf(at)] : []);
  return words.map((word, at) => {
    if (!isNumbered(word, at)) return word;
    const isInSeries = series.filter((other) => other === seriesOf(at)).length > 1;
    const isEarly = "一二".includes(word.text) && !is(words[at - 1], "city");
    const isOrdinal = isInSeries || isEarly || seriesOf(at) === "第";
    return isOrdinal ? { kind: "unknown", text: word.text, isJoined: word.isJoined } : word;
  });
}
