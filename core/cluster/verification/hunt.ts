// The fuzzer behind `flotilla hunt`, modelled on TigerBeetle's VOPR. Each seed runs a cluster with clients
// and random faults (the "storm") under all checkers. Then one quorum is healed and must converge, whatever
// the other members do. Finally all faults end (the "calm"), all members must converge, and every response is
// verified.

import type { MemberId } from "../../base/ids.ts";
import { Prng } from "../../base/prng.ts";
import type { OperatorAction, TimedAction } from "../actions/actions.ts";
import { type SimObserver, Simulator, type SimulatorState } from "../sim/simulator.ts";
import { FaultInjector, type FaultInjectorState } from "../sim/fault_injector.ts";
import { mayRestart } from "../sim/membership_queries.ts";
import { toleratedFailures } from "../../member/raft/quorum.ts";
import {
  LEASE_TTL_CHOICES,
  WatchAndLeaseClients,
  type WatchAndLeaseClientsState,
} from "../sim/watch_lease_clients.ts";
import { ExternalActions, type ExternalActionsState } from "../sim/external_actions.ts";
import { Workload, type WorkloadState } from "../sim/workload.ts";
import { requireCatchUp, requireCatchUpOverSlowLink } from "./catch_up.ts";
import { ClusterInvariants, type ClusterInvariantsState } from "./cluster_invariants.ts";
import { pendingConvergence } from "./convergence.ts";
import { ClientHistory, type ClientHistoryState } from "./history.ts";
import { drawHuntPlan, type HuntPlan } from "./hunt_plan.ts";
import { kvModel, kvOperations } from "./kv_model.ts";
import { checkLinearizable } from "./linearizability.ts";
import { RealTimeOrder, type RealTimeOrderState } from "./real_time_order.ts";
import { checkRevisionOrder } from "./revision_order.ts";
import { type InvariantName, Violation } from "../violation.ts";
import { WatchLeaseChecker, type WatchLeaseCheckerState } from "./watch_lease_checker.ts";

export { drawHuntPlan, type HuntPlan } from "./hunt_plan.ts";

export interface HuntFailure {
  /** The name of the broken invariant; "InvariantViolation" when a member detected it itself. */
  readonly invariant: InvariantName | string;
  readonly message: string;
  readonly members: readonly MemberId[];
  readonly atEvent: number;
  readonly atMs: number;
}

export interface HuntResult {
  readonly seed: number;
  readonly eventCount: number;
  readonly virtualMs: number;
  readonly traceHash: string;
  readonly faultCounts: ReadonlyMap<string, number>;
  readonly answeredCount: number;
  readonly unknownCount: number;
  readonly checkCount: number;
  /** The actions of the operator and the faults, in order. */
  readonly actions: readonly TimedAction<OperatorAction>[];
  /** All actions, including the clients'. Replaying them reproduces the whole run. */
  readonly deeds: readonly TimedAction[];
  /** What failed, and at which event; null when everything held. */
  readonly failure: HuntFailure | null;
}

/** The content of a hunt's keyframe. */
export interface HuntState {
  readonly sim: SimulatorState;
  readonly turns: ExternalActionsState;
  readonly faults: FaultInjectorState;
  readonly workload: WorkloadState;
  readonly invariants: ClusterInvariantsState;
  readonly order: RealTimeOrderState | null;
  readonly history: ClientHistoryState;
  readonly sessions: WatchAndLeaseClientsState;
  readonly sessionChecks: WatchLeaseCheckerState;
}

export interface HuntOptions {
  /** A keyframe of a hunt with the same plan, to continue from. */
  readonly from?: HuntState;
  /** The faults to apply, instead of random ones. */
  readonly script?: readonly TimedAction<OperatorAction>[];
  /** The invariants to check; default: all. */
  readonly watched?: ReadonlySet<InvariantName>;
  /** Stop at the end of the faults, when the phase after it cannot add anything. */
  readonly stormOnly?: boolean;
  /** Further observers of the run. */
  readonly observers?: readonly SimObserver[];
}

/**
 * No healthy run of a few seconds has this many events. Exceeding the limit indicates runaway message
 * amplification.
 */
const STORM_EVENTS_MIN = 300_000;
const STORM_EVENTS_PER_MEMBER = 100_000;
/** Interval of the checks whether a cluster has converged. */
const POLL_EVERY_MS = 100;
/** Interval at which the operator repeats repairs that need the cluster's agreement. */
const REPAIR_EVERY_MS = 500;
/** A leader with a connected quorum must stay leader for this long. */
const STABLE_LEADER_MS = 3_000;
/** A flapping link is cut for this many election timeouts, and then connected for one. */
const CUT_ELECTIONS = 3;
/**
 * Where links lose messages, a quorum gets this many times longer to elect a leader. A bare majority needs
 * every message of an election. If one message in seven is lost, all eight arrive in only a quarter of the
 * elections.
 */
