// What the events so far reveal about a cluster: its members' roles, which of them run, and which links work.

import type { MemberId, Term } from "../../base/ids.ts";
import { majorityOf } from "../../member/raft/quorum.ts";
import type { ConfState, Role } from "../../member/raft/types.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { ClusterAction } from "../actions/actions.ts";
import type { ClusterFrame } from "../frame/frame.ts";
import { nameAt } from "../identity.ts";
import { type ClusterLinks, HEALTHY_LINKS, isLinkAction, linksAfter } from "../actions/link_changes.ts";
import { type ClusterPlan, linkDelaysOf, timingOfPlan } from "../plan.ts";
import { type ClusterTiming, plannedTiming } from "../timing.ts";
import { counts, type Obstacle, type Overtaking, type Part, type Tally } from "./lines.ts";
import { type ClusterFacts, isOpen, leadersIn, plannedFacts, votersIn } from "../facts/cluster_facts.ts";
import type { ClusterEvent } from "../events.ts";

/** The state before the first event of a recording that begins in the middle of a run. */
export type Origin = Pick<
  ClusterFrame,
  "members" | "cuts" | "troubles" | "timing" | "forced" | "hasLostDisk"
>;

interface KnownMember {
  role: Role;
  term: Term;
  state: "running" | "paused" | "down";
}

export class KnownCluster {
  readonly plan: ClusterPlan;
  readonly members = new Map<MemberId, KnownMember>();
  /** Of all members that a configuration has listed, even those that never started. */
  readonly names = new Map<MemberId, string>();
  links: ClusterLinks = HEALTHY_LINKS;
  timing: ClusterTiming;
  /** The configuration that a leader reported last. */
  config: ConfState | null = null;
  /** The highest term that has had a leader. */
  ledTerm: Term = 0;
  /** The latest commit, unless a deposed leader made it. */
  lastCommit: Overtaking | null = null;
  /** The member that last started on a wiped disk, unless a forced restart has begun a new cluster since. */
  restartedEmpty: MemberId | null = null;
  /** Whether every fault is known. */
  isComplete = true;
  /** False once a rule is missing or a disk has lost data. */
  isSafe: boolean;
  /** After a forced restart, or a start on a wiped disk, there can be two clusters. */
  isForced: boolean;

  /** The length of a tick at each member whose clock was changed. */
  readonly #ticksMs = new Map<MemberId, number>();
  readonly #fullDisks = new Set<MemberId>();
  readonly #wiped = new Set<MemberId>();
  /** Told to start. A start is finished once the member has reported it. */
  readonly #starting = new Set<MemberId>();

  constructor(plan: ClusterPlan, origin: Origin | null) {
    this.plan = plan;
    this.timing = origin?.timing ?? plannedTiming(plan);
    this.isForced = origin?.forced !== undefined || origin?.hasLostDisk === true;
    this.isSafe = plan.broken === undefined && plan.learner === undefined && !this.isForced;
    if (origin === null) return;
    this.links = { cuts: origin.cuts, troubles: origin.troubles ?? [] };
    for (const { id, state, view, tickEveryMs, disk } of origin.members) {
      if (disk?.full) this.#fullDisks.add(id);
      if (tickEveryMs !== undefined) this.#ticksMs.set(id, tickEveryMs);
      const isAlive = state === "running" || state === "paused";
      const role = !isAlive || view === null || view.role === "learner" ? "follower" : view.role;
      this.members.set(id, { role, term: view?.term ?? 0, state: isAlive ? state : "down" });
    }
    const { leader } = this;
    this.config = origin.members.find(({ id }) => id === leader)?.view?.config ?? null;
  }

  get facts(): ClusterFacts {
    return this.factsUnder(this.config);
  }

