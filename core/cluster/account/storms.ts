// The line that stands for elections that keep failing, or for leaders that keep being replaced. Each fault and
// repair starts the count afresh, because the cause may have changed with it.

import type { MemberId, Term } from "../../base/ids.ts";
import { type Delivery, isHeartbeat } from "../network/deliveries.ts";
import { timingOfPlan } from "../plan.ts";
import type { Campaign } from "./ballot.ts";
import { FailedCampaigns } from "./failed_campaigns.ts";
import type { KnownCluster } from "./known_cluster.ts";
import type { Ledger, LineRef } from "./ledger.ts";
import type { Election, FailedElections, Outcome, ReplacedLeaders, Storm } from "./lines.ts";
import { type Downfall, Replacements } from "./replacements.ts";
import { VoteTraffic } from "./vote_traffic.ts";

export type StormCause = Pick<FailedElections, "kind" | "cause"> | Pick<ReplacedLeaders, "kind" | "cause">;

export interface StormChange {
  readonly atMs: number;
  /** Null: it has ended. */
  readonly storm: StormCause | null;
}

type StepDown = Extract<Outcome, { readonly kind: "stepDown" }>;

/** A run of failures, and its line once it has one. */
interface Spell {
  readonly line: LineRef;
  readonly lineIds: number[];
  shownAtMs: number | null;
}

/** One or two failures are ordinary, and keep their own lines. */
export const STORM_COUNT_MIN = 3;
/** A leader has lasted when it has led for this many election timeouts. */
const LASTING_TIMEOUTS = 20;
const CHANGE_COUNT_MAX = 5_000;

/** The storm that a cluster was in at a moment, with the cause that was known by then. */
export function stormAt(changes: readonly StormChange[], ms: number): StormCause | null {
  return changes.findLast(({ atMs }) => atMs <= ms)?.storm ?? null;
}

export class Storms {
  changes: readonly StormChange[] = [];
  readonly #ledger: Ledger;
  readonly #cluster: KnownCluster;
  readonly #traffic = new VoteTraffic();
  readonly #replacements = new Replacements();
  #failures = new FailedCampaigns();
  #failing: Spell | null = null;
  #replacing: Spell | null = null;
  /** The first campaign for a later term than the leader's. */
  #challenge: { readonly term: Term; readonly downfall: Downfall } | null = null;
  /** While leaders keep being replaced, only the present one has a line. */
  #winnerLine: LineRef | null = null;
  #leaderChangedAtMs = 0;

  constructor(ledger: Ledger, cluster: KnownCluster) {
    this.#ledger = ledger;
    this.#cluster = cluster;
    const { leader } = cluster;
    if (leader !== null) this.#replacements.begin(leader, cluster.members.get(leader)!.term);
  }

