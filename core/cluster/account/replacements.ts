// Leaders that were replaced without a fault or a request, and what had happened to their heartbeats.

import type { MemberId, Term } from "../../base/ids.ts";
import type { Delivery } from "../network/deliveries.ts";
import type { HeartbeatFailure } from "./lines.ts";
import { prevailingKind } from "./prevailing.ts";
import type { VoteTraffic } from "./vote_traffic.ts";

/** The time in which a member heard nothing, until it gave up. */
export interface Silence {
  readonly member: MemberId;
  readonly fromMs: number;
  readonly toMs: number;
  /** For a leader: the running voters that did not reply. */
  readonly peers?: readonly MemberId[];
}

/** Why a leader went. Only a silence makes a storm: a request, or a fault, explains itself. */
export type Downfall = Silence | "unknown" | "explained";

export interface Reign {
  readonly member: MemberId;
  readonly term: Term;
  /** Its heartbeats and their replies. */
  readonly deliveries: Delivery[];
  /** A live leader reports its lost heartbeats with its own events, so only then are they all known. */
  hasSteppedDown: boolean;
  /** The silence that ended it; null while it lasts, and if that is unknown. */
  silence: Silence | null;
}

/** The cause is that of this many of the latest replacements. */
const JUDGED_COUNT_MAX = 12;
const DELIVERY_COUNT_MAX = 2_000;

export class Replacements {
  count = 0;
  firstTerm = 0;
  lastTerm = 0;
  /** The present leader's. */
  reign: Reign | null = null;
  #ended: Reign[] = [];

  /** The present leader stays. */
  forget(): void {
    this.count = 0;
    this.#ended = [];
  }

  begin(member: MemberId, term: Term): void {
    this.reign = { member, term, deliveries: [], hasSteppedDown: false, silence: null };
  }

  /** Counts the present leader as replaced. */
  end(silence: Silence | null): void {
    const reign = this.reign!;
    reign.silence = silence;
    this.reign = null;
    if (this.count === 0) this.firstTerm = reign.term;
    this.lastTerm = reign.term;
    this.count += 1;
    this.#ended = [...this.#ended, reign].slice(-JUDGED_COUNT_MAX);
  }

  noteStepDown(term: Term): void {
    const reign = this.#reignOf(term);
    if (reign) reign.hasSteppedDown = true;
  }

  note(delivery: Delivery): void {
    const { deliveries } = this.#reignOf(delivery.term) ?? {};
    if (deliveries && deliveries.push(delivery) > DELIVERY_COUNT_MAX) deliveries.shift();
  }

  cause(traffic: VoteTraffic): HeartbeatFailure | null {
    const judged = this.#ended.filter(({ hasSteppedDown }) => hasSteppedDown);
    const failures = judged.flatMap((reign) => failureOf(reign, traffic) ?? []);
    const ofKind = (kind: HeartbeatFailure["kind"]) => failures.filter((one) => one.kind === kind);
    const [lateCount, lostCount] = [ofKind("late").length, ofKind("lost").length];
    if (prevailingKind({ either: failures.length }, judged.length) === null) return null;
    const isMixed = prevailingKind({ late: lateCount, lost: lostCount }, judged.length) === null;
    const cases = ofKind(lateCount >= lostCount ? "late" : "lost").sort((a, b) => b.waitedMs - a.waitedMs);
    const example = cases.find(({ tookMs }) => tookMs !== null) ?? cases[0]!;
    return isMixed ? { ...example, isMixed } : example;
  }

  #reignOf(term: Term): Reign | undefined {
    return this.reign?.term === term ? this.reign : this.#ended.find((one) => one.term === term);
  }
}

/** Heartbeats count as lost only if one of those that were lost would have arrived in time. */
function failureOf(
  { member: leader, deliveries, silence }: Reign,
  traffic: VoteTraffic,
): HeartbeatFailure | null {
  if (silence === null) return null;
  const { member, fromMs, toMs, peers = [member] } = silence;
  if (member === leader && silence.peers === undefined) return null;
  const isReply = member === leader;
  const relevant = deliveries.filter(({ what, from, to }) =>
    what === "heartbeat" ? peers.includes(to) : isReply && peers.includes(from)
  );
  const dueMs = ({ what, from, to, atMs }: Delivery) => {
    const backMs = isReply && what === "heartbeat" ? traffic.delayMs(to, from) : 0;
    return atMs + (traffic.delayMs(from, to) ?? traffic.delayMs(to, from) ?? 0) + (backMs ?? 0);
  };
  const wait = { isReply, waitedMs: Math.round(toMs - fromMs) };
  const lost = relevant.filter(({ kind }) => kind === "lost");
  if (lost.some((one) => fromMs < dueMs(one) && dueMs(one) <= toMs)) {
    return { kind: "lost", ...wait, tookMs: null };
  }
  const arrivals = relevant.filter(({ kind, to, atMs }) =>
    kind === "arrived" && to === member && atMs > toMs
  );
  const firstMs = Math.min(...arrivals.map(({ atMs }) => atMs));
  // If a later one was lost, it cannot be told when the next would have come.
  const isNextKnown = arrivals.length > 0 && !lost.some((one) => toMs < dueMs(one) && dueMs(one) < firstMs);
  return { kind: "late", ...wait, tookMs: isNextKnown ? Math.round(firstMs - fromMs) : null };
}
