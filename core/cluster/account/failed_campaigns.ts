// The campaigns that have failed since the last leader or the last action, and the cause that they have in common.

import type { MemberId, Term } from "../../base/ids.ts";
import { type FailedCampaign, failureOf, lossesIn } from "./election_failure.ts";
import type { Election, ElectionFailure, FailedElections } from "./lines.ts";
import { prevailingKind } from "./prevailing.ts";
import type { VoteTraffic } from "./vote_traffic.ts";

const PENDING_COUNT_MAX = 200;

export class FailedCampaigns {
  #count = 0;
  #firstTerm = Infinity;
  #lastTerm = 0;
  #isPreVote = true;
  #latest: Election | null = null;
  /** Terms whose candidates have all failed. */
  readonly #closedTerms = new Set<Term>();
  readonly #countsByMember = new Map<MemberId, number>();
  #pending: FailedCampaign[] = [];
  #judgedCount = 0;
  readonly #failures: Partial<Record<ElectionFailure["kind"], number>> = {};
  /** For each kind of failure, the one whose figures are shown. */
  readonly #examples = new Map<ElectionFailure["kind"], ElectionFailure>();
  readonly #losses = { lostCount: 0, askedCount: 0 };

  /** Rivals in one term make one attempt. Pre-votes have no term of their own, so they are counted by member. */
  get attemptCount(): number {
    return Math.max(this.#closedTerms.size, ...this.#countsByMember.values());
  }

  /** @param isTermOpen another candidate can still win this term. */
  add(election: Election, isTermOpen: boolean): void {
    const { member, term, isPreVote } = election;
    this.#count += 1;
    // A pre-vote is for a term that may never begin, so its term is named only if there is no other.
    if (this.#isPreVote && !isPreVote) {
      [this.#firstTerm, this.#lastTerm, this.#isPreVote] = [term, term, false];
    }
    if (this.#isPreVote === isPreVote) {
      this.#firstTerm = Math.min(this.#firstTerm, term);
      this.#lastTerm = Math.max(this.#lastTerm, term);
    }
    this.#latest = election;
    if (isTermOpen) return;
    if (!isPreVote) this.#closedTerms.add(term);
    this.#countsByMember.set(member, (this.#countsByMember.get(member) ?? 0) + 1);
  }

  /** Judges this campaign, if its messages are known, and the earlier ones that were waiting for theirs. */
  judge(failed: FailedCampaign | null, traffic: VoteTraffic): void {
    const waiting = failed === null ? this.#pending : [...this.#pending, failed];
    this.#pending = [];
    for (const one of waiting.slice(-PENDING_COUNT_MAX)) {
      const failure = failureOf(one, traffic);
      if (failure === "pending") this.#pending.push(one);
      else this.#record(one, failure);
    }
  }

  get summary(): Omit<FailedElections, "covers"> {
    const kind = prevailingKind(this.#failures, this.#judgedCount);
    return {
      kind: "failedElections",
      count: this.#count,
      firstTerm: this.#firstTerm,
      lastTerm: this.#lastTerm,
      isPreVote: this.#isPreVote,
      cause: kind === "lost" ? { kind, ...this.#losses } : kind && this.#examples.get(kind)!,
      failures: { ...this.#failures },
      latest: this.#latest,
    };
  }

  #record(failed: FailedCampaign, failure: ElectionFailure | "unclear"): void {
    const { lostCount, askedCount } = lossesIn(failed);
    this.#losses.lostCount += lostCount;
    this.#losses.askedCount += askedCount;
    this.#judgedCount += 1;
    if (failure === "unclear") return;
    this.#failures[failure.kind] = (this.#failures[failure.kind] ?? 0) + 1;
    const example = this.#examples.get(failure.kind);
    if (example === undefined || chanceIn(failure) > chanceIn(example)) {
      this.#examples.set(failure.kind, failure);
    }
  }
}

/** The campaign that had the best chance stands for all, so the figures soon stop changing. */
function chanceIn(failure: ElectionFailure): number {
  if (failure.kind === "late") return failure.timeoutMs;
  return failure.kind === "together" ? failure.apartMs : 0;
}
