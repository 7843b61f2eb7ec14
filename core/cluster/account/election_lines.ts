// Which line stands for which campaigns. Those of a starting cluster share one, as do those of a minority, and a
// member's repeated defeats. elections.ts decides how each campaign has ended.

import type { MemberId, Term } from "../../base/ids.ts";
import type { Campaign } from "./ballot.ts";
import type { Ledger, LineRef } from "./ledger.ts";
import type { Election, MinorityCampaigns, Outcome } from "./lines.ts";

export interface Held<Outcome> {
  readonly line: LineRef;
  readonly outcome: Outcome;
}

export class ElectionLines {
  readonly #ledger: Ledger;
  /** A lost campaign stays open while it repeats, and stands for the running one. */
  readonly #repeats = new Map<MemberId, Held<Election>>();
  #minority: Held<MinorityCampaigns> | null = null;
  /** The one line that stands for all campaigns of a cluster that is starting. */
  #opening: LineRef | null = null;

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
  }

  get isOpening(): boolean {
    return this.#opening !== null;
  }

  /** The cluster is starting. Until it has a leader or the visitor acts, its campaigns share one line. */
  open(): void {
    this.#opening = this.#ledger.newLine();
  }

  endOpening(): void {
    if (this.#opening) this.#ledger.withdraw(this.#opening);
    this.#opening = null;
  }

  /** Later campaigns are not added to the lines so far. */
  closeAll(): void {
    this.endOpening();
    if (this.#minority) this.#ledger.close(this.#minority.line);
    this.#minority = null;
    for (const member of this.#repeats.keys()) this.closeRepeats(member);
  }

  closeRepeats(member: MemberId): void {
    const repeated = this.#repeats.get(member);
    if (repeated) this.#ledger.close(repeated.line);
    this.#repeats.delete(member);
  }

  reserve(): LineRef {
    return this.#ledger.newLine();
  }

  withdraw(line: LineRef): void {
    this.#ledger.withdraw(line);
  }

  addRefusal(member: MemberId, why: Extract<Outcome, { kind: "noCampaign" }>["why"]): void {
    this.#ledger.add({ kind: "noCampaign", member, why });
  }

  /** For a leader whose campaign was not seen. */
  addLeader(leader: Extract<Outcome, { kind: "leads" }>): void {
    this.#ledger.add({ ...leader, ...this.#handOverIn(leader.term) });
  }

  addToMinority(
    { member, term, isPreVote }: Campaign,
    known: Pick<MinorityCampaigns, "tally" | "isLeaderless">,
  ): void {
    if (this.#minority && this.#minority.outcome.isPreVote !== isPreVote) this.closeAll();
    const { members = [], count = 0, firstTerm = term, lastTerm = term } = this.#minority?.outcome ?? {};
    const outcome: MinorityCampaigns = {
      kind: "minority",
      member,
      isPreVote,
      ...known,
      count: count + 1,
      members: [...new Set([...members, member])],
      firstTerm: Math.min(firstTerm, term),
      lastTerm: Math.max(lastTerm, term),
    };
    this.#minority = { line: this.#minority?.line ?? this.#ledger.newLine(), outcome };
    this.#ledger.extend(this.#minority.line, outcome);
  }

  /** @param isMinor it gets a line of its own only if it wins. */
  showRunning({ line, outcome }: Held<Election>, isMinor: boolean): void {
    if (this.#opening) this.#ledger.update(this.#opening, outcome);
    else if (!isMinor && !this.#repeats.has(outcome.member)) this.#ledger.update(line, outcome);
  }

  /** Writes a campaign that has not won. One with rivals stays open until `settle`. */
  showEnded(
    { line, outcome }: Held<Election>,
    { isMinor, hasRivals }: Record<"isMinor" | "hasRivals", boolean>,
  ): void {
    const { member, result, isPreVote, cause, tally } = outcome;
    if (!isMinor && !hasRivals && result.kind === "lost") return this.#showLost({ line, outcome });
    this.closeRepeats(member);
    if (isMinor) return;
    // A pre-vote that is merely overtaken has changed nothing.
    const isNews = !isPreVote || cause.kind === "operator" ||
      tally.parts.some(({ kind }) => kind === "newerLog");
    if (hasRivals) this.#ledger.extend(line, outcome);
    else if (isNews) this.#ledger.finish(line, outcome);
  }

  /** @param split null if the vote was not split. */
  settle(line: LineRef, split: Election | null): void {
    if (split !== null && this.#ledger.isOpen(line)) this.#ledger.finish(line, split);
    else this.#ledger.close(line);
  }

  #showLost({ line, outcome }: Held<Election>): void {
    const repeated = this.#repeats.get(outcome.member);
    const isRepeat = repeated !== undefined && answersOf(repeated.outcome) === answersOf(outcome);
    if (!isRepeat) this.closeRepeats(outcome.member);
    const held = !isRepeat ? { line, outcome } : {
      line: repeated.line,
      outcome: { ...outcome, count: repeated.outcome.count + 1, firstTerm: repeated.outcome.firstTerm },
    };
    this.#repeats.set(outcome.member, held);
    this.#ledger.extend(held.line, held.outcome);
  }

  /** The heading of an observed hand-over has the old leader, its successor and the term. */
  #handOverIn(term: Term): { askedBy?: string } {
    for (const { heading } of this.#ledger.sections.toReversed()) {
      if (heading.kind !== "other" || heading.verb !== "handedOver") continue;
      if (heading.names[2] === String(term)) return { askedBy: heading.names[0]! };
    }
    return {};
  }
}

function answersOf({ isPreVote, tally }: Election): string {
  return `${isPreVote} ${tally.parts.map(({ kind }) => kind)}`;
}
