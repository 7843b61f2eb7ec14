// Injects faults: which kinds exist in a run, how strong they are and when each one happens, all from one
// seed. This is swarm testing: a run with few kinds of faults, but many of each, finds bugs that an average
// mix hides. The actions are recorded. Such a list can replace the random choices, to replay a failing run
// and to shrink it.

import { copied, describeState, type LiveOf, mapOf, plain, type SavedOf, setOf } from "../../base/state.ts";
import type { MemberId } from "../../base/ids.ts";
import { Prng, type PrngState } from "../../base/prng.ts";
import type { OperatorAction, TimedAction } from "../actions/actions.ts";
import type { Simulator } from "./simulator.ts";
import {
  isGone,
  isLost,
  mayRestart,
  mostAdvanced,
  refusedMembers,
  settledVoterCount,
  unstartedMembers,
} from "./membership_queries.ts";
import type { ExternalActions, TurnTaker } from "./external_actions.ts";
import { clusterTimingOf } from "../timing.ts";
import { drawTiming } from "./timing_draws.ts";
import { drawPartition, type PartitionShape } from "./partition_shapes.ts";

export type FaultKind =
  | "crash"
  | "powerCut"
  | "pause"
  | "cutOneWay"
  | "wall"
  | "deafLeader"
  | "slowDisk"
  | "fullDisk"
  | "tightDisk"
  | "rot"
  | "misdirect"
  | "wipe"
  | "clog"
  | "clock"
  | "leap"
  | "transfer"
  | "elect"
  | "members"
  | "timing";

/** "timing" is left out: hunt_plan.ts gives it to seeds of its own. */
export const FAULT_KINDS: readonly FaultKind[] = [
  "crash",
  "powerCut",
  "pause",
  "cutOneWay",
  "wall",
  "deafLeader",
  "slowDisk",
  "fullDisk",
  "tightDisk",
  "rot",
  "misdirect",
  "wipe",
  "clog",
  "clock",
  "leap",
  "transfer",
  "elect",
  "members",
];

/** Faults after which a disk is lost for good, so that its member must be replaced. */
const LOSING_KINDS: ReadonlySet<FaultKind> = new Set(["rot", "misdirect", "wipe"]);
const CHANGES_OF_MEMBERS: ReadonlySet<string> = new Set(["memberAdd", "memberRemove", "memberPromote"]);

/** Highest number of members in a run, including removed ones. */
const MEMBERS_EVER_MAX = 12;
/** How long a request for a membership change can stay in flight. */
const CHANGE_SETTLES_MS = 4_000;

export interface FaultPlan {
  readonly kinds: readonly FaultKind[];
  /** Virtual time between two faults. */
  readonly everyMsMin: number;
  readonly everyMsMax: number;
  /** Share of turns that repair something instead. */
  readonly mendPerMille: number;
  readonly walls: readonly PartitionShape[];
  /** A partition or a cut lasts at least this long. */
  readonly wallMsMin: number;
}

const STATE = describeState({
  counts: mapOf<string, number>(),
  done: copied((): TimedAction<OperatorAction>[] => []),
  active: plain(true),
  /** Until this time, no turn heals the network. */
  healsFromMs: plain(0),
  /** When a membership change was last requested. */
  changedAtMs: plain(-Infinity),
  /** Members with a lost disk. */
  lost: setOf<MemberId>(),
});
export type FaultInjectorState = { readonly prng: PrngState } & SavedOf<typeof STATE>;

export class FaultInjector implements TurnTaker {
  readonly #plan: FaultPlan;
  readonly #prng: Prng;
  readonly #script: readonly TimedAction<OperatorAction>[] | null;
  readonly #state: LiveOf<typeof STATE>;
  #turns: ExternalActions | null = null;

