// Which changes of a cluster's timing are possible, and how they add up. People give timers in milliseconds, and
// members count them in ticks.

import type { Reason } from "../../base/reason.ts";
import { REASONS } from "../reasons.ts";
import type { ClusterTiming } from "../timing.ts";

/** Above the longest timeout of any plan. */
export const TIMER_TICKS_MAX = 200;
/** Every message in flight is drawn, and a slower network would hold tens of thousands. */
export const TIMING_ROUND_TRIP_MS_MAX = 4_000;
/** A link that loses everything is a cut, which is another action. */
export const LOSS_PER_MILLE_MAX = 900;

/** A cluster's timing as the console, scenarios and the page name it. */
export interface TimingInMs {
  readonly roundTripMs: number;
  readonly heartbeatMs: number;
  readonly electionMs: readonly [min: number, max: number];
  readonly lossPerMille: number;
}

export function timingInMs(timing: ClusterTiming, tickMs: number): TimingInMs {
  const { roundTripMs, heartbeatTicks, electionTicks: [min, max], lossPerMille } = timing;
  return {
    roundTripMs,
    heartbeatMs: heartbeatTicks * tickMs,
    electionMs: [min * tickMs, max * tickMs],
    lossPerMille,
  };
}

/** A time between two ticks gives a fraction, which `invalidTiming` refuses. */
export function changeInTicks(change: Partial<TimingInMs>, tickMs: number): Partial<ClusterTiming> {
  const { roundTripMs, heartbeatMs, electionMs, lossPerMille } = change;
  return {
    ...(roundTripMs !== undefined && { roundTripMs }),
    ...(heartbeatMs !== undefined && { heartbeatTicks: heartbeatMs / tickMs }),
    ...(electionMs !== undefined && { electionTicks: [electionMs[0] / tickMs, electionMs[1] / tickMs] }),
    ...(lossPerMille !== undefined && { lossPerMille }),
  };
}

/** Why no cluster can have these settings; null if one can. */
export function invalidTiming(change: Partial<ClusterTiming>, tickMs: number): Reason | null {
  const { roundTripMs = 0, heartbeatTicks = 1, electionTicks: [min, max] = [1, 1], lossPerMille = 0 } =
    change;
  const isWithin = (value: number, low: number, high: number) =>
    Number.isInteger(value) && value >= low && value <= high;
  if (!isWithin(roundTripMs, 0, TIMING_ROUND_TRIP_MS_MAX)) {
    return REASONS.badRoundTrip(TIMING_ROUND_TRIP_MS_MAX);
  }
  if (![heartbeatTicks, min, max].every((ticks) => isWithin(ticks, 1, TIMER_TICKS_MAX))) {
    return REASONS.badTimer(tickMs, TIMER_TICKS_MAX * tickMs);
  }
  if (min > max) return REASONS.reversedTimeouts();
  return isWithin(lossPerMille, 0, LOSS_PER_MILLE_MAX) ? null : REASONS.badLoss(LOSS_PER_MILLE_MAX / 10);
}

/** Whether a change has made all election timeouts equal. The members then also tick together. */
export function hasNoSpread(change: Partial<ClusterTiming> | undefined): boolean {
  return change?.electionTicks !== undefined && change.electionTicks[0] === change.electionTicks[1];
}
