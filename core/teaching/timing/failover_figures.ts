// The figures of an experiment. A crash that found no leader counts as the slowest.

import type { Failover } from "./failover_trials.ts";

export interface FailoverFigures {
  /** The 51st time of 100. Infinity if half or more found no leader. */
  readonly medianMs: number;
  /** The 91st time of 100, where the slowest tenth begins. Infinity if a tenth or more found no leader. */
  readonly slowTenthMs: number;
  /** Of those that found a leader. */
  readonly moreTermsCount: number;
  readonly noLeaderCount: number;
}

export function figuresOf(failovers: readonly Failover[]): FailoverFigures {
  const timesMs = byTime(failovers).map((at) => failovers[at]?.ms ?? Infinity);
  const timeAt = (tenths: number) => timesMs[Math.floor(timesMs.length * tenths / 10)] ?? Infinity;
  return {
    medianMs: timeAt(5),
    slowTenthMs: timeAt(9),
    moreTermsCount: failovers.filter((one) => one !== null && one.termCount > 1).length,
    noLeaderCount: failovers.filter((one) => one === null).length,
  };
}

/** The indexes of the failovers, from the quickest to the slowest. */
export function byTime(failovers: readonly Failover[]): readonly number[] {
  const msOf = (at: number) => failovers[at]?.ms ?? Number.MAX_SAFE_INTEGER;
  return [...failovers.keys()].sort((a, b) => msOf(a) - msOf(b));
}
