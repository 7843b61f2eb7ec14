// Fills in the round-trip times that the user has not given, consistently with the given ones.

import {
  defaultRoundTripMs,
  type Distance,
  DISTANCES_MS,
  type Placement,
  placementOf,
  type Site,
  SITE_COUNT_MAX,
  siteLetter,
  sitePairs,
} from "#core/cluster/sites/placement.ts";
import { distanceIn, statedRoundTripMs, type StatedRoundTrips } from "#core/cluster/sites/placement_text.ts";

/** Site by site, so that adding a site changes no earlier assumption: A–B, A–C, B–C, A–D, … */
export const ALL_PAIRS = sitePairs(SITE_COUNT_MAX).toSorted((one, other) => one[1] - other[1]);

export const DISTANCES = Object.keys(DISTANCES_MS) as readonly Distance[];

/** Distances that the user has implied, but not given. They are compared by identity, to mark them as assumed. */
export const ASSUMED: Readonly<Record<Distance, StatedRoundTrips>> = {
  zones: new Map([["all", DISTANCES_MS.zones]]),
  regions: new Map([["all", DISTANCES_MS.regions]]),
};

export const isAssumed = (roundTrips: StatedRoundTrips): boolean =>
  Object.values(ASSUMED).includes(roundTrips);

/** "5 nodes 3 zones" also says how far apart the sites are, unless round trips are given. */
export function roundTripsMeant(placementText: string, stated: StatedRoundTrips): StatedRoundTrips {
  if (stated.size > 0) return stated;
  const distance = distanceIn(placementText);
  return distance === null ? stated : ASSUMED[distance];
}

/**
 * For each of `others`, its index among `own`. The name decides. A site that has only its letter stands for the
 * one in its position. Any other site is new, and gets an index after the last.
 */
export function matchedSites(own: readonly Site[], others: readonly Site[]): number[] {
  const byName = others.map(({ name }) =>
    own.findIndex((site) => site.name.toLowerCase() === name.toLowerCase())
  );
  let nextIndex = own.length;
  return others.map(({ name }, at) => {
    if (byName[at]! >= 0) return byName[at]!;
    const isFree = at < own.length && !byName.includes(at);
    return isFree && [name, own[at]!.name].includes(siteLetter(at)) ? at : nextIndex++;
  });
}

/** The same round trips for another list of sites, whose site i was site `indexes[i]`. */
export function reindexed(roundTrips: StatedRoundTrips, indexes: readonly number[]): StatedRoundTrips {
  if (isAssumed(roundTrips) || indexes.every((index, at) => index === at)) return roundTrips;
  return new Map([...roundTrips].flatMap(([key, ms]) => {
    if (key === "all" || key === "local") return [[key, ms] as const];
    const pair = key.split("-").map((index) => indexes.indexOf(Number(index)));
    return pair.includes(-1) ? [] : [[pair.sort().join("-"), ms] as const];
  }));
}

/** Each missing round trip gets the value nearest to its default that keeps the triangle inequality. */
export function placementWith(
  sites: readonly (number | Partial<Site>)[],
  stated: StatedRoundTrips,
): Placement {
  const known = ALL_PAIRS.flatMap(([a, b]) => {
    const ms = statedRoundTripMs(stated, [a, b]);
    return ms === undefined ? [] : [{ a, b, ms }];
  });
  const find = (a: number, b: number) => known.find((link) => link.a === a && link.b === b)?.ms;
  const localMs = (site: number) => statedRoundTripMs(stated, [site, site]) ?? defaultRoundTripMs(site, site);
  for (const [a, b] of ALL_PAIRS.filter(([a, b]) => b < sites.length && find(a, b) === undefined)) {
    const [fromA, fromB] = [distancesFrom(a, known), distancesFrom(b, known)];
    const lowerBounds = known.map((link) =>
      link.ms - Math.min(fromA[link.a]! + fromB[link.b]!, fromA[link.b]! + fromB[link.a]!)
    );
    const ms = Math.min(
      fromA[b]!,
      Math.max(defaultRoundTripMs(a, b), localMs(a), localMs(b), ...lowerBounds),
    );
    known.push({ a, b, ms: Math.round(ms * 1e3) / 1e3 });
  }
  return placementOf(sites, (a, b) => a === b ? localMs(a) : find(a, b)!);
}

/** Two sites that are much closer by way of a third than directly. Real routes make small detours. */
export function implausiblePair(
  { sites, roundTripsMs: ms }: Placement,
): readonly [a: number, b: number, via: number] | null {
  for (const [a, b] of sitePairs(sites.length)) {
    const via = sites.findIndex((_, c) => ms[a]![b]! > 1.5 * (ms[a]![c]! + ms[c]![b]!) + 1);
    if (via >= 0) return [a, b, via];
  }
  return null;
}

/** Shortest paths (Bellman–Ford). */
function distancesFrom(start: number, links: readonly { a: number; b: number; ms: number }[]): number[] {
  const distances = Array.from({ length: SITE_COUNT_MAX }, (_, site) => site === start ? 0 : Infinity);
  for (let round = 1; round < SITE_COUNT_MAX; round++) {
    for (const { a, b, ms } of links) {
      distances[a] = Math.min(distances[a]!, distances[b]! + ms);
      distances[b] = Math.min(distances[b]!, distances[a]! + ms);
    }
  }
  return distances;
}
