// What the events so far reveal about a cluster: its members' roles, which of them run, and which links work.
// The timeline needs no more, and is part of the page's first download. known_cluster.ts adds what the account needs.

import type { MemberId, Term } from "../../base/ids.ts";
import type { ConfState, Role } from "../../member/raft/types.ts";
import type { TraceEvent } from "../../member/trace.ts";
import type { ClusterAction } from "../actions/actions.ts";
import type { ClusterFrame } from "../frame/frame.ts";
import { type ClusterLinks, HEALTHY_LINKS, isLinkAction, linksAfter } from "../actions/link_changes.ts";
import { type ClusterPlan, linkDelaysOf } from "../plan.ts";
import { type ClusterTiming, plannedTiming } from "../timing.ts";
import { type ClusterFacts, leadersIn, plannedFacts, votersIn } from "../facts/cluster_facts.ts";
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

export class FoldedCluster {
  readonly plan: ClusterPlan;
  readonly members = new Map<MemberId, KnownMember>();
  links: ClusterLinks = HEALTHY_LINKS;
  timing: ClusterTiming;
  /** The configuration that a leader reported last. */
  config: ConfState | null = null;
  /** Whether every fault is known. */
  isComplete = true;

  /** The length of a tick at each member whose clock was changed. */
  protected readonly ticksMs = new Map<MemberId, number>();
  readonly #fullDisks = new Set<MemberId>();

  constructor(plan: ClusterPlan, origin: Origin | null) {
    this.plan = plan;
    this.timing = origin?.timing ?? plannedTiming(plan);
    if (origin === null) return;
    this.links = { cuts: origin.cuts, troubles: origin.troubles ?? [] };
    for (const { id, state, view, tickEveryMs, disk } of origin.members) {
      if (disk?.full) this.#fullDisks.add(id);
      if (tickEveryMs !== undefined) this.ticksMs.set(id, tickEveryMs);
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
      const faults = { hasFullDisk: this.#fullDisks.has(id), tickMs: this.ticksMs.get(id) };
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
    if (action.kind === "clock") this.ticksMs.set(action.member, action.tickEveryMs);
    if (action.kind === "timing") this.timing = { ...this.timing, ...action.settings };
    if (action.kind === "fillDisk") this.#fullDisks.add(action.member);
    if (action.kind === "freeDisk") this.#fullDisks.delete(action.member);
  }

  take(id: MemberId, event: TraceEvent): void {
    if (event.kind === "stopped") this.#stop(id);
    if (event.kind === "recovered") Object.assign(this.#member(id), { state: "running", term: event.term });
    if (event.kind === "config" && id === this.leader) this.config = event.config;
    if (event.kind !== "role") return;
    Object.assign(this.#member(id), { role: event.role, term: event.term });
    if (event.role !== "leader") return;
    this.config = event.facts?.config ?? null;
  }

  #stop(id: MemberId): void {
    Object.assign(this.#member(id), { state: "down", role: "follower" });
  }

  #member(id: MemberId): KnownMember {
    if (!this.members.has(id)) this.members.set(id, { role: "follower", term: 0, state: "running" });
    return this.members.get(id)!;
  }
}
