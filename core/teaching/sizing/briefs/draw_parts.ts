// The parts from which briefs are drawn. Shared seeds depend on the order of these lists and of the draws.

import type { Prng } from "#core/base/prng.ts";
import type { LatencyLimit, Need } from "./brief.ts";

/** A set that is listed more often is drawn more often. */
export const NEEDS: readonly (readonly Need[])[] = [
  ["member"],
  ["two-members"],
  ["site"],
  ["site"],
  ["site"],
  ["site", "two-members"],
  ["site", "two-members"],
  ["site+member"],
  ["site+member"],
];

export interface LimitOdds {
  /** The chance that a site is near the clients. One site is always far. */
  readonly nearPerMille: number;
  readonly limitsMs: readonly number[];
  /** The chance that the limit also covers upgrades. */
  readonly upgradesPerMille: number;
}

export function drawLimit(prng: Prng, machines: readonly number[], odds: LimitOdds): LatencyLimit {
  const home = prng.below(machines.length);
  const others = [...machines.keys()].filter((site) => site !== home);
  const far = prng.pick(others);
  return {
    home,
    near: others.filter((site) => site !== far && prng.chance(odds.nearPerMille)),
    farMs: prng.pick([20, 30, 70]),
    writeMsMax: prng.pick(odds.limitsMs),
    coversUpgrades: prng.chance(odds.upgradesPerMille),
  };
}
