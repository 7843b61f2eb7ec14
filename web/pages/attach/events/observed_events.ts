// The events since the page attached, found by comparing each reading with the one before: new leaders,
// members that fell silent, members that were added or removed. Times are milliseconds since the epoch, by
// the page's own clock.

import type { ClientFact } from "#core/cluster/clients/client_facts.ts";
import type { LinkCut } from "#core/cluster/network/links.ts";
import { type AttachedNode, isUnnamed, type Leadership } from "../connection/attached_nodes.ts";
import type { HexId } from "../connection/responses.ts";

export type ObservedEvent =
  | { readonly kind: "attached"; readonly members: number }
  /** The members are those of a new cluster, and the page has forgotten the old one. */
  | { readonly kind: "startedOver" }
  /**
   * "leads" has won an election, which a vote or an earlier term's leader proves. "found" was the leader before the
   * page could tell, and "stillLeads" is the same leader in the same term, after a time without reports.
   */
  | {
    readonly kind: "leads" | "found" | "stillLeads";
    readonly name: string;
    readonly term: number;
    readonly leaderlessMs?: number;
  }
  /** Terms keep passing without a leader. `words` are the first, the last, and the milliseconds since the first. */
  | { readonly kind: "failedTerms"; readonly words: readonly string[] }
  /** A request of this page. `words` are what was asked, then the value that was read or the error. */
  | {
    readonly kind:
      | "wrote"
      | "writeFailed"
      | "read"
      | "readFailed"
      | "deleted"
      | "deleteFailed";
    readonly name: string;
    readonly words: readonly string[];
  }
  /** What the logs show of an unacknowledged write. `words` are its verb, the request, and its index if known. */
  | {
    readonly kind: "writeLost" | "writeCommitted";
    readonly name: string;
    readonly words: readonly string[];
  }
  /** The leader `name` has transferred its leadership. `words` are its successor and the new term. */
  | { readonly kind: "handedOver"; readonly name: string; readonly words: readonly string[] }
  | { readonly kind: "clients"; readonly fact: ClientFact }
  | { readonly kind: "noLeader" }
  /** No member reports its status. The cluster may still have a leader. */
  | { readonly kind: "leaderUnknown" }
  /** Other cuts than before; "foundCuts" were made before the page attached. They name their members. */
  | {
    readonly kind: "links" | "foundCuts";
    readonly cuts: readonly LinkCut[];
    readonly names: readonly string[];
  }
  /** Other injected delays than before. `words` are the longest, in milliseconds, and then the senders. */
  | { readonly kind: "delayed"; readonly words: readonly string[] }
  | { readonly kind: "undelayed" }
  | { readonly kind: "needsLogin"; readonly name: string }
  | { readonly kind: "silent"; readonly name: string }
  | { readonly kind: "back"; readonly name: string }
  /** It does not respond to the page, but has voted or campaigned. */
  | { readonly kind: "tookPart"; readonly name: string }
  | { readonly kind: "discarded"; readonly name: string; readonly first: number; readonly last: number }
  | { readonly kind: "added"; readonly name: string; readonly isLearner: boolean }
  /** `words` are the ID under which it was announced, if it had no name then. */
  | { readonly kind: "started"; readonly name: string; readonly words: readonly string[] }
  | { readonly kind: "promoted"; readonly name: string }
  | { readonly kind: "removed"; readonly name: string }
  /** A member with a trace stream reported a vote, granted or refused; `name` is the voter's. */
  | {
    readonly kind: "voted";
    readonly name: string;
    readonly candidate: string;
    readonly term: number;
    readonly granted: boolean;
  };

export interface EventEntry {
  readonly number: number;
  readonly atMs: number;
  readonly what: ObservedEvent;
}

export interface Reading {
  readonly nodes: readonly AttachedNode[];
  readonly leader: Leadership | null;
  /** Unknown unless `cluster start` reports them. */
  readonly cuts?: readonly LinkCut[] | undefined;
  readonly delays?: readonly { readonly from: string; readonly delayMs: number }[] | undefined;
  readonly lastCut?: TimedCuts | null;
}

/** The cuts as they have been since a moment. They name their members. */
export interface TimedCuts {
  readonly cuts: readonly LinkCut[];
  readonly atMs: number;
}

