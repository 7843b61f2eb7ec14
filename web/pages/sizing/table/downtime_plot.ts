// The table's plot of downtime: one point in each row, on a logarithmic scale, joined by a line. Each row draws
// its own segment of the line, so the plot follows the rows' heights and needs no script.

import { line, scaleLog } from "d3";

const MINUTES = { second: 1 / 60, minute: 1, hour: 60, day: 24 * 60, year: 365 * 24 * 60 };
/** The scale always spans these, so that the ticks stay in place for typical values. */
const USUAL_RANGE = [0.5 * MINUTES.minute, 14 * MINUTES.day] as const;
const TICKS = ["minute", "hour", "day"] as const;
/** In percent of the column, with a margin for a point at either end. */
const RANGE = [5, 95] as const;

export interface DowntimePlot {
  readonly ticks: readonly { readonly unit: (typeof TICKS)[number]; readonly x: number }[];
  /** `x` is in percent of the column, and `path` is for a box of 100 by 100. */
  readonly rows: readonly { readonly x: number; readonly path: string }[];
}

/** @param minutes each row's annual downtime. Less than a second is drawn as a second, as it is printed. */
export function downtimePlot(minutes: readonly number[]): DowntimePlot {
  const drawn = minutes.map((value) => Math.max(value, MINUTES.second));
  const scale = scaleLog([Math.min(USUAL_RANGE[0], ...drawn), Math.max(USUAL_RANGE[1], ...drawn)], RANGE);
  const xs = drawn.map((value) => tenths(scale(value)));
  const join = line().digits(1);
  return {
    ticks: TICKS.map((unit) => ({ unit, x: tenths(scale(MINUTES[unit])) })),
    rows: xs.map((x, row) => {
      const halfwayTo = (other: number | undefined, y: number): [number, number][] =>
        other === undefined ? [] : [[(x + other) / 2, y]];
      return { x, path: join([...halfwayTo(xs[row - 1], 0), [x, 50], ...halfwayTo(xs[row + 1], 100)])! };
    }),
  };
}

const tenths = (value: number) => Math.round(10 * value) / 10;
