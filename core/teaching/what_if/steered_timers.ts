// Chooses the election timeouts of a simulated future. Every choice is one that the members could have drawn.

import type { MemberId } from "../../base/ids.ts";
import type { Prng } from "../../base/prng.ts";
import type { SimRun } from "../../cluster/timeline/run.ts";
import type { MemberView } from "../../member/view/view.ts";
import { TIMER_TICKS_MAX } from "../../cluster/actions/timing_changes.ts";

export class SteeredTimers {
  readonly #run: SimRun;
  readonly #shortest: number;
  readonly #longest: number;
  /** A scenario can hold a timer beyond any timeout. If it is overdue, it starts with the future, at this many ticks. */
  readonly #starts = new Map<MemberId, number>();

  constructor(run: SimRun) {
    this.#run = run;
    [this.#shortest, this.#longest] = run.sim.timing.current.electionTicks;
    for (const { id, timer } of this.#waiting()) {
      const isOverdue = timer.elapsedTicks >= this.#shortest;
      if (timer.deadlineTicks > TIMER_TICKS_MAX) this.#starts.set(id, isOverdue ? timer.elapsedTicks : 0);
    }
  }

  get hasSpread(): boolean {
    return this.#shortest < this.#longest;
  }

  /** @param isHeldOnly leaves alone the timeouts that the members have drawn themselves. */
  draw(prng: Prng, { isHeldOnly }: { readonly isHeldOnly: boolean }): void {
    for (const view of this.#waiting()) {
      if (isHeldOnly && !this.#starts.has(view.id)) continue;
      this.#pin(view, this.#startOf(view) + prng.between(this.#shortest, this.#longest));
    }
  }

  /** Gives this member the shortest timeout that can win, and all others the longest. Call it as time passes. */
  favour(candidate: MemberId): void {
    const waiting = this.#waiting();
    // With CheckQuorum, a voter ignores candidates until its leader has been silent for the shortest timeout.
    const leases = waiting.filter(({ id, leader }) => id !== candidate && leader !== null)
      .map(({ timer }) => this.#shortest - timer.elapsedTicks);
    const leaseTicks = this.#run.sim.plan.rules.checkQuorum ? Math.max(0, ...leases) : 0;
    for (const view of waiting) {
      const { id, role, timer } = view;
      const canOutlastLeases = leaseTicks > 0 && timer.elapsedTicks + leaseTicks < this.#longest;
      if (id !== candidate) this.#pin(view, this.#startOf(view) + this.#longest);
      else if (canOutlastLeases) this.#pin(view, this.#longest);
      else this.#pin(view, role === "follower" ? this.#shortest : this.#campaignTicks(id));
    }
  }

  /** A candidate that times out before its votes are back starts over. */
  #campaignTicks(id: MemberId): number {
    const { sim } = this.#run, replyTicks = Math.ceil(longestReplyMsOf(sim) / sim.tickEveryMs(id)) + 1;
    return Math.min(this.#longest, Math.max(this.#shortest, replyTicks));
  }

  #startOf({ id, timer }: MemberView): number {
    if (timer.elapsedTicks < (this.#starts.get(id) ?? 0)) this.#starts.delete(id);
    return this.#starts.get(id) ?? 0;
  }

  /** A student's algorithm can have timers of its own, which stay as they are. */
  #pin({ id, timer }: MemberView, deadlineTicks: number): void {
    if (timer.deadlineTicks !== deadlineTicks) this.#run.act({ kind: "pin", member: id, deadlineTicks });
  }

  #waiting(): readonly MemberView[] {
    return this.#run.sim.views().filter(({ role }) => role !== "leader" && role !== "learner");
  }
}

/** The longest time from a campaign's start to a vote's arrival: a round trip, and a write at each end. */
export function longestReplyMsOf(sim: SimRun["sim"]): number {
  const delaysMs = sim.ids.flatMap((from) => sim.ids.map((to) => sim.network.linkOf(from, to).delayMsMax));
  const slowDisksMs = sim.ids.map((id) => sim.diskFault(id)?.slowMs ?? 0);
  return 2 * (Math.max(...delaysMs) + Math.max(...slowDisksMs) + sim.plan.diskDelayMsMax);
}