const LOSSY_TIMEOUT_FACTOR = 4;

/** A run in progress. `runHunt` is the usual way to run one. */
export class Hunt {
  readonly plan: HuntPlan;
  readonly sim: Simulator;
  readonly turns: ExternalActions;
  readonly faults: FaultInjector;
  readonly workload: Workload;
  readonly invariants: ClusterInvariants;
  /** Null when a missing rule does not affect responses. */
  readonly order: RealTimeOrder | null;
  readonly history: ClientHistory;
  readonly sessions: WatchAndLeaseClients;
  readonly sessionChecks: WatchLeaseChecker;
  readonly #watched: ReadonlySet<InvariantName> | null;

  constructor(plan: HuntPlan, options: HuntOptions = {}) {
    const { from, script = null, watched = null, observers = [] } = options;
    const { seed } = plan.cluster;
    this.plan = plan;
    this.#watched = watched;
    this.faults = new FaultInjector(plan.faults, seed + 1, from?.faults, script);
    this.workload = new Workload(plan.workload, seed + 2, from?.workload);
    this.invariants = new ClusterInvariants(from?.invariants, watched);
    this.order = this.#watches("linearizable") ? new RealTimeOrder(from?.order ?? undefined) : null;
    this.history = new ClientHistory(from?.history);
    const listener = this.sessionChecks = new WatchLeaseChecker(
      from?.sessionChecks,
      plan.sessions.watcherCount > 0,
    );
    this.sessions = new WatchAndLeaseClients(plan.sessions, { seed: seed + 3, listener }, from?.sessions);
    this.sim = new Simulator(plan.cluster, [
      this.invariants,
      ...(this.order === null ? [] : [this.order]),
      this.sessionChecks,
      ...(plan.secondOpinion ? [new HistoryRecorder(this.history, () => this.sim.nowMs)] : []),
      this.workload,
      this.sessions,
      ...observers,
    ], from?.sim);
    this.sessionChecks.attach(this.sim);
    this.turns = new ExternalActions(this.sim, from?.turns);
    for (const one of [this.faults, this.workload, this.sessions]) one.attach(this.turns, from !== undefined);
  }

  capture(): HuntState {
    return {
      sim: this.sim.capture(),
      turns: this.turns.capture(),
      faults: this.faults.capture(),
      workload: this.workload.capture(),
      invariants: this.invariants.capture(),
      order: this.order?.capture() ?? null,
      history: this.history.capture(),
      sessions: this.sessions.capture(),
      sessionChecks: this.sessionChecks.capture(),
    };
  }

  /**
   * Runs the faults, the calm phase after them, and the final checks.
   * @throws Violation when an invariant broke; InvariantViolation when a member detected it first.
   */
  run(): void {
    this.storm();
    this.calmDown();
  }

  /** Runs until the faults end. */
  storm(): void {
    const { sim, plan } = this;
    while (sim.nowMs < plan.stormMs) {
      this.turns.runFor(Math.min(POLL_EVERY_MS, plan.stormMs - sim.nowMs));
      if (sim.eventCount <= Math.max(STORM_EVENTS_MIN, STORM_EVENTS_PER_MEMBER * sim.ids.length)) continue;
      throw new Violation(
        "convergence",
        [],
        `${sim.eventCount} events, and messages beget ever more messages`,
      );
    }
  }

