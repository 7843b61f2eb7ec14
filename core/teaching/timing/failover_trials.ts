// Measures what a cluster's timing costs, as in Figure 16 of the Raft paper: how long a failover takes, how
// long a stall the leader survives, and how many elections happen without either. Each trial has a new cluster of its own.

import type { MemberId } from "../../base/ids.ts";
import { Prng } from "../../base/prng.ts";
import { Failure } from "../../base/reason.ts";
import type { SimAction, TimedAction } from "../../cluster/actions/actions.ts";
import type { SimObserver } from "../../cluster/sim/sim_observer.ts";
import type { SimSettings } from "../../cluster/sim/sim_settings.ts";
import { Simulator } from "../../cluster/sim/simulator.ts";
import { longestRoundTripMs } from "../../cluster/sites/sites.ts";
import { type ClusterTiming, clusterTimingOf } from "../../cluster/timing.ts";

export interface TrialSetup {
  readonly settings: SimSettings;
  readonly change?: Partial<ClusterTiming> | undefined;
}

/** From the crash until another member has won an election; null if none has within the limit. */
export type Failover = { readonly ms: number; readonly termCount: number } | null;

export interface RecordedCrash {
  readonly failover: Failover;
  /** They replay it. */
  readonly actions: readonly TimedAction[];
  /** How long before its crash the leader had stepped down; 0 if it still led. */
  readonly steppedDownMs: number;
}

export interface QuietMinute {
  /** The terms that began. */
  readonly electionCount: number;
  readonly leaderlessMs: number;
}

/** A trial gives up after this many of the longest timeouts. So its work is bounded, whatever their length. */
const LIMIT_TIMEOUTS = 30;
/** A new leader has reached all followers by then, and its heartbeats arrive at their usual pace. */
const SETTLING_ROUND_TRIPS = 4;
const STALL_STEP_MS = 10;
const MINUTE_MS = 60_000;

/** How long a trial waits for a leader, in whole seconds. */
export function failoverLimitMs({ settings, change }: TrialSetup): number {
  const [, longestTicks] = change?.electionTicks ?? clusterTimingOf(settings).electionTicks;
  return 1000 * Math.ceil(LIMIT_TIMEOUTS * longestTicks * settings.timing.tickMs / 1000);
}

/** Crashes the leader of a new cluster, at a random moment between two heartbeats. */
export function crashLeader(setup: TrialSetup, seed: number): Failover {
  return recordCrash(setup, seed).failover;
}

export function recordCrash(setup: TrialSetup, seed: number): RecordedCrash {
  const trial = new Trial(setup, seed);
  const { sim, actions } = trial;
  if (!trial.settle()) return { failover: null, actions, steppedDownMs: 0 };
  sim.runFor(new Prng(seed).fork().below(trial.heartbeatMs));

  // Where leaders do not last, the latest may have stepped down by now.
  const { member, term } = trial.latestLeader!;
  trial.act({ kind: "crash", member });
  const crashedAtMs = sim.nowMs;
  const steppedDownMs = crashedAtMs - (trial.latestLeader!.steppedDownAtMs ?? crashedAtMs);
  const isElected = sim.runUntil(() => trial.latestLeader!.term > term, failoverLimitMs(setup));
  const failover = { ms: sim.nowMs - crashedAtMs, termCount: trial.latestLeader!.term - term };
  return { failover: isElected ? failover : null, actions, steppedDownMs };
}

/** Pauses the leader of a new cluster for this long, from a random moment between two heartbeats. */
export function survivesStall(
  setup: TrialSetup,
  { seed, stallMs }: { seed: number; stallMs: number },
): boolean {
  const trial = new Trial(setup, seed);
  const { sim } = trial;
  if (!trial.settle() || !trial.outlastRivals()) return false;
  const { member, term } = trial.latestLeader!;
  sim.runFor(new Prng(seed).fork().below(trial.heartbeatMs));

  trial.act({ kind: "pause", member });
  const hasElection = () => trial.highestTerm > term;
  if (sim.runUntil(hasElection, stallMs)) return false;
  trial.act({ kind: "resume", member });
  // A pre-vote that began during the stall can still succeed.
  return !sim.runUntil(hasElection, trial.settlingMs);
}

/**
 * The longest stall, in steps of 10 ms, that causes no election with any of these seeds. It yields after each trial.
 * @returns null if there are elections even without a stall, and Infinity if none comes however long it lasts.
 */
