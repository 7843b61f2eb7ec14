// A list of names without counts, such as "dc1 dc2 dc3" or 北京、上海、北京, has one member for each mention.

import { isSiteName, type Site } from "../placement.ts";
import { countsSites, withOrdinals } from "./names.ts";
import { is, textOf, type Word } from "./words.ts";

/** Null if the words are anything else. */
export function listedSites(words: readonly Word[]): Site[] | null {
  const items = itemsOf(withOrdinals(words));
  const names = items.map(textOf);
  if (names.length < 2 || !names.every(isSiteName) || items.some(isCounting)) return null;
  const commaCount = words.filter(({ text }) => text === ",").length;
  // Without commas, any two words would be a list.
  const isPlain = commaCount === names.length - 1 && !names.some((name) => /\d/.test(name));
  const isCloudName = (name: string) => /^[a-z]+-[a-z]/i.test(name);
  const isList = isNumbered(names) || names.every(isCloudName) || (isPlain && !endInCounts(items));
  if (!isList) return null;
  const mentionsOf = (name: string) => names.filter((other) => other === name).length;
  return [...new Set(names)].map((name) => ({ name, voters: mentionsOf(name), learners: 0 }));
}

/** An item is empty where a separator lacks a name. */
function itemsOf(words: readonly Word[]): Word[][] {
  const items: Word[][] = [[]];
  for (const word of words) {
    const item = items.at(-1)!;
    if ("+,;".includes(word.text)) items.push([]);
    else if (item.length === 0 || word.isJoined) item.push(word);
    else items.push([word]);
  }
  return items;
}

/** "two", 三节点, 同城两机房 and "workers" are no names. */
export function isCounting(item: readonly Word[]): boolean {
  const hasAmount = item.some((word, at) => is(word, "count") && is(item[at + 1], "measure", "noun", "role"));
  const isWorker = item.some((word) => is(word, "noun") && word.thing === "worker");
  return hasAmount || isWorker || countsSites(item) || item.every((word) => is(word, "count"));
}

/** In "dc1 dc2" the digits belong to the names. In "fra2 ams2" they may or may not. */
function isNumbered(names: readonly string[]): boolean {
  const stems = new Set(names.map((name) => name.slice(0, -1)));
  return stems.size === 1 && names.every((name) => /\d$/.test(name));
}

/** True for 主中心三，备中心二, and false for 机房一，机房二. */
function endInCounts(items: readonly (readonly Word[])[]): boolean {
  const stems = new Set(items.map((item) => textOf(item.slice(0, -1))));
  return stems.size === items.length && items.every((item) => is(item.at(-1), "count"));
}
