// The panel's one scale of milliseconds.

/** The shortest ruler is twice the longest timeout of either preset or more, so each dial can break the cluster. */
const RULER_TICKS_MIN = 40;
/** The ruler's marks, as shares of its length. */
export const MARKS = [0, 0.25, 0.5, 0.75, 1] as const;

/** The length of a ruler that has room for all these times. */
export function rulerMsFor(timesMs: readonly number[], tickMs: number): number {
  const shortestMs = RULER_TICKS_MIN * tickMs;
  const longestMs = Math.max(shortestMs, ...timesMs);
  return shortestMs * 2 ** Math.ceil(Math.log2(longestMs / shortestMs));
}
