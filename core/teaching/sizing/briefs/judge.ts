// Judges an attempt at a brief, and finds the cheapest designs that hold.

import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { votersLeft } from "../losses.ts";
import { writeLatencyMs } from "../model/client_view.ts";
import type { Description } from "../model/description.ts";
import { type Brief, describeDesign, type Design, leastDesign, type Need, sizeOf } from "./brief.ts";
import { requirementsOf, type Trial, trialOf } from "./trials.ts";

export type Attempt = Design | "impossible";

export type Judgement =
  /** `trials` are in the order of the brief, and end with the first that the design fails. */
  | {
    readonly kind: "stops" | "slow" | "wasteful" | "cheapest";
    readonly description: Description;
    readonly trials: readonly Trial[];
  }
  | { readonly kind: "impossible"; readonly obstacle: "sites" | "machines" | "latency" }
  /** The reader said that it cannot be done, but it can. */
  | { readonly kind: "possible" };

const LOST: Readonly<Record<Need, Parameters<typeof votersLeft>[1]>> = {
  "member": { site: false, members: 1 },
  "site": { site: true, members: 0 },
  "two-members": { site: false, members: 2 },
  "site+member": { site: true, members: 1 },
};

/** @param attempt a design must pass `isAllowed`. */
export function judge(brief: Brief, attempt: Attempt): Judgement {
  if (attempt === "impossible") {
    return cheapestDesigns(brief).length === 0
      ? { kind: "impossible", obstacle: obstacleOf(brief) }
      : { kind: "possible" };
  }
  const description = describeDesign(brief, attempt);
  const trials: Trial[] = [];
  for (const requirement of requirementsOf(brief)) {
    const trial = trialOf(requirement, { brief, description });
    trials.push(trial);
    if (trial.result !== "holds") return { kind: trial.result, description, trials };
  }
  const kind = sizeOf(attempt) > sizeOf(cheapestDesigns(brief)[0]!) ? "wasteful" : "cheapest";
  return { kind, description, trials };
}

export const isSolved = ({ kind }: Judgement): boolean => kind === "cheapest" || kind === "impossible";

export function isAllowed(brief: Brief, design: Design): boolean {
  const least = leastDesign(brief);
  return design.length === least.length && sizeOf(design) >= 1 && sizeOf(design) <= MEMBER_COUNT_MAX &&
    design.every((count, site) =>
      Number.isInteger(count) && count >= least[site]! && count <= brief.machines[site]!
    );
}

export function survives(design: Design, need: Need): boolean {
  return 2 * votersLeft(design, LOST[need]) > sizeOf(design);
}

export function holds(brief: Brief, design: Design): boolean {
  return isAllowed(brief, design) && brief.needs.every((need) => survives(design, need)) &&
    (brief.latency === null ||
      trialOf("latency", { brief, description: describeDesign(brief, design) }).result === "holds");
}

const solutions = new WeakMap<Brief, readonly Design[]>();

/** The designs that hold with the fewest members; empty if none holds. */
export function cheapestDesigns(brief: Brief): readonly Design[] {
  if (!solutions.has(brief)) {
    const all = designsWithin(brief.machines);
    let found: readonly Design[] = [];
    for (let size = 1; size <= MEMBER_COUNT_MAX && found.length === 0; size++) {
      found = all.filter((design) => sizeOf(design) === size && holds(brief, design));
    }
    solutions.set(brief, found);
  }
  return solutions.get(brief)!;
}

/** etcd has no leader priorities. This is the site whose leader would be slowest for the brief's clients. */
export function worstLeader(description: Description): { readonly site: string; readonly writeMs: number } {
  const leaders = description.placement.sites.map(({ name }, leader) => ({
    site: name,
    writeMs: writeLatencyMs(description, { leader, site: description.leader })!,
  }));
  return leaders.reduce((worst, one) => one.writeMs > worst.writeMs ? one : worst);
}

function designsWithin([first, ...rest]: readonly number[]): Design[] {
  if (first === undefined) return [[]];
  return designsWithin(rest).flatMap((others) =>
    Array.from({ length: first + 1 }, (_, count) => [count, ...others])
  );
}

/** Why no design meets the brief. */
export function obstacleOf(brief: Brief): "sites" | "machines" | "latency" {
  if (brief.machines.length < 3 && brief.needs.some((need) => LOST[need].site)) return "sites";
  return cheapestDesigns({ ...brief, latency: null }).length === 0 ? "machines" : "latency";
}