const EVENT_COUNT_MAX = 300;
/** A member gets its name when it starts. One that is started together with its addition takes less than this. */
const NAME_WAIT_MS_MAX = 5_000;

export class EventObserver {
  #entries: EventEntry[] = [];
  /** As they were last taken in; null until the page has attached. */
  #nodes: readonly AttachedNode[] | null = null;
  #led: Reading | null = null;
  #nextNumber = 1;
  #attachedAtMs = 0;
  #cuts: readonly LinkCut[] = [];
  #delayWords: readonly string[] = [];
  /** The newest term in which a leader, and a vote, were seen. */
  #ledTerm: number | null = null;
  #votedTerm: number | null = null;
  /** The added members that wait for their names, as they were first listed. */
  readonly #newcomers = new Map<HexId, { readonly node: AttachedNode; readonly atMs: number }>();
  readonly #isStartedOver: boolean;

  constructor(isStartedOver = false) {
    this.#isStartedOver = isStartedOver;
  }

  get entries(): readonly EventEntry[] {
    return this.#entries;
  }

  /**
   * Takes in the newest reading, apart from its leader. The first in which a member answers counts as the moment
   * of attaching.
   * @param lastHeardMs the time of a member's last response, from which its silence dates.
   */
  takeMembers(reading: Reading, nowMs: number, lastHeardMs = (_id: HexId) => nowMs): void {
    if (this.#nodes === null) {
      if (!hasStatus(reading)) return;
      this.#attachedAtMs = nowMs;
      this.#add(nowMs, { kind: "attached", members: reading.nodes.filter(({ id }) => id !== null).length });
      if (this.#isStartedOver) this.#add(nowMs, { kind: "startedOver" });
    }
    const nodes = reading.nodes.filter((node) => !this.#awaitsName(node, nowMs));
    const before = this.#nodes ?? nodes;
    const silent = nodes.filter(({ id, state }) =>
      id !== null && state === "silent" && before.some((old) => old.id === id && responds(old))
    );
    for (const { id, name } of silent.sort((a, b) => lastHeardMs(a.id!) - lastHeardMs(b.id!))) {
      this.#add(Math.min(lastHeardMs(id!), nowMs), { kind: "silent", name });
    }
    this.#addFaults(reading, nowMs);
    for (const [id, { node: { name, isLearner } }] of this.#newcomers) {
      if (reading.nodes.some((node) => node.id === id)) continue;
      // It was removed before it got a name.
      this.#newcomers.delete(id);
      this.#add(nowMs, { kind: "added", name, isLearner });
      this.#add(nowMs, { kind: "removed", name });
    }
    this.#addMemberEvents(before, nodes, nowMs);
    this.#nodes = nodes;
  }

  #addFaults({ nodes, cuts = this.#cuts, delays, lastCut }: Reading, nowMs: number): void {
    const isHealed = cuts.length === 0 && this.#cuts.length > 0;
    if (textOf(cuts) !== textOf(this.#cuts)) {
      // A trace brings its cuts a moment after the first poll.
      const isOlder = lastCut && lastCut.atMs < this.#attachedAtMs && textOf(lastCut.cuts) === textOf(cuts);
      const isFound = this.#nodes === null || (isOlder && cuts.length > this.#cuts.length);
      this.#cuts = cuts;
      this.#add(nowMs, { kind: isFound ? "foundCuts" : "links", cuts, names: nodes.map(({ name }) => name) });
    }
    const words = delays === undefined ? this.#delayWords : wordsOf(delays);
    if (words.join() === this.#delayWords.join()) return;
    this.#delayWords = words;
    if (words.length > 0) this.#add(nowMs, { kind: "delayed", words });
    else if (!isHealed) this.#add(nowMs, { kind: "undelayed" });
  }

  #awaitsName(node: AttachedNode, nowMs: number): boolean {
    const isNew = this.#nodes !== null && !this.#nodes.some(({ id }) => id === node.id);
    if (node.id === null || !isNew || !isUnnamed(node)) return false;
    if (!this.#newcomers.has(node.id)) this.#newcomers.set(node.id, { node, atMs: nowMs });
    return nowMs - this.#newcomers.get(node.id)!.atMs < NAME_WAIT_MS_MAX;
  }

  /** Whether a reading has another leader or term than the last that was taken in. */
  changesLeader(after: Reading): boolean {
    const before = this.#led;
    if (before === null) return false;
    const isSameLeader = before.leader?.id === after.leader?.id && before.leader?.term === after.leader?.term;
    return !isSameLeader || hasStatus(before) !== hasStatus(after);
  }

  isNewTerm(term: number): boolean {
    return this.#ledTerm !== null && term > this.#ledTerm;
  }

  /** Adds an event that no reading shows. */
  add(atMs: number, what: ObservedEvent): void {
    if (this.#nodes === null) return;
    if (what.kind === "voted") this.#votedTerm = Math.max(this.#votedTerm ?? 0, what.term);
    this.#add(atMs, what);
  }

  takeLeader(after: Reading, nowMs: number, leaderlessMs?: number): void {
    if (this.#nodes === null || (this.#led !== null && !this.changesLeader(after))) return;
    const { leader, nodes } = after;
    // The first member to respond may be cut off from a leader that the others follow.
    if (this.#led === null && leader === null && nodes.some(({ state }) => state === "asking")) return;
    this.#led = after;
    if (leader === null) return this.#add(nowMs, { kind: hasStatus(after) ? "noLeader" : "leaderUnknown" });
    const { term } = leader, seen = this.#ledTerm;
    const kind = seen === null
      ? this.#votedTerm === term ? "leads" : "found"
      : term > seen
      ? "leads"
      : "stillLeads";
    this.#ledTerm = Math.max(seen ?? 0, term);
    this.#add(nowMs, {
      kind,
      name: nodeNameOf(nodes, leader.id),
      term,
      ...(leaderlessMs !== undefined && { leaderlessMs }),
    });
  }

  #addMemberEvents(before: readonly AttachedNode[], after: readonly AttachedNode[], nowMs: number): void {
    const known = new Map(before.filter(({ id }) => id !== null).map((node) => [node.id, node]));
    for (const { id, name } of known.values()) {
      if (!after.some((node) => node.id === id)) this.#add(nowMs, { kind: "removed", name });
    }
    for (const node of after) {
      if (node.id === null) continue;
      const { name } = node, asAdded = this.#newcomers.get(node.id)?.node;
      this.#newcomers.delete(node.id);
      if (!known.has(node.id)) {
        this.#add(nowMs, { kind: "added", name, isLearner: (asAdded ?? node).isLearner });
      }
      const old = known.get(node.id) ?? asAdded;
      if (old === undefined) continue;
      if (isUnnamed(old) && !isUnnamed(node)) {
        this.#add(nowMs, { kind: "started", name, words: asAdded ? [] : [old.name] });
      }
      if (old.isLearner && !node.isLearner) this.#add(nowMs, { kind: "promoted", name });
      if (old.state === node.state) continue;
      if (node.state === "needsLogin") this.#add(nowMs, { kind: "needsLogin", name });
      if (old.state === "silent" && node.state === "answers") this.#add(nowMs, { kind: "back", name });
    }
  }

  #add(atMs: number, what: ObservedEvent): void {
    this.#entries = [...this.#entries, { number: this.#nextNumber++, atMs, what }].slice(-EVENT_COUNT_MAX);
  }
}

/** Two sources may list the same cuts in different orders. */
function textOf(cuts: readonly LinkCut[]): string {
  return JSON.stringify(cuts.map(({ from, to }) => JSON.stringify([from, to])).sort());
}

function wordsOf(delays: NonNullable<Reading["delays"]>): readonly string[] {
  if (delays.length === 0) return [];
  const senders = new Set(delays.map(({ from }) => from).sort());
  return [String(Math.max(...delays.map(({ delayMs }) => delayMs))), ...senders];
}

function responds({ state }: AttachedNode): boolean {
  return state === "answers" || state === "needsLogin";
}

function hasStatus({ nodes }: Reading): boolean {
  return nodes.some(({ state }) => state === "answers");
}

export function nodeNameOf(nodes: readonly AttachedNode[], id: HexId): string {
  return nodes.find((node) => node.id === id)?.name ?? id;
}
