// Decides whether elections keep failing or leaders keep being replaced, and why. Each fault and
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
import { StormLines } from "./storm_lines.ts";

export type StormCause = Pick<FailedElections, "kind" | "cause"> | Pick<ReplacedLeaders, "kind" | "cause">;

export interface StormChange {
  readonly atMs: number;
  /** Null: it has ended. */
  readonly storm: StormCause | null;
}

type StepDown = Extract<Outcome, { readonly kind: "stepDown" }>;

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
  readonly lines: StormLines;
  readonly #clock: Pick<Ledger, "nowMs">;
  readonly #cluster: KnownCluster;
  readonly #traffic = new VoteTraffic();
  readonly #replacements = new Replacements();
  #failures = new FailedCampaigns();
  /** The first campaign for a later term than the leader's. */
  #challenge: { readonly term: Term; readonly downfall: Downfall } | null = null;
  #leaderChangedAtMs = 0;

  constructor(ledger: Ledger, cluster: KnownCluster) {
    this.#clock = ledger;
    this.lines = new StormLines(ledger);
    this.#cluster = cluster;
    const { leader } = cluster;
    if (leader !== null) this.#replacements.begin(leader, cluster.members.get(leader)!.term);
  }

  /** Whether a storm's line stands for the campaigns. */
  get hasLine(): boolean {
    return this.lines.isShown("failedElections") || this.lines.isShown("replacedLeaders");
  }

  startAfresh(): void {
    this.#traffic.forget(this.#clock.nowMs);
    this.#endFailing();
    this.#endReplacing();
    this.#publish(null);
  }

  passTo(ms: number): void {
    if (!this.lines.hasBegun("replacedLeaders")) return;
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
    this.#traffic.begin({ ...timer, member, term, isPreVote, expiredAtMs, startMs: this.#clock.nowMs });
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
    const waitedMs = round && hasTimedOut ? Math.round(this.#clock.nowMs - round.startMs) : null;
    this.#failures.add(election, isTermOpen);
    this.#failures.judge(round ? { round, election, waitedMs } : null, this.#traffic);
    this.lines.begin("failedElections", fromMs);
    if (this.#failures.attemptCount < STORM_COUNT_MIN) return;
    // The elections between two short-lived leaders are part of that storm.
    if (this.lines.isShown("replacedLeaders")) return;
    const { summary } = this.#failures;
    this.lines.show(summary);
    this.#publish(summary);
  }

  /** A real cluster has passed these terms without a leader. It reports no more than that. */
  observe(
    { firstTerm, lastTerm, ms }: Pick<Storm, "firstTerm" | "lastTerm"> & { readonly ms: number },
  ): void {
    const count = lastTerm - firstTerm + 1;
    this.lines.begin("failedElections", this.#clock.nowMs - ms);
    this.lines.show({
      ...new FailedCampaigns().summary,
      count,
      firstTerm,
      lastTerm,
      isPreVote: false,
    });
  }

  win(line: LineRef, election: Election): void {
    const { member, term } = election;
    if (term < (this.#replacements.reign?.term ?? 0)) return this.lines.finish(election, line);
    this.#endFailing();
    if (this.#replacements.reign !== null) this.#replace(this.#challengeSince(this.#replacements.reign.term));
    this.#replacements.begin(member, term);
    this.#leaderChangedAtMs = this.#clock.nowMs;
    this.#publish(this.lines.isShown("replacedLeaders") ? this.#replaced() : null);
    this.lines.addWinner(line, election);
  }

  stepDown(outcome: StepDown): void {
    this.#replacements.noteStepDown(outcome.term);
    if (this.#replacements.reign?.term === outcome.term) this.#replace(this.#downfallIn(outcome));
    this.lines.finish(outcome);
  }

  /** A leader that goes down is not being replaced. */
  stop(member: MemberId): void {
    if (this.#replacements.reign?.member !== member) return;
    this.#replacements.reign = null;
    this.startAfresh();
  }

  #downfallIn({ member, term, why }: StepDown): Downfall {
    if (why.kind === "higherTerm") return this.#challengeSince(term);
    if (why.kind !== "noQuorum") return "explained";
    const silent = why.tally.parts.filter(({ kind }) => kind === "unanswered" || kind === "lossy");
    if (silent.length === 0) return "explained";
    const toMs = this.#clock.nowMs;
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
    this.#leaderChangedAtMs = this.#clock.nowMs;
    if (!this.lines.hasBegun("replacedLeaders")) this.lines.begin("replacedLeaders", this.#clock.nowMs);
    if (this.#replacements.count < STORM_COUNT_MIN) return;
    this.lines.withdrawWinner();
    if (this.lines.isShown("failedElections")) this.#endFailing();
    const summary = this.#replaced();
    this.lines.show(summary);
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

  #endFailing(): void {
    this.lines.end("failedElections");
    this.#failures = new FailedCampaigns();
  }

  #endReplacing(): void {
    this.lines.end("replacedLeaders");
    this.#replacements.forget();
  }

  #publish(summary: StormCause | null, atMs = this.#clock.nowMs): void {
    const storm = summary && { kind: summary.kind, cause: summary.cause } as StormCause;
    if (JSON.stringify(storm) === JSON.stringify(this.changes.at(-1)?.storm ?? null)) return;
    this.changes = [...this.changes.slice(1 - CHANGE_COUNT_MAX), { atMs, storm }];
  }
}
