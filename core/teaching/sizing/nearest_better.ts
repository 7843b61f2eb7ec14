// The closest placement that survives more.

import { MEMBER_COUNT_MAX } from "../../cluster/identity.ts";
import {
  defaultRoundTripMs,
  type Placement,
  placementOf,
  siteLetter,
} from "../../cluster/sites/placement.ts";
import { type Goal, GOALS, survives } from "./losses.ts";

export interface BetterPlacement {
  /** Voters only. Sites keep their names and round trips. */
  readonly placement: Placement;
  /** The first kind of loss that this placement survives and the original does not. */
  readonly survives: Goal;
  /** Voters gained or lost, by site. */
  readonly changes: readonly number[];
}

/**
 * Finds a placement that survives everything that this one does, plus the first loss that this one does not.
 * It uses up to three sites, or the existing number if that is larger. It minimises the voters added, moved
 * or removed, and then the size. Returns null if every loss is already survived.
 */
export function nearestBetter(
  placement: Placement,
  roundTripMs: (from: number, to: number) => number = defaultRoundTripMs,
): BetterPlacement | null {
  const now = placement.sites.map(({ voters }) => voters);
  const survived = goalsMet(now);
  const goal = GOALS.find((goal) => !survived.includes(goal));
  if (!goal) return null;

  const siteCount = Math.max(3, now.length);
  const candidates = compositions(MEMBER_COUNT_MAX, siteCount).flatMap((counts) => {
    const met = goalsMet(counts);
    if (![goal, ...survived].every((wanted) => met.includes(wanted))) return [];
    const changes = Array.from({ length: siteCount }, (_, site) => (counts[site] ?? 0) - (now[site] ?? 0));
    const steps = Math.max(sum(changes.filter((n) => n > 0)), -sum(changes.filter((n) => n < 0)));
    return [{ counts, changes, steps, metCount: met.length }];
  });
  const { counts, changes } = candidates.sort((a, b) =>
    a.steps - b.steps || sum(a.counts) - sum(b.counts) || b.metCount - a.metCount ||
    a.counts.length - b.counts.length
  )[0]!;
  const names = namesFor(placement, counts.length);
  const sites = counts.map((voters, site) => ({ name: names[site]!, voters }));
  return {
    placement: placementOf(sites, (a, b) => placement.roundTripsMs[a]?.[b] ?? roundTripMs(a, b)),
    survives: goal.kind,
    changes,
  };
}

/** The names that the sites have, then unused letters. */
export function namesFor({ sites }: Pick<Placement, "sites">, siteCount: number): string[] {
  const names = sites.slice(0, siteCount).map(({ name }) => name);
  for (let letter = names.length; names.length < siteCount; letter++) {
    if (!names.some((name) => name.toUpperCase() === siteLetter(letter))) names.push(siteLetter(letter));
  }
  return names;
}

/**
 * Every list of 1 to `lengthMax` positive counts with a sum of at most `sumMax`, the larger first counts
 * first.
 */
export function compositions(sumMax: number, lengthMax: number): number[][] {
  const all: number[][] = [];
  for (let first = sumMax; first >= 1 && lengthMax >= 1; first--) {
    all.push(...compositions(sumMax - first, lengthMax - 1).map((rest) => [first, ...rest]), [first]);
  }
  return all;
}

function goalsMet(counts: readonly number[]): (typeof GOALS)[number][] {
  return GOALS.filter(({ kind }) => survives(counts, kind));
}

function sum(counts: readonly number[]): number {
  return counts.reduce((total, count) => total + count, 0);
}