  /** @param script the actions to do instead of random ones. */
  constructor(
    plan: FaultPlan,
    seed: number,
    from?: FaultInjectorState,
    script: readonly TimedAction<OperatorAction>[] | null = null,
  ) {
    this.#plan = plan;
    this.#prng = new Prng(from ? from.prng : seed);
    this.#script = script;
    this.#state = STATE.load(from);
  }

  capture(): FaultInjectorState {
    return { prng: this.#prng.state(), ...STATE.save(this.#state) };
  }

  /** How often each action was carried out. */
  get counts(): ReadonlyMap<string, number> {
    return this.#state.counts;
  }

  /** The actions done while faults were active, in order: the script that reproduces this run. */
  get done(): readonly TimedAction<OperatorAction>[] {
    return this.#state.done;
  }

  get #sim(): Simulator {
    return this.#turns!.sim;
  }

  /**
   * Starts to inject faults. With `resumed`, the run was restored from a keyframe and its turns are already
   * planned.
   */
  attach(turns: ExternalActions, resumed = false): void {
    this.#turns = turns;
    turns.join("faults", this);
    if (resumed) return;
    if (this.#script === null) return this.#planNext();
    this.#script.forEach(({ atMs }, place) => turns.planFor("faults", atMs, String(place)));
  }

  onTurn(what: string): void {
    if (!this.#state.active) return;
    if (this.#script !== null) {
      const { action } = this.#script[Number(what)]!;
      if (this.#isSurvivable(action)) this.#do(action);
      return;
    }
    if (this.#prng.chance(this.#plan.mendPerMille)) this.#repairRandomFault();
    else if (this.#plan.kinds.length > 0) this.#injectFault(this.#prng.pick(this.#plan.kinds));
    this.#planNext();
  }

  /** Stops injecting faults, and repairs everything that an operator can repair at once. */
  calm(): void {
    const turns = this.#turns!;
    const { sim } = turns;
    this.#state.active = false;
    turns.act({ kind: "heal" });
    if (sim.timing.change) turns.act({ kind: "timing", settings: clusterTimingOf(sim.plan) });
    for (const member of sim.ids) {
      turns.act({ kind: "slowDisk", member, delayMs: 1 });
      turns.act({ kind: "freeDisk", member });
      turns.act({ kind: "clock", member, tickEveryMs: sim.plan.timing.tickMs });
      turns.act({ kind: "resume", member });
      if (mayRestart(sim, member)) turns.act({ kind: "restart", member });
    }
  }

  /**
   * Requests the repairs that need the cluster's agreement: members with lost disks are removed, added
   * members are started, and removed members that still run are switched off.
   */
  repair(): void {
    const turns = this.#turns!;
    const { sim } = turns;
    const leader = sim.leader();
    // An added member can be the one vote that is missing, so it starts even when there is no leader.
    const newest = leader ?? mostAdvanced(sim);
    if (newest !== null) {
      for (const { info, members } of unstartedMembers(sim, newest)) {
        turns.act({ kind: "join", info, members });
      }
    }
    if (leader === null) return;
    for (const member of refusedMembers(sim, leader)) {
      turns.act({ kind: "request", member: leader, request: { kind: "memberRemove", member } });
    }
    const leading = sim.member(leader).member!;
    for (const member of sim.ids) {
      // A leader that removed itself stops without help, after it has informed the others.
      if (member !== leader && leading.isRemoved(member)) turns.act({ kind: "crash", member });
    }
  }

  #planNext(): void {
    this.#turns!.planFor(
      "faults",
      this.#prng.between(this.#plan.everyMsMin, this.#plan.everyMsMax),
      "strike",
    );
  }

  #injectFault(kind: FaultKind): void {
    const sim = this.#sim;
    const ids = sim.ids.filter((id) => sim.member(id).state !== "removed");
    if (ids.length === 0) return;
    const member = this.#prng.pick(ids);
    const other = this.#prng.pick(ids);
    switch (kind) {
      case "crash":
        return this.#do({ kind: "crash", member });
      case "powerCut":
        for (const id of ids) this.#do({ kind: "crash", member: id });
        return;
      case "pause":
        return this.#do({ kind: "pause", member });
      case "cutOneWay":
        if (member !== other) this.#do({ kind: "cut", from: member, to: other });
        return this.#holdNetwork();
      case "wall":
        for (
          const action of drawPartition(this.#prng.pick(this.#plan.walls), ids, sim.leader(), this.#prng)
        ) {
          this.#do(action);
        }
        return this.#holdNetwork();
      case "deafLeader": {
        const leader = sim.leader() ?? member;
        for (const from of ids) if (from !== leader) this.#do({ kind: "cut", from, to: leader });
        return this.#holdNetwork();
      }
      case "slowDisk":
        return this.#do({ kind: "slowDisk", member, delayMs: this.#prng.between(1, 400) });
      case "fullDisk":
        return this.#do({ kind: "fillDisk", member });
      case "tightDisk":
        return this.#do({ kind: "tightenDisk", member });
      case "rot":
      case "misdirect":
        return this.#loseDisk(
          member,
          { kind: "corruptDisk", member, how: kind, draw: this.#prng.nextUint32() },
        );
      case "wipe":
        return this.#loseDisk(member, { kind: "wipe", member });
      case "clog": {
        const settings = {
          delayMsMin: this.#prng.between(0, 200),
          delayMsMax: this.#prng.between(200, 1_500),
        };
        if (member !== other) this.#do({ kind: "link", from: member, to: other, settings });
        return;
      }
      case "clock": {
        const { tickMs } = sim.plan.timing;
        return this.#do({
          kind: "clock",
          member,
          tickEveryMs: this.#prng.between(Math.ceil(tickMs / 2), tickMs * 2),
        });
      }
      case "leap":
        return this.#do({ kind: "leap", member, ticks: this.#prng.between(2, 40) });
      case "transfer":
        return this.#do({ kind: "transfer", to: member });
      case "elect":
        return this.#do({ kind: "elect", member });
      case "members":
        return this.#changeMembers(ids, member);
      case "timing":
        return this.#do({ kind: "timing", settings: drawTiming(clusterTimingOf(sim.plan), this.#prng) });
    }
  }

  #holdNetwork(): void {
    this.#state.healsFromMs = this.#sim.nowMs + this.#plan.wallMsMin;
  }

