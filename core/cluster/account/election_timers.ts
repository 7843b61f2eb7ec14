// When each member's election timer last started, and so how long it really ran. Counting ticks would be wrong by
// up to one tick, and by more under a fast clock, a clock that jumps, or a slow disk.

import type { MemberId } from "../../base/ids.ts";
import type { RoleCause } from "../../member/event_facts.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { ClusterAction } from "../actions/actions.ts";
import { hasNoSpread } from "../actions/timing_changes.ts";
import type { DeliveryNote } from "../network/deliveries.ts";
import type { KnownCluster } from "./known_cluster.ts";
import type { Ledger } from "./ledger.ts";
import type { CampaignCause, TieBreak } from "./lines.ts";

export class ElectionTimers {
  readonly #clock: Pick<Ledger, "nowMs">;
  readonly #cluster: KnownCluster;
  readonly #startsMs = new Map<MemberId, number>();
  /** When each member's timer last ran out, and when all timers had started by then. */
  readonly #expiries = new Map<
    MemberId,
    { readonly atMs: number; readonly startsMs: Map<MemberId, number> }
  >();
  readonly #deadlinesTicks = new Map<MemberId, number>();

  constructor(clock: Pick<Ledger, "nowMs">, cluster: KnownCluster) {
    this.#clock = clock;
    this.#cluster = cluster;
  }

  note(note: DeliveryNote): void {
    if (note.kind === "gap") return this.#startsMs.clear();
    if (note.kind !== "arrived" || note.what !== "heartbeat") return;
    const isCurrent = note.term >= (this.#cluster.members.get(note.to)?.term ?? 0);
    // A note can come after an action that has restarted the timer since.
    if (isCurrent) this.#startsMs.set(note.to, Math.max(note.atMs, this.#startsMs.get(note.to) ?? 0));
  }

  /** Timers that are aligned start again, which no event reports. */
  act(action: ClusterAction): void {
    const isForAll = action.kind === "timing" && hasNoSpread(action.settings);
    const own = action.kind === "pin" && action.alignsTicks ? [action.member] : [];
    for (const member of isForAll ? this.#cluster.members.keys() : own) {
      this.#startsMs.set(member, this.#clock.nowMs);
    }
  }

  take(member: MemberId, event: TraceEvent): void {
    if (event.kind === "electionTimer") this.#deadlinesTicks.set(member, event.deadlineTicks);
    if (restartsTimer(event)) this.#startsMs.set(member, this.#clock.nowMs);
  }

  /** Call this before `take` gets the campaign's event. */
  causeOf(member: MemberId, cause: RoleCause): CampaignCause {
    if (cause.kind !== "timer") return cause;
    this.#expiries.set(member, { atMs: this.#clock.nowMs, startsMs: new Map(this.#startsMs) });
    const startMs = this.#startsMs.get(member);
    return startMs === undefined
      ? { kind: "timer", waitedMs: this.#cluster.durationMs(member, cause.waitedTicks), isEstimate: true }
      : { kind: "timer", waitedMs: Math.round(this.#clock.nowMs - startMs) };
  }

  /**
   * For a winner whose timer began its campaign. Null unless all timeouts are equal.
   * @param preCandidates those of its voters that were in a pre-vote of their own.
   */
  tieBreakOf(
    winner: MemberId,
    { voters, preCandidates }: Record<"voters" | "preCandidates", readonly MemberId[]>,
  ): TieBreak | null {
    const own = this.#expiries.get(winner);
    if (own === undefined || !hasNoSpread(this.#cluster.timing)) return null;
    const equals = voters.filter((voter) => this.timeoutMs(voter) === this.timeoutMs(winner));
    const tied = equals.filter((voter) => this.#expiries.get(voter)?.atMs === own.atMs);
    const slower = tied.find((voter) => preCandidates.includes(voter));
    if (slower !== undefined) return { kind: "preVote", voter: slower };
    const leadOver = (voter: MemberId) => own.startsMs.get(voter)! - own.startsMs.get(winner)!;
    const voter = equals.find((one) => !tied.includes(one) && leadOver(one) > 0);
    return voter === undefined ? null : { kind: "headStart", voter, ms: Math.ceil(leadOver(voter)) };
  }

  /** The longest that the member's present timeout can take; null if its draw is not in the recording. */
  timeoutMs(member: MemberId): number | null {
    const ticks = this.#deadlinesTicks.get(member);
    return ticks === undefined ? null : this.#cluster.durationMs(member, ticks);
  }
}

function restartsTimer(event: TraceEvent): boolean {
  switch (event.kind) {
    case "recovered":
      return true;
    case "role":
      return event.role !== "preCandidate" || event.facts?.cause.kind === "timer";
    case "voteCast":
      return event.granted && !event.pre;
    case "refused":
      return event.facts?.kind === "campaign" && event.facts.cause.kind === "timer";
    default:
      return false;
  }
}