export function* longestStallMs(setup: TrialSetup, seeds: readonly number[]): Generator<void, number | null> {
  const limitSteps = failoverLimitMs(setup) / STALL_STEP_MS;
  let steps = limitSteps;
  // Each seed that fails lowers the figure, and then all the others are tried with the new one.
  for (let at = 0, survivedCount = 0; survivedCount < seeds.length; at = (at + 1) % seeds.length) {
    const survives = (count: number) =>
      survivesStall(setup, { seed: seeds[at]!, stallMs: count * STALL_STEP_MS });
    if (!survives(steps)) {
      steps = lastBelow(steps, survives);
      survivedCount = 0;
    }
    if (steps < 0) return null;
    survivedCount += 1;
    yield;
  }
  return steps === limitSteps ? Infinity : steps * STALL_STEP_MS;
}

/** By bisection, a count that holds while the next does not; -1 if none was found. */
function lastBelow(failing: number, holds: (count: number) => boolean): number {
  let holding = -1;
  while (failing - holding > 1) {
    const middle = Math.floor((holding + failing) / 2);
    if (holds(middle)) holding = middle;
    else failing = middle;
  }
  return holding;
}

/** Leaves a new cluster alone for a minute, after its first election. */
export function watchQuietMinute(setup: TrialSetup, seed: number): QuietMinute {
  const trial = new Trial(setup, seed);
  const { sim } = trial;
  const { tickMs } = setup.settings.timing;
  trial.settle();

  const firstTerm = trial.highestTerm;
  let leaderlessMs = 0;
  for (let ms = 0; ms < MINUTE_MS; ms += tickMs) {
    sim.runFor(tickMs);
    if (sim.leader() === null) leaderlessMs += tickMs;
  }
  return { electionCount: trial.highestTerm - firstTerm, leaderlessMs };
}

class Trial implements SimObserver {
  readonly sim: Simulator;
  /** The winner of the highest term that has had one. */
  latestLeader: { readonly member: MemberId; readonly term: number; steppedDownAtMs?: number } | null = null;
  highestTerm = 0;
  readonly actions: TimedAction[] = [];
  readonly #setup: TrialSetup;

  constructor(setup: TrialSetup, seed: number) {
    this.#setup = setup;
    this.sim = new Simulator({ ...setup.settings, seed }, [this]);
    const { change = {} } = setup;
    if (Object.keys(change).length > 0) this.act({ kind: "timing", settings: change });
  }

  act(action: SimAction): void {
    // A replay acts after all events of the millisecond, so the trial does too.
    this.sim.runFor(0);
    const refusal = this.sim.act(action);
    if (refusal !== null) throw new Failure(refusal);
    this.actions.push({ atMs: this.sim.nowMs, action });
  }

  get heartbeatMs(): number {
    const { heartbeatTicks, tickMs } = this.sim.timing.timers;
    return heartbeatTicks * tickMs;
  }

  get settlingMs(): number {
    const { plan: { diskDelayMsMax, layout }, timing } = this.sim;
    const roundTripMs = longestRoundTripMs(layout) ?? timing.current.roundTripMs;
    return this.heartbeatMs + SETTLING_ROUND_TRIPS * (Math.ceil(roundTripMs) + 2 * diskDelayMsMax);
  }

  readonly onTrace: NonNullable<SimObserver["onTrace"]> = ({ member, event }) => {
    if (event.kind !== "role") return;
    this.highestTerm = Math.max(this.highestTerm, event.term);
    const isNewer = event.term > (this.latestLeader?.term ?? 0);
    if (event.role === "leader" && isNewer) this.latestLeader = { member, term: event.term };
    else if (member === this.latestLeader?.member) this.latestLeader.steppedDownAtMs ??= this.sim.nowMs;
  };

  /**
   * Elects the first leader. One member gets a head start, or else equal timeouts might never elect any.
   * @returns false if none was elected within the limit.
   */
  settle(): boolean {
    const { sim } = this;
    const { seed, diskDelayMsMax } = sim.plan;
    const voters = sim.ids.filter((id) => !sim.member(id).info.isLearner);
    // A member cannot campaign until its first entries are on its disk.
    sim.runFor(2 * diskDelayMsMax + 1);
    this.act({ kind: "elect", member: voters[seed % voters.length]! });
    if (!sim.runUntil(() => this.latestLeader !== null, failoverLimitMs(this.#setup))) return false;
    sim.runFor(this.settlingMs);
    return true;
  }

  /**
   * Where a round trip is close to the timeout, rivals from the first election can still depose its winner.
   * @returns false if no leader has lasted for a settling time within the limit.
   */
  outlastRivals(): boolean {
    const { sim } = this;
    for (const endMs = sim.nowMs + failoverLimitMs(this.#setup); sim.nowMs < endMs;) {
      const { term } = this.latestLeader!;
      sim.runFor(this.settlingMs);
      if (this.highestTerm === term && sim.leader() !== null) return true;
    }
    return false;
  }
}
