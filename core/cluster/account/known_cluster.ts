// What the account knows of a cluster beyond its facts: what Raft still guarantees, and what stops each message.

import type { MemberId, Term } from "../../base/ids.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import type { ConfState } from "../../member/raft/types.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { ClusterAction } from "../actions/actions.ts";
import { nameAt } from "../identity.ts";
import { type ClusterPlan, timingOfPlan } from "../plan.ts";
import { counts, type Obstacle, type Overtaking, type Part, type Tally } from "./lines.ts";
import { isOpen, plannedFacts } from "../facts/cluster_facts.ts";
import { FoldedCluster, type Origin } from "./folded_cluster.ts";

export class KnownCluster extends FoldedCluster {
  /** Of all members that a configuration has listed, even those that never started. */
  readonly names = new Map<MemberId, string>();
  /** The highest term that has had a leader. */
  ledTerm: Term = 0;
  /** The latest commit, unless a deposed leader made it. */
  lastCommit: Overtaking | null = null;
  /** The member that last started on a wiped disk, unless a forced restart has begun a new cluster since. */
  restartedEmpty: MemberId | null = null;
  /** False once a rule is missing or a disk has lost data. */
  isSafe: boolean;
  /** After a forced restart, or a start on a wiped disk, there can be two clusters. */
  isForced: boolean;

  readonly #wiped = new Set<MemberId>();
  /** Told to start. A start is finished once the member has reported it. */
  readonly #starting = new Set<MemberId>();

  constructor(plan: ClusterPlan, origin: Origin | null) {
    super(plan, origin);
    this.isForced = origin?.forced !== undefined || origin?.hasLostDisk === true;
    this.isSafe = plan.broken === undefined && plan.learner === undefined && !this.isForced;
  }

  override act(action: ClusterAction): void {
    super.act(action);
    if (action.kind === "crash") this.#starting.delete(action.member);
    if (action.kind === "wipe") this.#wiped.add(action.member);
    if (action.kind === "force" || action.kind === "restoreSnapshot") {
      this.isForced = true;
      this.restartedEmpty = null;
    }
    if (this.isForced || action.kind === "wipe" || action.kind === "corruptDisk") this.isSafe = false;
  }

  expectStart(id: MemberId): void {
    this.#starting.add(id);
  }

  override take(id: MemberId, event: TraceEvent): void {
    super.take(id, event);
    if (event.kind === "stopped") this.#starting.delete(id);
    if (event.kind === "recovered" && this.#wiped.delete(id)) {
      this.isForced = true;
      this.restartedEmpty = id;
    }
    if (event.kind === "config") {
      for (const [member, urls] of event.facts?.peerUrls ?? []) this.names.set(member, nameAt(urls));
    }
    if (event.kind === "committed" && event.facts) {
      const isNewest = this.isForced || event.facts.term >= (this.lastCommit?.decider.term ?? 0);
      if (isNewest) this.lastCommit = { leader: id, decider: { index: event.index, term: event.facts.term } };
    }
    if (event.kind === "role" && event.role === "leader") this.ledTerm = Math.max(this.ledTerm, event.term);
  }

  /** How long this many ticks of a member take. */
  durationMs(id: MemberId, ticks: number): number {
    return Math.round(ticks * (this.ticksMs.get(id) ?? timingOfPlan(this.plan).tickMs));
  }

  /** What keeps a message from arriving; null if nothing is known to. */
  obstacle(from: MemberId, to: MemberId): Obstacle | null {
    // A member reports nothing until it has read its disk.
    const state = this.members.get(to)?.state ?? (this.isComplete ? "starting" : "running");
    if (state === "down" && this.#starting.has(to)) return "starting";
    if (state !== "running") return state;
    if (!isOpen(this.links, from, to)) return "cut";
    const loss = this.links.troubles.find((link) => link.from === from && link.to === to)?.lossPerMille ?? 0;
    return loss + this.timing.lossPerMille > 0 ? "lossy" : null;
  }

  /** What keeps a message or its reply from arriving. */
  roundTripObstacle(from: MemberId, to: MemberId): Obstacle | null {
    const [out, back] = [this.obstacle(from, to), this.obstacle(to, from)];
    return back === "cut" && (out === null || out === "lossy") ? back : out;
  }

  /** The voters that can exchange messages with a member. */
  contactsOf(member: MemberId, config: ConfState): Tally {
    return this.tally(config, (voter) => {
      const obstacle = this.roundTripObstacle(member, voter);
      if (obstacle !== null && obstacle !== "lossy") return { kind: obstacle };
      return { kind: voter === member ? "itself" : "reachable" };
    });
  }

  /** The voters that replied to a leader, and what is known about the others. */
  repliesTo(
    leader: MemberId,
    { by, config }: { readonly by: readonly MemberId[]; readonly config: ConfState },
  ): Tally {
    return this.tally(config, (voter) => ({
      kind: voter === leader
        ? "itself"
        : by.includes(voter)
        ? "replied"
        : this.roundTripObstacle(leader, voter) ?? "unanswered",
    }));
  }

  tally({ voters, votersOutgoing }: ConfState, partOf: (voter: MemberId) => Part): Tally {
    const parts = [...new Set([...voters, ...votersOutgoing])].map((member) => ({
      member,
      ...partOf(member),
    }));
    const { quorumOf = majorityOf } = plannedFacts(this.plan);
    const needed = votersOutgoing.length > 0 ? null : quorumOf(voters.length);
    return { parts, count: parts.filter(counts).length, needed };
  }
}
