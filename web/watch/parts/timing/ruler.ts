// The panel's one scale of milliseconds, and the places of the failovers on it.

import type { Failover } from "#core/teaching/timing/failover_trials.ts";

/** The shortest ruler is twice the longest timeout of either preset or more, so each dial can break the cluster. */
const RULER_TICKS_MIN = 40;
/** The ruler's marks, as shares of its length. */
export const MARKS = [0, 0.25, 0.5, 0.75, 1] as const;

/** In CSS pixels: the width of a column of dots, the plot's height, and the room for dots beyond the ruler. */
export const DOT_PITCH = 5;
export const PLOT_HEIGHT = 56;
export const BEYOND_WIDTH = 36;
const BEYOND_COLUMN_COUNT = 5;

/** The length of a ruler that has room for all these times. */
export function rulerMsFor(timesMs: readonly number[], tickMs: number): number {
  const shortestMs = RULER_TICKS_MIN * tickMs;
  const longestMs = Math.max(shortestMs, ...timesMs.filter(Number.isFinite));
  return shortestMs * 2 ** Math.ceil(Math.log2(longestMs / shortestMs));
}

export interface Dot {
  readonly x: number;
  readonly y: number;
  readonly kind: "oneTerm" | "moreTerms" | "noLeader";
}

/** One dot for each failover, stacked in columns. Tall columns are squeezed, and all of them alike. */
export function dotsOf(
  failovers: readonly Failover[],
  { rulerMs, width }: { readonly rulerMs: number; readonly width: number },
): readonly Dot[] {
  const sorted = failovers.toSorted((a, b) => (a?.termCount ?? 1e9) - (b?.termCount ?? 1e9));
  const heights = new Map<number, number>();
  let beyondCount = 0;
  const stacked = sorted.map((failover) => {
    const x = failover === null || failover.ms > rulerMs
      ? width + BEYOND_WIDTH - DOT_PITCH * (BEYOND_COLUMN_COUNT - beyondCount++ % BEYOND_COLUMN_COUNT)
      : DOT_PITCH * Math.round(width * failover.ms / rulerMs / DOT_PITCH);
    const level = heights.get(x) ?? 0;
    heights.set(x, level + 1);
    return { x, level, kind: kindOf(failover) };
  });
  const rise = Math.min(DOT_PITCH, (PLOT_HEIGHT - DOT_PITCH) / Math.max(...heights.values()));
  return stacked.map(({ x, level, kind }) => ({ x, y: PLOT_HEIGHT - DOT_PITCH / 2 - level * rise, kind }));
}

function kindOf(failover: Failover): Dot["kind"] {
  if (failover === null) return "noLeader";
  return failover.termCount > 1 ? "moreTerms" : "oneTerm";
}
