// Lists each cause before its effect. A vote or a new leader is seen within half a second, but a frozen member only
// when its poll times out. So at the first sign of an effect, events wait until every member has been polled again.

import { countVoters, isHealthUnknown } from "../connection/attached_nodes.ts";
import type { HexId } from "../connection/responses.ts";
import { LeaderlessClock, type TimedReading } from "./leaderless_clock.ts";
import { type EventEntry, EventObserver, type ObservedEvent } from "./observed_events.ts";
import { type ListEvidence, SilenceHold } from "./silence_hold.ts";

export interface Evidence extends TimedReading, ListEvidence {
  /** Every source has been polled at this time or later. */
  readonly polledAtMs: number;
  /** A poll has revealed a new leader before the traces have brought the votes for it. */
  readonly awaitsVotes: boolean;
}

interface Timed {
  readonly atMs: number;
  readonly what: ObservedEvent;
}

/** Longer than a poll can take. */
const WAIT_MS_MAX = 5_000;
const EFFECTS: readonly ObservedEvent["kind"][] = ["voted", "handedOver", "discarded"];

export class EventSequencer {
  readonly #observer: EventObserver;
  readonly #hold = new SilenceHold();
  readonly #clock = new LeaderlessClock();
  /** When the first of the waiting effects was seen; null if none waits. */
  #effectAtMs: number | null = null;
  /** When a silence was seen that still waits for the member list. */
  #heldAtMs: number | null = null;
  #waiting: Timed[] = [];
  #failedTerms: ObservedEvent | null = null;

  /** @param isStartedOver the page was attached to an earlier cluster at the same addresses. */
  constructor({ isStartedOver = false } = {}) {
    this.#observer = new EventObserver(isStartedOver);
  }

  get entries(): readonly EventEntry[] {
    return this.#observer.entries;
  }

  /** While this holds, the members should be polled without delay. */
  get isWaiting(): boolean {
    return this.#effectAtMs !== null;
  }

  /** While this holds, the member list should be read without delay. */
  get awaitsList(): boolean {
    return this.#hold.isHolding;
  }

  /** Adds an event that no reading shows. */
  add(atMs: number, what: ObservedEvent): void {
    const followsSilence = what.kind === "clients" && ["silent", "moved"].includes(what.fact.kind);
    if (this.entries.length > 0 && (followsSilence || EFFECTS.includes(what.kind))) this.#effectAtMs ??= atMs;
    if (this.isWaiting) this.#waiting.push({ atMs, what });
    else this.#observer.add(atMs, what);
  }

  take(evidence: Evidence, nowMs: number): void {
    if (this.#observer.changesLeader(evidence)) this.#effectAtMs ??= nowMs;
    const failedTerms = this.#clock.take(evidence, nowMs);
    if (failedTerms !== null) this.#failedTerms = failedTerms;
    this.#hold.take(evidence, nowMs);
    if (this.awaitsList && this.entries.length > 0) {
      if (!this.isWaiting) this.#heldAtMs ??= nowMs;
      return;
    }
    // A silence that was seen before any effect does not wait with the effects.
    const isHandedOver = this.#waiting.some(({ what }) => what.kind === "handedOver");
    if (this.#heldAtMs !== null && !isHandedOver) {
      this.#observer.takeMembers(evidence, this.#heldAtMs, evidence.lastHeardMs);
    }
    this.#heldAtMs = null;
    const effectAtMs = this.#effectAtMs ?? nowMs;
    const silentVoters = this.#silentParticipants(evidence);
    const isComplete = evidence.polledAtMs > effectAtMs && !evidence.awaitsVotes &&
      silentVoters.length === 0 &&
      !lacksElectors(evidence);
    if (this.isWaiting && !isComplete && Math.abs(nowMs - effectAtMs) < WAIT_MS_MAX) return;

    const waiting = this.#waiting.splice(0);
    this.#effectAtMs = null;
    const handover = waiting.find(({ what }) => what.kind === "handedOver");
    // A leader that stops cleanly hands over first, so there the election is the earlier event.
    if (handover === undefined) this.#observer.takeMembers(evidence, effectAtMs, evidence.lastHeardMs);
    else this.#observer.add(effectAtMs, handover.what);
    for (const name of silentVoters) this.#observer.add(effectAtMs, { kind: "tookPart", name });
    const votes = waiting.filter(({ what }) => what.kind === "voted");
    for (const { atMs, what } of votes) this.#observer.add(atMs, what);
    // A former leader that took part was silent only to this page.
    const { leader } = evidence;
    const leaderlessMs = leader && silentVoters.length === 0
      ? this.#clock.durationMs(leader, evidence)
      : undefined;
    if (leader !== null) this.#addFailedTerms(effectAtMs);
    this.#observer.takeLeader(evidence, votes.at(-1)?.atMs ?? effectAtMs, leaderlessMs);
    this.#addFailedTerms(nowMs);
    if (handover !== undefined) this.#observer.takeMembers(evidence, nowMs, evidence.lastHeardMs);
    for (const one of waiting) {
      if (one !== handover && !votes.includes(one)) this.#observer.add(one.atMs, one.what);
    }
  }

  #addFailedTerms(atMs: number): void {
    if (this.#failedTerms !== null) this.#observer.add(atMs, this.#failedTerms);
    this.#failedTerms = null;
  }

  /** A vote proves that its voter and its candidate run, even if the page has not heard from them since. */
  #silentParticipants({ nodes, leader, lastHeardMs }: Evidence): readonly string[] {
    const names = this.#waiting.flatMap(({ what }) =>
      what.kind === "voted" ? [what.name, what.candidate] : []
    );
    const hasWon = (id: HexId | null) => id === leader?.id && this.#observer.isNewTerm(leader.term);
    return nodes
      .filter(({ id, state }) =>
        id !== null && state === "silent" && lastHeardMs(id) < (this.#effectAtMs ?? 0)
      )
      .filter(({ id, name }) => names.includes(name) || hasWon(id))
      .map(({ name }) => name);
  }
}

/** A restarted member votes before it serves clients. */
function lacksElectors({ nodes, leader }: Evidence): boolean {
  const { answering, needed } = countVoters(nodes);
  return leader !== null && answering + nodes.filter(isHealthUnknown).length < needed;
}
