// Records the elections of a simulated cluster, and who could have won them.

import type { MemberId } from "#core/base/ids.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import type { Simulator } from "#core/cluster/sim/simulator.ts";
import { areLinked } from "#core/cluster/sim/sim_peers.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";

export interface Election {
  /** The members that would have won, had their timer fired first. */
  readonly eligible: readonly string[];
  /** The scenario chose the winner with `elect`, which real members cannot be told. */
  readonly isStaged: boolean;
}

interface LogEnd {
  readonly index: number;
  readonly term: number;
}

export class SimulatedElections {
  readonly #sim: Simulator;
  readonly #wonTerms = new Map<MemberId, number>();
  /** Where each follower's real log may end by now, even if the simulated one is still behind. */
  readonly #caughtUp = new Map<MemberId, LogEnd>();
  #lastAction: OperatorAction | null = null;
  #held: Election | null = null;

  constructor(sim: Simulator) {
    this.#sim = sim;
  }

  onAction(action: OperatorAction): void {
    this.#lastAction = action;
    if (action.kind !== "wipe") return;
    // Its terms and its log begin again.
    this.#wonTerms.delete(action.member);
    this.#caughtUp.delete(action.member);
  }

  /** Call this after every event, while the voters' logs are still those that decided the election. */
  afterEvent(): void {
    const sim = this.#sim;
    for (const id of sim.ids) {
      const { member } = sim.member(id), action = this.#lastAction;
      if (!member?.leads || this.#wonTerms.get(id) === member.term) continue;
      this.#wonTerms.set(id, member.term);
      this.#lastAction = null;
      const eligible = action?.kind === "transfer" && action.to === id ? [id] : this.#rivalsOf(id);
      this.#held = {
        eligible: [...this.#held?.eligible ?? [], ...eligible.map((one) => sim.member(one).info.name)],
        isStaged: this.#held?.isStaged || (action?.kind === "elect" && action.member === id),
      };
    }
  }

  /**
   * Call this where the real cluster will be observed.
   * @returns all elections since the last call, as one; null if there was none.
   */
  take(): Election | null {
    this.#allowCatchingUp();
    const held = this.#held;
    this.#held = null;
    return held;
  }

  /** Simulated time stands still during an observation, but a real leader keeps replicating. */
  #allowCatchingUp(): void {
    const sim = this.#sim, running = sim.ids.filter((id) => sim.member(id).state === "running");
    for (const leader of running) {
      const member = sim.member(leader).member!;
      if (!member.leads) continue;
      for (const id of running) {
        if (!member.config.voters.includes(id) || !areLinked(sim, leader, id)) continue;
        this.#caughtUp.set(id, { index: member.lastIndex, term: member.term });
      }
    }
  }

  /** The voters whose log is at least as up to date as that of a quorum within their reach. (§5.4.1) */
  #rivalsOf(winner: MemberId): readonly MemberId[] {
    const sim = this.#sim, { term, config: { voters } } = sim.member(winner).member!;
    const logs = sim.ids.filter((id) => voters.includes(id) && sim.member(id).state === "running").map(
      (id) => {
        const member = sim.member(id).member!;
        let index = member.lastIndex;
        while (member.termAt(index) === term) index -= 1;
        return { id, index, term: member.termAt(index) ?? 0 };
      },
    );
    return logs.filter((own) =>
      logs.filter((other) =>
        areLinked(sim, own.id, other.id) &&
        [own, this.#caughtUp.get(own.id) ?? own].some((end) => isUpToDate(end, other))
      )
        .length >= majorityOf(voters.length)
    ).map(({ id }) => id);
  }
}

function isUpToDate(own: LogEnd, other: LogEnd): boolean {
  return (own.term - other.term || own.index - other.index) >= 0;
}