  /**
   * A lost disk is a lost vote. The cluster survives it while the other members are a quorum of every
   * configuration that can come into force. So only one disk is lost at a time, and none during a membership
   * change.
   */
  #loseDisk(member: MemberId, action: OperatorAction): void {
    if (!this.#mayLose() || isGone(this.#sim, member)) return;
    this.#do(action.kind === "wipe" ? { kind: "crash", member } : action);
    if (action.kind === "wipe") this.#do(action);
  }

  /** @param member can already be stopped for this fault. */
  #mayLose(member: MemberId | null = null): boolean {
    return this.#isMembershipStable() && settledVoterCount(this.#sim, member) >= 3;
  }

  #mayChangeMembers(): boolean {
    return !this.#losesDisks || (this.#isMembershipStable() && settledVoterCount(this.#sim) > 0);
  }

  /** Whether every member with a lost disk has been removed, and no membership change is in flight. */
  #isMembershipStable(): boolean {
    const sim = this.#sim;
    return [...this.#state.lost].every((id) => isGone(sim, id)) &&
      sim.nowMs - this.#state.changedAtMs > CHANGE_SETTLES_MS;
  }

  /**
   * Whether the cluster can survive this action now. When only a part of a script is replayed, repairs that
   * the whole run had made can be missing. A lost disk or a membership change could then cost the quorum for
   * good.
   */
  #isSurvivable(action: OperatorAction): boolean {
    if (action.kind === "wipe" || action.kind === "corruptDisk") return this.#mayLose(action.member);
    if (action.kind === "restart") return !this.#sim.member(action.member).wouldStartEmpty;
    if (action.kind !== "request" || !CHANGES_OF_MEMBERS.has(action.request.kind)) return true;
    const { request } = action;
    return (request.kind === "memberRemove" && isLost(this.#sim, request.member)) ||
      this.#mayChangeMembers();
  }

  get #losesDisks(): boolean {
    return this.#plan.kinds.some((kind) => LOSING_KINDS.has(kind));
  }

  #changeMembers(ids: readonly MemberId[], member: MemberId): void {
    const sim = this.#sim;
    if (!this.#mayChangeMembers()) return;
    // Sometimes several at once: the requests after the first must be refused.
    const count = this.#losesDisks ? 1 : this.#prng.pick([1, 1, 2, 3]);
    let target = member;
    for (let i = 0; i < count; i++) {
      const asked = this.#losesDisks || sim.nowMs % 2 === 0 ? sim.leader() ?? target : member;
      if (ids.length > 2 && this.#prng.chance(500)) {
        this.#do({ kind: "request", member: asked, request: { kind: "memberRemove", member: target } });
      } else if (sim.ids.length + i < MEMBERS_EVER_MAX && this.#prng.chance(700)) {
        this.#do({
          kind: "request",
          member: asked,
          request: {
            kind: "memberAdd",
            peerUrls: [`http://127.0.1.${sim.ids.length + i + 1}:2380`],
            isLearner: this.#prng.chance(400),
            unixSeconds: sim.unixSeconds,
          },
        });
      } else {
        this.#do({ kind: "request", member: asked, request: { kind: "memberPromote", member: target } });
      }
      target = this.#prng.pick(ids);
    }
  }

  /** Repairs something: usually one stopped member restarts, sometimes the network heals. */
  #repairRandomFault(): void {
    const sim = this.#sim;
    const inState = (state: string): readonly MemberId[] =>
      sim.ids.filter((id) => sim.member(id).state === state);
    const stopped = sim.ids.filter((id) => mayRestart(sim, id));
    const paused = inState("paused");
    if (stopped.length > 0 && this.#prng.chance(600)) {
      const member = this.#prng.pick(stopped);
      this.#do({ kind: "freeDisk", member });
      return this.#do({ kind: "restart", member });
    }
    if (paused.length > 0 && this.#prng.chance(600)) {
      return this.#do({ kind: "resume", member: this.#prng.pick(paused) });
    }
    const tight = sim.ids.filter((id) => sim.member(id).hasTightDisk);
    if (tight.length > 0 && this.#prng.chance(300)) {
      return this.#do({ kind: "freeDisk", member: this.#prng.pick(tight) });
    }
    const leader = sim.leader();
    const refused = leader === null ? [] : refusedMembers(sim, leader);
    if (refused.length > 0 && this.#prng.chance(600)) {
      const request = { kind: "memberRemove", member: this.#prng.pick(refused) } as const;
      return this.#do({ kind: "request", member: leader!, request });
    }
    const unstarted = leader === null ? [] : unstartedMembers(sim, leader);
    if (unstarted.length > 0 && this.#prng.chance(800)) {
      return this.#do({ kind: "join", ...this.#prng.pick(unstarted) });
    }
    if (sim.nowMs >= this.#state.healsFromMs) this.#do({ kind: "heal" });
  }

  #do(action: OperatorAction): void {
    // Record the action first: it can itself break an invariant, which throws.
    this.#state.done.push({ atMs: this.#sim.nowMs, action });
    if (this.#turns!.act(action) !== null && action.kind !== "restart") {
      this.#state.done.pop();
      return;
    }
    if (action.kind === "wipe" || action.kind === "corruptDisk") this.#state.lost.add(action.member);
    const name = action.kind === "request" ? action.request.kind : action.kind;
    if (CHANGES_OF_MEMBERS.has(name)) this.#state.changedAtMs = this.#sim.nowMs;
    this.#state.counts.set(name, (this.#state.counts.get(name) ?? 0) + 1);
  }
}
