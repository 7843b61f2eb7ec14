// The three fixed briefs, and further ones from a seed. Teachers share seeds, so the draws must never change.

import { Prng } from "#core/base/prng.ts";
import type { Brief, LatencyLimit, Need } from "./brief.ts";
import { cheapestDesigns } from "./judge.ts";
import { drawPuzzle } from "./puzzles.ts";

export const FIXED_BRIEFS: readonly Brief[] = [
  { machines: [4, 4, 4], needs: ["site", "two-members"], latency: null },
  { machines: [5, 4], needs: ["site"], latency: null },
  {
    machines: [4, 4, 4],
    needs: ["site"],
    latency: { home: 0, near: [2], farMs: 30, writeMsMax: 10, coversUpgrades: true },
  },
];

const NEEDS: readonly (readonly Need[])[] = [
  [],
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
/** Many draws cannot be met, so most of those are drawn again. */
const IMPOSSIBLE_KEPT_PER_MILLE = 330;

/** "Another" draws from these seeds. The lower ones give easier briefs, and stay for those who have shared one. */
export const PUZZLE_SEEDS = { min: 10_000, max: 99_999 };

export function drawBrief(seed: number): Brief {
  const prng = new Prng(seed);
  if (seed >= PUZZLE_SEEDS.min) return drawPuzzle(prng);
  for (;;) {
    const machines = Array.from({ length: prng.pick([2, 3, 3, 3, 4, 4]) }, () => prng.pick([1, 2, 3, 3, 4]));
    const needs = prng.pick(NEEDS);
    const brief = {
      machines,
      needs,
      latency: prng.chance(600) ? drawLimit(prng, { machines, needs }) : null,
    };
    if (cheapestDesigns(brief).length > 0 || prng.chance(IMPOSSIBLE_KEPT_PER_MILLE)) return brief;
  }
}

function drawLimit(prng: Prng, { machines, needs }: Omit<Brief, "latency">): LatencyLimit {
  const home = prng.below(machines.length);
  const others = [...machines.keys()].filter((site) => site !== home);
  const far = prng.pick(others);
  return {
    home,
    near: others.filter((site) => site !== far && prng.chance(700)),
    farMs: prng.pick([20, 30, 70]),
    writeMsMax: prng.pick([5, 10, 10, 50]),
    coversUpgrades: needs.length > 0 && prng.chance(500),
  };
}
