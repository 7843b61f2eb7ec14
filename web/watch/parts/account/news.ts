// What a listener has not yet heard of an account: each action and each finished outcome, once and in order. A storm
// may never finish, so it is also heard when it begins.

import type { Line, Section } from "#core/cluster/account/lines.ts";
import { STORM_COUNT_MIN } from "#core/cluster/account/storms.ts";
import { isLoss } from "#core/cluster/clients/client_facts.ts";
import { plain } from "#web/text/rich.ts";
import type { Phrasing } from "#web/watch/text/account/phrasing.ts";
import { coveredLineIds, seriesOf } from "./rows.ts";

type Item = Section | Line;

/** More sentences at once are summed up. */
const SENTENCE_COUNT_MAX = 12;
const SUMMARY_COUNT_MAX = 4;
/** More requests than this within the window come faster than they can be spoken. */
const REQUEST_COUNT_MAX = 6;
const REQUEST_WINDOW_MS = 5_000;

export class News {
  #heardKeys = new Set<string>();
  #heardCount = 0;
  /** What was said about the cluster since the last action. A lasting fault repeats its outcomes. */
  readonly #said = new Set<string>();
  #requestTimesMs: number[] = [];

  /** Returns what is new up to the playhead, and counts it as heard. */
  take(sections: readonly Section[], shownMs: number): readonly Item[] {
    const items = sections.flatMap((section) => [section, ...section.lines.filter(isSpoken)])
      .filter(({ atMs }) => atMs <= shownMs);
    const coveredIds = coveredLineIds(sections, shownMs);
    const unheard = items.filter((item) => !this.#heardKeys.has(keyOf(item)) && !coveredIds.has(item.id));
    if (items.length < this.#heardCount) this.#said.clear();
    this.#heardCount = items.length;
    const begunKeys = items.filter(isOpenStorm).flatMap((line) => {
      const withCause = `${line.id} cause`;
      return [`${line.id} begun`, ...this.#heardKeys.has(withCause) ? [withCause] : []];
    });
    this.#heardKeys = new Set([...items.map(keyOf), ...begunKeys]);
    return unheard;
  }

  /** @param nowMs the listener's time. */
  phrase(items: readonly Item[], phrasing: Phrasing, nowMs: number): readonly string[] {
    const { labels } = phrasing.words;
    const recent = this.#requestTimesMs.filter((ms) => nowMs - ms < REQUEST_WINDOW_MS);
    const added = items.filter((item) => "heading" in item && isRequest(item)).map(() => nowMs);
    this.#requestTimesMs = [...recent, ...added].slice(-2 * REQUEST_COUNT_MAX);
    const isFlood = this.#requestTimesMs.length > REQUEST_COUNT_MAX;
    const notice = isFlood && this.isUnsaid(labels.manyRequests) ? [labels.manyRequests] : [];
    if (!isFlood) this.#said.delete(labels.manyRequests);

    const kept = isFlood ? items.filter((item) => !isRequest(item) || isVital(item)) : items;
    const sentences = grouped(kept, phrasing)
      .map((group) => ({ first: group[0]!, text: sentenceOf(group, phrasing) }))
      .filter(({ first, text }) => this.#isNews(first, text));
    if (sentences.length <= SENTENCE_COUNT_MAX) return [...notice, ...sentences.map(({ text }) => text)];
    const summary = sentences.filter(({ first }) => isVital(first)).slice(-SUMMARY_COUNT_MAX);
    return [...summary.map(({ text }) => text), labels.unspoken(sentences.length - summary.length)];
  }

  /** True once for each sentence, until the next action on the cluster. */
  isUnsaid(sentence: string): boolean {
    if (this.#said.has(sentence)) return false;
    this.#said.add(sentence);
    return true;
  }

  #isNews(item: Item, sentence: string): boolean {
    if (isRequest(item)) return true;
    if ("heading" in item) this.#said.clear();
    return this.isUnsaid(sentence);
  }
}

/**
 * A refused connection stays open until the next event, which a cluster that is down never has. A line about
 * clients is heard once, and then counts up.
 */
function isSpoken(line: Line): boolean {
  return !line.isOpen || ["failed", "clients"].includes(line.outcome.kind) || isOpenStorm(line);
}

function isOpenStorm(item: Item): item is Line {
  if ("heading" in item || !item.isOpen) return false;
  const { outcome } = item;
  if (outcome.kind === "minority") return outcome.isLeaderless && outcome.count >= STORM_COUNT_MIN;
  return "covers" in outcome;
}

/** A storm that began before its cause was known is heard once more, with that cause. */
function keyOf(item: Item): string {
  if (!isOpenStorm(item)) return String(item.id);
  return `${item.id} ${"cause" in item.outcome && item.outcome.cause ? "cause" : "begun"}`;
}

function isRequest(item: Item): boolean {
  return "heading" in item ? item.heading.kind === "request" : item.request !== undefined;
}

/** A summary keeps faults, storms, new leaders and lost writes. */
function isVital(item: Item): boolean {
  if ("heading" in item) return !isRequest(item);
  const { outcome } = item;
  if (outcome.kind === "clients") return isLoss(outcome.fact);
  if (outcome.kind === "election") return outcome.result.kind === "won";
  return ["leads", "noQuorum", "failedElections", "replacedLeaders", "lost", "destroyed"].includes(
    outcome.kind,
  );
}

/** Equal outcomes in a row share a sentence, as they do in the list. */
function grouped(items: readonly Item[], phrasing: Phrasing): readonly (readonly Item[])[] {
  const runs: (Section | Line[])[] = [];
  for (const item of items) {
    const last = runs.at(-1);
    if ("heading" in item) runs.push(item);
    else if (Array.isArray(last)) last.push(item);
    else runs.push([item]);
  }
  return runs.flatMap((run): readonly (readonly Item[])[] =>
    Array.isArray(run) ? seriesOf(run, (line) => sentenceOf([line], phrasing)) : [[run]]
  );
}

function sentenceOf(group: readonly Item[], { words, names, title }: Phrasing): string {
  const first = group[0]!;
  if ("heading" in first) return title(first);
  const lines = group.filter((item) => "outcome" in item);
  return plain(lines.length > 1 ? words.series(lines, names) : words.line(first, names));
}