  /** Whether a storm's line stands for the campaigns. */
  get hasLine(): boolean {
    return isShown(this.#failing) || isShown(this.#replacing);
  }

  startAfresh(): void {
    this.#traffic.forget(this.#ledger.nowMs);
    this.#endFailing();
    this.#endReplacing();
    this.#publish(null);
  }

  passTo(ms: number): void {
    if (this.#replacing === null) return;
    const { plan, timing: { electionTicks: [min, max] } } = this.#cluster;
    // With etcd's spread, both are the configured timeout.
    const timeoutMs = Math.max(min, (max + 1) / 2) * timingOfPlan(plan).tickMs;
    const lastedAtMs = this.#leaderChangedAtMs + LASTING_TIMEOUTS * timeoutMs;
    if (ms < lastedAtMs) return;
    this.#endReplacing();
    if (this.changes.at(-1)?.storm?.kind === "replacedLeaders") this.#publish(null, lastedAtMs);
  }

  note(delivery: Delivery): void {
    if (isHeartbeat(delivery)) this.#replacements.note(delivery);
    else this.#traffic.note(delivery);
  }

  campaign(
    { member, term, isPreVote, cause }: Campaign,
    timer: { readonly expiredAtMs: number; readonly timeoutMs: number | null },
  ): void {
    const expiredAtMs = cause.kind === "timer" ? timer.expiredAtMs : null;
    this.#traffic.begin({ ...timer, member, term, isPreVote, expiredAtMs, startMs: this.#ledger.nowMs });
    const ledTerm = this.#replacements.reign?.term ?? Infinity;
    if (isPreVote || term <= ledTerm || (this.#challenge?.term ?? 0) > ledTerm) return;
    const toMs = timer.expiredAtMs;
    const downfall = cause.kind === "timer" ? { member, fromMs: toMs - cause.waitedMs, toMs } : "explained";
    this.#challenge = { term, downfall };
  }

  fail(
    { fromMs }: LineRef,
    election: Election,
    { hasTimedOut, isTermOpen }: { readonly hasTimedOut: boolean; readonly isTermOpen: boolean },
  ): void {
    const round = this.#traffic.findLast(({ member }) => member === election.member);
    const waitedMs = round && hasTimedOut ? Math.round(this.#ledger.nowMs - round.startMs) : null;
    this.#failures.add(election, isTermOpen);
    this.#failures.judge(round ? { round, election, waitedMs } : null, this.#traffic);
    this.#failing = this.#spellFrom(fromMs, this.#failing);
    if (this.#failures.attemptCount < STORM_COUNT_MIN) return;
    // The elections between two short-lived leaders are part of that storm.
    if (isShown(this.#replacing)) return;
    const { summary } = this.#failures;
    this.#show(this.#failing, summary);
    this.#publish(summary);
  }

  /** A real cluster has passed these terms without a leader. It reports no more than that. */
  observe(
    { firstTerm, lastTerm, ms }: Pick<Storm, "firstTerm" | "lastTerm"> & { readonly ms: number },
  ): void {
    const count = lastTerm - firstTerm + 1;
    this.#failing = this.#spellFrom(this.#ledger.nowMs - ms, this.#failing);
    this.#show(this.#failing, {
      ...new FailedCampaigns().summary,
      count,
      firstTerm,
      lastTerm,
      isPreVote: false,
    });
  }

  /** Writes a winner's line. */
  win(line: LineRef, election: Election): void {
    const { member, term } = election;
    if (term < (this.#replacements.reign?.term ?? 0)) return this.#finish(line, election);
    this.#endFailing();
    if (this.#replacements.reign !== null) this.#replace(this.#challengeSince(this.#replacements.reign.term));
    this.#replacements.begin(member, term);
    this.#leaderChangedAtMs = this.#ledger.nowMs;
    this.#publish(isShown(this.#replacing) ? this.#replaced() : null);
    if (!isShown(this.#replacing)) return this.#finish(line, election);
    this.#winnerLine = line;
    this.#ledger.extend(line, election);
  }

  /** Writes the line of a leader that has stepped down. */
  stepDown(outcome: StepDown): void {
    this.#replacements.noteStepDown(outcome.term);
    if (this.#replacements.reign?.term === outcome.term) this.#replace(this.#downfallIn(outcome));
    this.#finish(this.#ledger.newLine(), outcome);
  }

  /** A leader that goes down is not being replaced. */
  stop(member: MemberId): void {
    if (this.#replacements.reign?.member !== member) return;
    this.#replacements.reign = null;
    this.startAfresh();
  }

  /** A storm's line stands for this one too, once it appears. */
  cover({ id }: LineRef): void {
    for (const spell of [this.#failing, this.#replacing]) {
      if (spell !== null && !isShown(spell)) spell.lineIds.push(id);
    }
  }

  #finish(line: LineRef, outcome: Outcome): void {
    if (isShown(this.#replacing)) return;
    this.#ledger.finish(line, outcome);
    this.#replacing?.lineIds.push(line.id);
  }

  #downfallIn({ member, term, why }: StepDown): Downfall {
    if (why.kind === "higherTerm") return this.#challengeSince(term);
    if (why.kind === "unknown") return "explained";
    const silent = why.tally.parts.filter(({ kind }) => kind === "unanswered" || kind === "lossy");
    if (silent.length === 0) return "explained";
    const toMs = this.#ledger.nowMs;
    return { member, fromMs: toMs - why.withinMs, toMs, peers: silent.map((part) => part.member) };
  }

  #challengeSince(term: Term): Downfall {
    return this.#challenge !== null && this.#challenge.term > term ? this.#challenge.downfall : "unknown";
  }

  #replace(downfall: Downfall): void {
    if (downfall === "explained") {
      this.#replacements.reign = null;
      this.#endReplacing();
      return this.#publish(null);
    }
    this.#replacements.end(downfall === "unknown" ? null : downfall);
    this.#leaderChangedAtMs = this.#ledger.nowMs;
    this.#replacing ??= this.#spellFrom(this.#ledger.nowMs, null);
    if (this.#replacements.count < STORM_COUNT_MIN) return;
    if (this.#winnerLine) this.#ledger.withdraw(this.#winnerLine);
    this.#winnerLine = null;
    if (isShown(this.#failing)) this.#endFailing();
    const summary = this.#replaced();
    this.#show(this.#replacing, summary);
    this.#publish(summary);
  }

  #replaced(): Omit<ReplacedLeaders, "covers"> {
    const { count, firstTerm, lastTerm } = this.#replacements;
    return {
      kind: "replacedLeaders",
      count,
      firstTerm,
      lastTerm,
      cause: this.#replacements.cause(this.#traffic),
    };
  }

  /** Campaigns do not fail in the order in which they began, so a spell's start can move back. */
  #spellFrom(fromMs: number, spell: Spell | null): Spell {
    if (spell === null) return { line: this.#ledger.newLine({ fromMs }), lineIds: [], shownAtMs: null };
    return { ...spell, line: { ...spell.line, fromMs: Math.min(fromMs, spell.line.fromMs) } };
  }

  #show(spell: Spell, summary: Omit<FailedElections, "covers"> | Omit<ReplacedLeaders, "covers">): void {
    if (spell === this.#failing && !isShown(spell)) this.#replacing?.lineIds.push(spell.line.id);
    spell.shownAtMs ??= this.#ledger.nowMs;
    const storm: Storm = { ...summary, covers: { sinceMs: spell.shownAtMs, lineIds: spell.lineIds } };
    this.#ledger.extend(spell.line, storm);
  }

  #endFailing(): void {
    if (this.#failing) this.#ledger.close(this.#failing.line);
    this.#failing = null;
    this.#failures = new FailedCampaigns();
  }

  #endReplacing(): void {
    if (this.#replacing) this.#ledger.close(this.#replacing.line);
    if (this.#winnerLine) this.#ledger.close(this.#winnerLine);
    this.#replacing = null;
    this.#winnerLine = null;
    this.#replacements.forget();
  }

  #publish(summary: StormCause | null, atMs = this.#ledger.nowMs): void {
    const storm = summary && { kind: summary.kind, cause: summary.cause } as StormCause;
    if (JSON.stringify(storm) === JSON.stringify(this.changes.at(-1)?.storm ?? null)) return;
    this.changes = [...this.changes.slice(1 - CHANGE_COUNT_MAX), { atMs, storm }];
  }
}

function isShown(spell: Spell | null): boolean {
  return spell !== null && spell.shownAtMs !== null;
}
