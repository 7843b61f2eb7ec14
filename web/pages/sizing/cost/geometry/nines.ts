// The share of time with a quorum on a scale of nines: 99 % is two nines, 99.9 % is three. The bar is the
// formula. The dot is the measurement over simulated years, with its confidence interval. Where no outage
// occurred, an arrow replaces the dot: it begins at the availability that the simulated years can prove, and
// points to the values that they cannot test.

import { scaleLinear } from "d3";
import type { YearsFigures } from "#core/teaching/sizing/mod.ts";
import { round } from "#web/geometry/angles.ts";

export const NINES_WIDTH = 176;
export const NINES_MAX = 8;
/** A bar ends here when it has more nines than the scale. */
const BEYOND = 8.4;

const scale = scaleLinear().domain([0, BEYOND]).range([4, NINES_WIDTH - 4]).clamp(true);

/** Ticks under the header: whole nines. */
export const NINE_TICKS: readonly number[] = [0, 2, 4, 6, 8];

export function ninesX(nines: number): number {
  return round(scale(nines));
}

/** The number of nines for a share of downtime; infinite without downtime. */
export function ninesOf(unavailability: number): number {
  return unavailability <= 0 ? Infinity : -Math.log10(unavailability);
}

export type SimulatedMark =
  | { readonly kind: "dot"; readonly x: number; readonly from: number; readonly to: number }
  | { readonly kind: "arrow"; readonly x: number };

export function simulatedMark({ outageCount, unavailability, interval }: YearsFigures): SimulatedMark {
  if (outageCount === 0) {
    // Leaves room for the length of the arrow.
    return { kind: "arrow", x: Math.min(ninesX(ninesOf(interval.high)), NINES_WIDTH - 20) };
  }
  return {
    kind: "dot",
    x: ninesX(ninesOf(unavailability)),
    from: ninesX(ninesOf(interval.high)),
    to: ninesX(ninesOf(interval.low)),
  };
}