  /**
   * Ends all faults, waits until the cluster has converged, and checks every response against the cluster's
   * history.
   */
  calmDown(): void {
    const hasBandwidth = this.plan.cluster.link.bytesPerSecond !== undefined;
    const rest = hasBandwidth ? null : this.#chooseMinority();
    this.faults.calm();
    if (hasBandwidth) {
      this.#endLosses();
      requireCatchUp(this.turns, this.plan.calmMsMax, () => {
        this.#restartStopped(this.sim.ids);
        this.faults.repair();
      });
    }
    if (rest !== null) this.#checkQuorumLiveness(rest);
    this.workload.stop();
    this.sessions.stop();
    this.#requireConvergence(this.sim.ids, () => this.faults.repair());
    this.faults.repair();
    const { records } = this.workload;
    if (this.#watches("acknowledgedStays")) {
      checkRevisionOrder(records, this.sim.member(this.sim.leader()!).member!);
    }
    this.#drainSessions();
    if (this.plan.secondOpinion && this.#watches("linearizable")) this.#checkLinearizability();
    if (!hasBandwidth) return;
    // Members that have joined since have links of their own.
    this.#endLosses();
    requireCatchUpOverSlowLink(this.turns, this.plan.calmMsMax);
  }

  /** Waits until the last watch has got all events and the last lease has expired by the slowest clock. */
  #drainSessions(): void {
    const { cluster, sessions } = this.plan;
    if (sessions.watcherCount === 0 && sessions.lesseeCount === 0) return;
    // A new leader gives every lease its full time again, so leases expire only if the leader stays.
    this.#endLosses();
    const { tickMs } = cluster.timing;
    // The shortest TTL follows the election timeout, and a lease keeps the one that it was granted.
    const changedTicks = this.faults.done.map(({ action }) =>
      action.kind === "timing" ? action.settings.electionTicks?.[0] ?? 0 : 0
    );
    const electionTicks = Math.max(cluster.timing.electionTicks, ...changedTicks);
    const leaseMs = sessions.lesseeCount > 0 ? Math.max(...LEASE_TTL_CHOICES) * 1000 : 0;
    const restMs = leaseMs + 4 * electionTicks * tickMs + 2 * sessions.readingMsMax;
    this.turns.runFor(Math.ceil((restMs * (1000 + 2 * cluster.clockDriftPerMille)) / 1000));
    // The last leases have just expired, perhaps not on every member yet.
    this.#requireConvergence(this.sim.ids, () => this.faults.repair());
    this.sessionChecks.checkAtRest(this.sim, this.sessions.watchings);
  }

  #watches(invariant: InvariantName): boolean {
    return this.#watched?.has(invariant) ?? true;
  }

  // --- One quorum

  /**
   * The members that are disconnected while one quorum must converge; null when members were added or
   * removed, or when none can be spared.
   */
  #chooseMinority(): IsolatedMinority | null {
    const { plan, sim } = this;
    const { size } = plan.cluster;
    const spareCount = toleratedFailures(size);
    const intact = sim.ids.every((id) => !sim.member(id).damaged && sim.member(id).state !== "removed");
    if (spareCount === 0 || sim.ids.length !== size || !intact || this.#membersChange()) return null;

    const prng = new Prng(plan.rest.draw);
    if (plan.rest.kind === "shout") {
      const terms = sim.ids.map((id) => sim.member(id).member?.term ?? 0);
      const newest = Math.max(...terms);
      const old = sim.ids.find((id, i) => sim.member(id).member?.leads === true && terms[i]! < newest);
      if (old !== undefined) return { kind: "shout", ids: [old] };
    }
    if (plan.rest.kind === "flap") return { kind: "flap", ids: [prng.pick(sim.ids)] };
    const count = prng.between(1, spareCount);
    const left = [...sim.ids];
    const ids = Array.from({ length: count }, () => left.splice(prng.below(left.length), 1)[0]!);
    return { kind: "freeze", ids };
  }

  #membersChange(): boolean {
    return this.faults.done.some(({ action }) => action.kind === "request");
  }

  /**
   * One quorum converges without the other members. Then its leader must stay while a link to one of them
   * flaps.
   */
  #checkQuorumLiveness({ kind, ids }: IsolatedMinority): void {
    const { sim, turns } = this;
    const quorum = sim.ids.filter((id) => !ids.includes(id));
    for (const member of ids) {
      for (const other of quorum) {
        turns.act({ kind: "cut", from: other, to: member });
        if (kind !== "shout") turns.act({ kind: "cut", from: member, to: other });
      }
    }
    this.workload.stop();
    this.sessions.stop();
    this.#requireConvergence(quorum, () => {}, sim.network.base.lossPerMille > 0 ? LOSSY_TIMEOUT_FACTOR : 1);
    if (kind === "flap") {
      // Let the member return completely first, so that a newer term of it takes effect now.
      turns.act({ kind: "heal" });
      this.#endLosses();
      this.#requireConvergence(sim.ids, () => {});
      this.#requireStableLeader(ids[0]!);
    }
    turns.act({ kind: "heal" });
  }

  /**
   * A link that loses one message in seven sometimes loses all heartbeats of an election timeout, and then no
   * leader stays.
   */
  #endLosses(): void {
    const { turns, sim } = this;
    if (sim.network.base.lossPerMille === 0) return;
    for (const from of sim.ids) {
      for (const to of sim.ids) {
        if (from !== to) turns.act({ kind: "link", from, to, settings: { lossPerMille: 0 } });
      }
    }
    // Wait until the effects of earlier losses on the election timers are over.
    const { tickMs, electionTicks } = this.plan.cluster.timing;
    turns.runFor(2 * electionTicks * tickMs);
  }

  /** Checks that the leader keeps its leadership while the links to one follower flap. */
  #requireStableLeader(chosen: MemberId): void {
    if (!this.#watches("leadershipStays")) return;
    const { sim, turns } = this;
    const leader = sim.leader()!;
    const { term } = sim.member(leader).member!;
    const flapping = chosen === leader ? sim.ids.find((id) => id !== leader)! : chosen;
    const { tickMs, electionTicks } = this.plan.cluster.timing;
    const cutMs = CUT_ELECTIONS * electionTicks * tickMs;
    const openMs = electionTicks * tickMs;
    for (const untilMs = sim.nowMs + STABLE_LEADER_MS; sim.nowMs < untilMs;) {
      const kind = sim.nowMs % (cutMs + openMs) < cutMs ? "cut" : "mend";
      for (const from of sim.ids) if (from !== flapping) turns.act({ kind, from, to: flapping });
      turns.runFor(POLL_EVERY_MS);
      const { member } = sim.member(leader);
      if (member?.leads && member.term === term) continue;
      throw new Violation(
        "leadershipStays",
        [leader],
        `${leader} led a healthy quorum in term ${term} and does not any more, now in term ${member?.term}`,
      );
    }
  }

  /** Waits until the members have converged. If they do not in time, the error describes what is missing. */
  #requireConvergence(ids: readonly MemberId[], meanwhile: () => void, timeoutFactor = 1): void {
    const { sim, turns, plan } = this;
    const calmMsMax = plan.calmMsMax * timeoutFactor;
    const all = ids.length === sim.ids.length;
    let pending = "";
    for (let waitedMs = 0; waitedMs < calmMsMax; waitedMs += POLL_EVERY_MS) {
      turns.runFor(POLL_EVERY_MS);
      this.#restartStopped(ids);
      if (waitedMs % REPAIR_EVERY_MS === 0) meanwhile();
      const why = pendingConvergence(sim, all ? sim.ids : ids);
      if (why === null) return;
      pending = why;
    }
    const who = all ? "calm" : `calm among ${ids.length} of ${sim.ids.length}`;
    throw new Violation("convergence", [], `after ${calmMsMax} ms of ${who}: ${pending}`);
  }

  /** A full disk may have refused a write just before space was freed. */
  #restartStopped(ids: readonly MemberId[]): void {
    const { sim, turns } = this;
    const leader = sim.leader();
    for (const id of ids) {
      const isGone = leader !== null && sim.member(leader).member!.isRemoved(id);
      if (mayRestart(sim, id) && !isGone) turns.act({ kind: "restart", member: id });
    }
  }

  #checkLinearizability(): void {
    const verdict = checkLinearizable(kvModel, kvOperations(this.history.operations));
    if (verdict.kind !== "violation") return;
    throw new Violation(
      "linearizable",
      [],
      `the answer to request ${verdict.operation.requestId} fits no order of the operations before it`,
    );
  }
}

