// What became of each campaign's requests and of their replies, and how long the links took to carry them.

import type { MemberId, Term } from "../../base/ids.ts";
import type { Delivery } from "../network/deliveries.ts";

/** One round of requests for votes or pre-votes. */
export interface Round {
  readonly member: MemberId;
  readonly term: Term;
  readonly isPreVote: boolean;
  readonly startMs: number;
  /** When the timer ran out that began the campaign; null if something else did. */
  readonly expiredAtMs: number | null;
  /** The longest that the candidate would wait. */
  readonly timeoutMs: number | null;
  /** By voter. A message that is still on its way is missing. */
  readonly requests: Map<MemberId, Delivery>;
  readonly replies: Map<MemberId, Delivery>;
}

/** More than nine members start during the slowest round trip. */
const ROUND_COUNT_MAX = 400;

export class VoteTraffic {
  #rounds: Round[] = [];
  /** Of the latest vote that arrived over each link. */
  readonly #delaysMs = new Map<string, number>();
  #sinceMs = -Infinity;

  /** The network may have changed, so earlier messages say nothing about it. */
  forget(nowMs: number): void {
    this.#rounds = [];
    this.#delaysMs.clear();
    this.#sinceMs = nowMs;
  }

  begin(round: Omit<Round, "requests" | "replies">): void {
    const count = this.#rounds.push({ ...round, requests: new Map(), replies: new Map() });
    if (count > ROUND_COUNT_MAX) this.#rounds.shift();
  }

  findLast(matches: (round: Round) => boolean): Round | undefined {
    return this.#rounds.findLast(matches);
  }

  note(delivery: Delivery): void {
    const { kind, what, from, to, term, reject, atMs, sentAtMs } = delivery;
    if (sentAtMs === null || sentAtMs <= this.#sinceMs) return;
    if (kind === "arrived") this.#delaysMs.set(`${from} ${to}`, atMs - sentAtMs);
    const isPreVote = what === "preVote" || what === "preVoteReply";
    // Pre-votes repeat with the same term, and a refusal has the voter's term. So the times tell the rounds apart.
    if (what === "vote" || what === "preVote") {
      const round = this.findLast((one) =>
        one.member === from && one.isPreVote === isPreVote && one.term === term && one.startMs <= sentAtMs
      );
      if (round?.requests.has(to) === false) round.requests.set(to, delivery);
      return;
    }
    const round = this.findLast((one) => {
      const request = one.requests.get(from);
      const isAnswered = request?.kind === "arrived" && request.atMs <= sentAtMs;
      return isAnswered && one.member === to && one.isPreVote === isPreVote && (reject || one.term === term);
    });
    if (round?.replies.has(from) === false) round.replies.set(from, delivery);
  }

  delayMs(from: MemberId, to: MemberId): number | null {
    return this.#delaysMs.get(`${from} ${to}`) ?? null;
  }

  /**
   * How long a voter's reply took to come back. A voter ignores a request of an old term, so without a reply, it is
   * the sum of what the two directions took.
   */
  roundTripMs({ member, requests, replies }: Round, voter: MemberId): number | null {
    const [request, reply] = [requests.get(voter), replies.get(voter)];
    if (reply?.kind === "arrived") return reply.atMs - request!.sentAtMs!;
    const outMs = request?.kind === "arrived"
      ? request.atMs - request.sentAtMs!
      : this.delayMs(member, voter);
    const backMs = this.delayMs(voter, member);
    return outMs === null || backMs === null ? null : outMs + backMs;
  }
}
