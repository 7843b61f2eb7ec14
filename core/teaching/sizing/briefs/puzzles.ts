// Draws briefs that take thought: each of their lines matters, and an even spread of members usually fails.

import type { Prng } from "#core/base/prng.ts";
import type { Brief, Design } from "./brief.ts";
import { drawLimit, type LimitOdds, NEEDS } from "./draw_parts.ts";
import { cheapestDesigns, holds } from "./judge.ts";

/** What solves a brief: no design, an even spread, or only an uneven one. */
type Solution = "none" | "even" | "uneven";

const SOLUTIONS: readonly Solution[] = ["none", "even", "even", "uneven", "uneven", "uneven", "uneven"];
const LIMIT_ODDS: LimitOdds = { nearPerMille: 600, limitsMs: [5, 10], upgradesPerMille: 600 };

export function drawPuzzle(prng: Prng): Brief {
  const wanted = prng.pick(SOLUTIONS);
  for (;;) {
    const machines = Array.from({ length: prng.pick([3, 3, 4, 4, 4]) }, () => prng.pick([1, 2, 2, 3, 3, 4]));
    // Without a limit, no spread is better than an even one.
    const latency = wanted === "uneven" || prng.chance(500) ? drawLimit(prng, machines, LIMIT_ODDS) : null;
    const brief = { machines, needs: prng.pick(NEEDS), latency };
    if (solutionOf(brief) === wanted && easierBriefs(brief).every((easier) => misleads(easier, brief))) {
      return brief;
    }
  }
}

function solutionOf(brief: Brief): Solution {
  const designs = cheapestDesigns(brief);
  return designs.length === 0 ? "none" : designs.some((design) => isEven(brief, design)) ? "even" : "uneven";
}

/** No site with a free machine is two members behind another. */
function isEven({ machines }: Brief, design: Design): boolean {
  return design.every((count, site) => count === machines[site] || count >= Math.max(...design) - 1);
}

/** The brief without each of its lines, and without the clause on upgrades. */
function easierBriefs(brief: Brief): Brief[] {
  const { needs, latency } = brief;
  return [
    ...needs.map((need) => ({ ...brief, needs: needs.filter((other) => other !== need) })),
    ...latency ? [{ ...brief, latency: null }] : [],
    ...latency?.coversUpgrades ? [{ ...brief, latency: { ...latency, coversUpgrades: false } }] : [],
  ];
}

/** Whether a reader who solves the easier brief can fail the full one. A member beside the clients is a given. */
function misleads(easier: Brief, brief: Brief): boolean {
  const home = brief.latency?.home;
  return cheapestDesigns(easier).some((design) =>
    (home === undefined || design[home]! > 0) && !holds(brief, design)
  );
}