  /** @param config a candidate can have another one than the last leader. */
  factsUnder(config: ConfState | null): ClusterFacts {
    const { plan, timing } = this;
    // In a partial recording, a voter without events may well be running.
    const unheard = this.isComplete || config === null ? [] : votersIn(config);
    const members = [...new Set([...this.members.keys(), ...unheard])].map((id) => {
      const { state = "running", role, term } = this.members.get(id) ?? {};
      const faults = { hasFullDisk: this.#fullDisks.has(id), tickMs: this.#ticksMs.get(id) };
      return { id, isUp: state === "running", leads: role === "leader", term, ...faults };
    });
    return { ...this.links, members, config: config ?? undefined, timing, ...plannedFacts(plan) };
  }

  /** The running leader of the newest term that has one. */
  get leader(): MemberId | null {
    return leadersIn(this.facts)[0]?.id ?? null;
  }

  /** Takes the first event. A member's own first event reports the configuration on its disk. */
  begin({ number, event }: ClusterEvent): "midway" | "nothing" {
    const hasOrigin = this.members.size > 0;
    const isPartial = hasOrigin || (event.kind !== "config" && (number > 1 || event.kind === "operator"));
    this.isComplete = hasOrigin || !isPartial;
    return isPartial ? "midway" : "nothing";
  }

  act(action: ClusterAction): void {
    if (isLinkAction(action)) {
      const base = { ...linkDelaysOf(this.plan), lossPerMille: 0, duplicatePerMille: 0 };
      this.links = linksAfter(this.links, action, { members: [...this.members.keys()], base });
    }
    if (action.kind === "crash") this.#stop(action.member);
    // A worker can have stopped by itself just before, without the page knowing yet.
    if (
      (action.kind === "pause" || action.kind === "resume") && this.#member(action.member).state !== "down"
    ) {
      this.#member(action.member).state = action.kind === "pause" ? "paused" : "running";
    }
    if (action.kind === "clock") this.#ticksMs.set(action.member, action.tickEveryMs);
    if (action.kind === "timing") this.timing = { ...this.timing, ...action.settings };
    if (action.kind === "fillDisk") this.#fullDisks.add(action.member);
    if (action.kind === "freeDisk") this.#fullDisks.delete(action.member);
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

  take(id: MemberId, event: TraceEvent): void {
    if (event.kind === "stopped") this.#stop(id);
    if (event.kind === "recovered") Object.assign(this.#member(id), { state: "running", term: event.term });
    if (event.kind === "recovered" && this.#wiped.delete(id)) {
      this.isForced = true;
      this.restartedEmpty = id;
    }
    if (event.kind === "config" && id === this.leader) this.config = event.config;
    if (event.kind === "config") {
      for (const [member, urls] of event.facts?.peerUrls ?? []) this.names.set(member, nameAt(urls));
    }
    if (event.kind === "committed" && event.facts) {
      const isNewest = this.isForced || event.facts.term >= (this.lastCommit?.decider.term ?? 0);
      if (isNewest) this.lastCommit = { leader: id, decider: { index: event.index, term: event.facts.term } };
    }
    if (event.kind !== "role") return;
    Object.assign(this.#member(id), { role: event.role, term: event.term });
    if (event.role !== "leader") return;
    this.config = event.facts?.config ?? null;
    this.ledTerm = Math.max(this.ledTerm, event.term);
  }

  /** How long this many ticks of a member take. */
  durationMs(id: MemberId, ticks: number): number {
    return Math.round(ticks * (this.#ticksMs.get(id) ?? timingOfPlan(this.plan).tickMs));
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
    return tallyOf(config, (voter) => {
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
    return tallyOf(config, (voter) => ({
      kind: voter === leader
        ? "itself"
        : by.includes(voter)
        ? "replied"
        : this.roundTripObstacle(leader, voter) ?? "unanswered",
    }));
  }

  #stop(id: MemberId): void {
    this.#starting.delete(id);
    Object.assign(this.#member(id), { state: "down", role: "follower" });
  }

  #member(id: MemberId): KnownMember {
    if (!this.members.has(id)) this.members.set(id, { role: "follower", term: 0, state: "running" });
    return this.members.get(id)!;
  }
}

export function tallyOf({ voters, votersOutgoing }: ConfState, partOf: (voter: MemberId) => Part): Tally {
  const parts = [...new Set([...voters, ...votersOutgoing])].map((member) => ({ member, ...partOf(member) }));
  const needed = votersOutgoing.length > 0 ? null : majorityOf(voters.length);
  return { parts, count: parts.filter(counts).length, needed };
}
