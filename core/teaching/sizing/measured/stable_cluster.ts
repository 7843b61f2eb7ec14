// A cluster at rest, as the start of every test. It elects its leader once for each size. Each failure and
// each cut then continues from the same keyframe, so that the runs differ only in that.

import { assert } from "#core/base/assert.ts";
import { BEHAVIOUR } from "#core/cluster/behaviour.ts";
import { ClusterInvariants } from "#core/cluster/verification/cluster_invariants.ts";
import { ETCD_RULES } from "#core/member/options.ts";
import type { SimSettings } from "#core/cluster/sim/sim_settings.ts";
import { type SimObserver, Simulator, type SimulatorState } from "#core/cluster/sim/simulator.ts";

/** One tenth of etcd's timing. The links are faster by the same factor, so the proportions are equal. */
export const TICK_MS = 10;
export const ELECTION_TICKS = 10;
/** The longest election timeout. */
export const ELECTION_MS_MAX = 2 * ELECTION_TICKS * TICK_MS;

export interface StableCluster {
  readonly plan: SimSettings;
  readonly state: SimulatorState;
}

/**
 * Members with a leader and no messages in flight.
 * @throws InvariantViolation when they do not elect one.
 */
export function stableCluster(size: number, seed: number): StableCluster {
  const plan = planOf(size, seed);
  const sim = new Simulator(plan);
  const elected = sim.runUntil((sim) => sim.leader() !== null, 20 * ELECTION_MS_MAX);
  assert(elected, `${size} members elected no leader from seed ${seed}`);
  // Each member publishes its name through the log, and repeats this when the proposal was lost.
  sim.runFor(2 * ELECTION_MS_MAX);
  return { plan, state: sim.capture() };
}

/**
 * Continues the run from there with all checkers on, because a run that breaks an invariant is not a valid
 * measurement.
 */
export function continueFrom({ plan, state }: StableCluster, observer: SimObserver): Simulator {
  return new Simulator(plan, [new ClusterInvariants(), observer], state);
}

function planOf(size: number, seed: number): SimSettings {
  return {
    seed,
    size,
    timing: { tickMs: TICK_MS, heartbeatTicks: 6, electionTicks: ELECTION_TICKS, requestTimeoutTicks: 70 },
    rules: ETCD_RULES,
    behaviour: BEHAVIOUR,
    link: { delayMsMin: 1, delayMsMax: 4, lossPerMille: 0, duplicatePerMille: 0 },
    diskDelayMsMin: 1,
    diskDelayMsMax: 3,
    clockDriftPerMille: 0,
    snapshotCount: 1_000,
    catchUpEntries: 100,
    segmentBytesMax: 65_536,
  };
}
