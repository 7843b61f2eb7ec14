// The four dials of a cluster's timing, which the Timing panel and the hundred crashes both have.

import {
  LOSS_PER_MILLE_MAX,
  TIMER_TICKS_MAX,
  TIMING_ROUND_TRIP_MS_MAX,
  type TimingInMs,
} from "#core/cluster/actions/timing_changes.ts";
import type { DialRange } from "#core/teaching/timing/typed_amount.ts";
import type { TimingStrings } from "./en.ts";

export type DialName = "roundTrip" | "heartbeat" | "timeout" | "loss";

export interface Dial {
  readonly name: DialName;
  /** One for each value. */
  readonly labels: readonly string[];
  readonly values: readonly number[];
  readonly unit: "ms" | "%";
  readonly limits: DialRange;
  /** Of a key or a button. */
  readonly step: number;
  changeTo(values: readonly number[]): Partial<TimingInMs>;
}

export function dialsOf(
  timing: TimingInMs,
  { tickMs, hasRandomTimeouts, text }: { tickMs: number; hasRandomTimeouts: boolean; text: TimingStrings },
): Readonly<Record<DialName, Dial>> {
  const limits = { min: tickMs, max: TIMER_TICKS_MAX * tickMs, grain: tickMs };
  const timer = { unit: "ms", limits, step: tickMs } as const;
  return {
    roundTrip: {
      name: "roundTrip",
      labels: [text.roundTrip],
      values: [timing.roundTripMs],
      unit: "ms",
      limits: { min: 0, max: TIMING_ROUND_TRIP_MS_MAX, grain: 1 },
      step: 10,
      changeTo: ([ms]) => ({ roundTripMs: ms! }),
    },
    heartbeat: {
      ...timer,
      name: "heartbeat",
      labels: [text.heartbeat],
      values: [timing.heartbeatMs],
      changeTo: ([ms]) => ({ heartbeatMs: ms! }),
    },
    timeout: {
      ...timer,
      name: "timeout",
      labels: hasRandomTimeouts ? text.timeoutEnds : [text.timeout],
      values: timing.electionMs.slice(0, hasRandomTimeouts ? 2 : 1),
      changeTo: ([min, max = min]) => ({ electionMs: [min!, max!] }),
    },
    loss: {
      name: "loss",
      labels: [text.loss],
      values: [timing.lossPerMille / 10],
      unit: "%",
      limits: { min: 0, max: LOSS_PER_MILLE_MAX / 10, grain: 0.1 },
      step: 5,
      changeTo: ([percent]) => ({ lossPerMille: Math.round(10 * percent!) }),
    },
  };
}
