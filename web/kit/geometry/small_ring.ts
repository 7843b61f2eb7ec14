// The geometry of every small ring: the first member at the top, the others clockwise.

import { type Point, pointAt, round, TWELVE_O_CLOCK } from "./angles.ts";

export interface Ring extends Point {
  readonly radius: number;
}

/** Directions in which no message arrives, by the members' indexes. */
export type RingCuts = readonly (readonly [from: number, to: number])[];

/** @param at the member's index; with a fraction, a place between two members. */
export function ringPlace(ring: Ring, at: number, count: number): Point {
  const { x, y } = pointAt(ring, count > 1 ? ring.radius : 0, TWELVE_O_CLOCK + (360 * at) / count);
  return { x: round(x), y: round(y) };
}

/** The links that carry messages. `isHalf`: in one direction only. */
export function ringLinks(
  places: readonly Point[],
  cuts: RingCuts,
): readonly { path: string; isHalf: boolean }[] {
  return places.flatMap((from, a) =>
    places.flatMap((to, b) => {
      const cutCount = cuts.filter((cut) => cut.includes(a) && cut.includes(b)).length;
      return a < b && cutCount < 2
        ? { path: `M${from.x} ${from.y}L${to.x} ${to.y}`, isHalf: cutCount === 1 }
        : [];
    })
  );
}
