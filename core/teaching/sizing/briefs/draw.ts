// The three fixed briefs, and further ones from a seed. Teachers share seeds, so the draws must never change.

import { Prng } from "#core/base/prng.ts";
import type { Brief } from "./brief.ts";
import { drawLimit, NEEDS } from "./draw_parts.ts";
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

/** Many draws cannot be met, so most of those are drawn again. */
const IMPOSSIBLE_KEPT_PER_MILLE = 330;

/** "Another" draws from these seeds. The lower ones give easier briefs, and stay for those who have shared one. */
export const PUZZLE_SEEDS = { min: 10_000, max: 99_999 };

export function drawBrief(seed: number): Brief {
  const prng = new Prng(seed);
  if (seed >= PUZZLE_SEEDS.min) return drawPuzzle(prng);
  for (;;) {
    const machines = Array.from({ length: prng.pick([2, 3, 3, 3, 4, 4]) }, () => prng.pick([1, 2, 3, 3, 4]));
    const needs = prng.pick([[], ...NEEDS]);
    const odds = {
      nearPerMille: 700,
      limitsMs: [5, 10, 10, 50],
      upgradesPerMille: needs.length > 0 ? 500 : 0,
    };
    const brief = { machines, needs, latency: prng.chance(600) ? drawLimit(prng, machines, odds) : null };
    if (cheapestDesigns(brief).length > 0 || prng.chance(IMPOSSIBLE_KEPT_PER_MILLE)) return brief;
  }
}