interface IsolatedMinority {
  readonly kind: HuntPlan["rest"]["kind"];
  readonly ids: readonly MemberId[];
}

class HistoryRecorder implements SimObserver {
  readonly #history: ClientHistory;
  readonly #nowMs: () => number;

  constructor(history: ClientHistory, nowMs: () => number) {
    this.#history = history;
    this.#nowMs = nowMs;
  }

  onRequest: SimObserver["onRequest"] = (requestId, member, request, atMs) => {
    this.#history.invoked({ requestId, member, request, atMs });
  };

  onResponse: SimObserver["onResponse"] = (requestId, response) => {
    this.#history.returned(requestId, response, this.#nowMs());
  };
}

/** Runs the plan of `seed` to the end. A failure is part of the result, with the number of its event. */
export function runHunt(
  seed: number,
  plan: HuntPlan = drawHuntPlan(seed),
  options: HuntOptions = {},
): HuntResult {
  const hunt = new Hunt(plan, options);
  let failure: HuntFailure | null = null;
  try {
    if (options.stormOnly) hunt.storm();
    else hunt.run();
  } catch (error) {
    if (!(error instanceof Error)) throw error;
    const violation = error instanceof Violation
      ? { invariant: error.invariant, members: error.members }
      : { invariant: error.name, members: [] };
    failure = {
      ...violation,
      message: error.message,
      atEvent: hunt.sim.eventCount,
      atMs: hunt.sim.nowMs,
    };
  }
  const answered = { ok: 0, refused: 0, unknown: 0 };
  for (const { outcome } of hunt.workload.records) answered[outcome?.kind ?? "unknown"] += 1;
  return {
    seed,
    eventCount: hunt.sim.eventCount,
    virtualMs: hunt.sim.nowMs,
    traceHash: hunt.sim.traceHash,
    faultCounts: hunt.faults.counts,
    answeredCount: answered.ok,
    unknownCount: answered.unknown,
    checkCount: hunt.invariants.checkCount,
    actions: hunt.faults.done,
    deeds: hunt.turns.done,
    failure,
  };
}
