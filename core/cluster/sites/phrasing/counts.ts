// Reads a count with what it counts: "3 etcd nodes", 两台, "3 availability zones", 两地三中心.

import type { Distance } from "../placement.ts";
import type { Cursor } from "./cursor.ts";
import { is, type Word, type WordOf } from "./words.ts";

export interface Amount {
  readonly count: number;
  readonly measure: Word | null;
  readonly nouns: readonly WordOf<"noun">[];
  readonly words: readonly Word[];
}

export interface SiteCount {
  readonly count: number;
  readonly noun: WordOf<"site">;
  readonly distance: Distance | null;
  readonly words: readonly Word[];
}

/** amount = count [measure] {noun} */
export function readAmount(cursor: Cursor): Amount | null {
  const start = cursor.at;
  const next = cursor.peek(1);
  // In 三亚 and 一机房, the numeral is part of a longer word.
  if (is(next, "unknown", "site", "count", "role") && next.isJoined) return null;
  const number = cursor.take("count");
  if (number === null) return null;
  const measure = cursor.take("measure");
  const nouns = cursor.takeAll("noun");
  return { count: number.count, measure, nouns, words: cursor.since(start) };
}

export function isBare({ measure, nouns }: Amount): boolean {
  return measure === null && nouns.length === 0;
}

export function counts({ nouns }: Pick<Amount, "nouns">, thing: string): boolean {
  return nouns.some((noun) => noun.thing === thing);
}

/** sites = [同城 | 异地] count [个] site, or two of them in one word, where cities hold data centres. */
export function readSiteCount(cursor: Cursor): SiteCount | null {
  const start = cursor.at;
  const outer = readOneSiteCount(cursor);
  if (outer?.noun.thing !== "city" || !cursor.peek()?.isJoined) return outer;
  const inner = cursor.attempt(() => {
    const found = readOneSiteCount(cursor);
    return found !== null && found.noun.distance !== "regions" && found.count >= outer.count ? found : null;
  });
  if (inner === null) return outer;
  // With some sites near and some far, no single distance fits.
  const distance = outer.count === inner.count ? "regions" : outer.count === 1 ? "zones" : null;
  return { ...inner, distance, words: cursor.since(start) };
}

function readOneSiteCount(cursor: Cursor): SiteCount | null {
  const start = cursor.at;
  return cursor.attempt(() => {
    const isOneCity = cursor.take("city")?.text === "同城";
    const number = cursor.take("count");
    const countsMachines = isMachineMeasure(cursor.take("measure"));
    cursor.takeAll("filler");
    const noun = cursor.take("site");
    if (number === null || countsMachines || noun === null) return null;
    const distance = isOneCity ? "zones" : noun.distance;
    return { count: number.count, noun, distance, words: cursor.since(start) };
  });
}

export function isMachineMeasure(measure: Word | null): boolean {
  return measure !== null && "台臺".includes(measure.text);
}

export function isPlural(noun: Word): boolean {
  return is(noun, "site") && /s$/i.test(noun.text);
}
