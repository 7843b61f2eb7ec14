// A simulated run that records what real members need in order to repeat it.

import type { MemberId } from "#core/base/ids.ts";
import type { OperatorAction } from "#core/cluster/actions/actions.ts";
import { initialClusterOf } from "#core/cluster/network/empty_disk.ts";
import { nameAt } from "#core/cluster/identity.ts";
import type { WatchCreate } from "#core/member/io.ts";
import { DirectRun } from "#core/teaching/lessons/script_runs.ts";
import { SimulatedElections } from "./simulated_elections.ts";
import { reachesQuorum } from "#core/cluster/facts/cluster_facts.ts";
import { factsOfSim } from "#core/cluster/sim/cluster_reader.ts";

export interface Attempt {
  readonly action: OperatorAction;
  readonly refusal: string | null;
  /** The restarted member needs entries that the leader has compacted. */
  readonly needsSnapshot: boolean;
  /** For the start of a member that was added: the names in its --initial-cluster. */
  readonly initialCluster: readonly string[] | null;
  /** The run lacks CheckQuorum, and etcd's would change what follows. */
  readonly dependsOnCheckQuorum: boolean;
}

export interface OpenedWatch {
  readonly member: MemberId;
  readonly create: WatchCreate;
  readonly requireLeader: boolean;
}

export class ObservedRun extends DirectRun {
  readonly attempts: Attempt[] = [];
  readonly watches: OpenedWatch[] = [];
  readonly elections: SimulatedElections = new SimulatedElections(this.sim);

  override act(action: OperatorAction): string | null {
    const { sim } = this;
    const dependsOnCheckQuorum = !sim.plan.rules.checkQuorum && this.#involvesCheckQuorum(action);
    const refusal = super.act(action), leader = sim.leader();
    const id = action.kind === "restart" ? action.member : action.kind === "join" ? action.info.id : null;
    const started = id === null ? null : sim.member(id);
    const needsSnapshot = action.kind === "restart" && leader !== null && started!.member !== null &&
      started!.member.lastIndex + 1 < sim.member(leader).member!.firstIndex;
    const initialCluster = started?.bootstrap.kind === "join"
      ? initialClusterOf(id!, started.bootstrap, sim.views()).map(({ peerUrls }) => nameAt(peerUrls))
      : null;
    this.elections.onAction(action);
    this.attempts.push({
      action,
      refusal: refusal ?? started?.why ?? null,
      needsSnapshot,
      initialCluster,
      dependsOnCheckQuorum,
    });
    return refusal;
  }

  override watch(member: MemberId, create: WatchCreate, requireLeader = false): number {
    this.watches.push({ member, create, requireLeader });
    return super.watch(member, create, requireLeader);
  }

  override runFor(ms: number): void {
    const untilMs = this.sim.nowMs + ms;
    this.runUntil(() => false, ms);
    super.runFor(untilMs - this.sim.nowMs);
  }

  override runUntil(done: () => boolean, limitMs: number): boolean {
    return super.runUntil(() => {
      this.elections.afterEvent();
      return done();
    }, limitMs);
  }

  /**
   * With CheckQuorum, followers ignore a candidate that has lost only its link to the leader. And a leader
   * without a quorum steps down and campaigns, so it returns with a higher term.
   */
  #involvesCheckQuorum(action: OperatorAction): boolean {
    const leaders = this.sim.views().filter(({ role }) => role === "leader");
    if (action.kind === "cut") return leaders.some(({ id }) => id === action.from || id === action.to);
    return /^(heal|mend)/.test(action.kind) &&
      leaders.some(({ id }) => !reachesQuorum(factsOfSim(this.sim), id));
  }
}
