// What the visitor has said about a cluster, and the description's input that follows from it. Round trips are
// kept by the sites' names, so they stay with their sites however the list is edited.

import { type Distance, type Site, SITE_COUNT_MAX } from "#core/cluster/sites/placement.ts";
import { distanceIn, type StatedRoundTrips } from "#core/cluster/sites/placement_text.ts";
import {
  describe,
  type Description,
  type Fields,
  type Stated,
  withGuesses,
  withSites,
} from "#core/teaching/sizing/model/description.ts";
import { ASSUMED, DISTANCES, isAssumed, matchedSites } from "#core/teaching/sizing/model/round_trips.ts";
import { namesFor } from "#core/teaching/sizing/nearest_better.ts";

/** Milliseconds by `pairKey`, by "local" for the inside of every site, or by "all" for other pairs. */
export type NamedRoundTrips = ReadonlyMap<string, number>;

export interface Said {
  readonly sites: readonly Site[];
  readonly choosesCounts: boolean;
  /** How far apart the sites are assumed to be, while no round trip is entered. */
  readonly distance: Distance | null;
  readonly compared: { readonly sites: readonly Site[]; readonly text: string } | null;
  /** Those that were entered, also for sites that are not in the placement now. */
  readonly roundTrips: NamedRoundTrips;
  /** Those that a link assumes. They end with the next typed placement. */
  readonly guesses: NamedRoundTrips;
  readonly fields: Fields;
  readonly showsSizes: boolean;
}

export function statedOf(
  { sites, choosesCounts, distance, compared, roundTrips, guesses, fields }: Said,
): Stated {
  const names = siteNamesOf(sites, compared?.sites);
  const entered = byIndex(roundTrips, names);
  const stated = { sites, roundTrips: entered.size === 0 && distance ? ASSUMED[distance] : entered, fields };
  return withGuesses(choosesCounts ? { ...stated, choosesCounts } : stated, byIndex(guesses, names));
}

/** The inverse of `statedOf`. */
export function saidOf(
  stated: Stated,
  compared: readonly Site[] = [],
): Omit<Said, "compared" | "showsSizes"> {
  const { sites, choosesCounts = false, roundTrips, guesses = new Map(), fields } = stated;
  const names = siteNamesOf(sites, compared);
  return {
    sites,
    choosesCounts,
    distance: DISTANCES.find((name) => ASSUMED[name] === roundTrips) ?? null,
    roundTrips: isAssumed(roundTrips) ? new Map() : byName(roundTrips, names),
    guesses: byName(guesses, names),
    fields,
  };
}

/** The second placement. As in the main field, "regions" or "zones" in its text replaces an assumed distance. */
export function comparedWith(own: Description, { sites, text }: NonNullable<Said["compared"]>): Description {
  const other = withSites(own, sites);
  const { roundTrips, fields } = other.stated;
  const distance = distanceIn(text);
  const areEntered = roundTrips.size > 0 && !isAssumed(roundTrips);
  return distance === null || areEntered ? other : describe({ sites, roundTrips: ASSUMED[distance], fields });
}

/** The names behind the indexes of round trips: the cluster's, those of the compared placement alone, then letters. */
export function siteNamesOf(own: readonly Site[], compared: readonly Site[] = []): string[] {
  return namesFor({ sites: allSitesOf(own, compared) }, SITE_COUNT_MAX);
}

export function allSitesOf(own: readonly Site[], compared: readonly Site[] = []): Site[] {
  const indexes = matchedSites(own, compared);
  return [...own, ...compared.filter((_, at) => indexes[at]! >= own.length)].slice(0, SITE_COUNT_MAX);
}

/** Names have no spaces, and their letter case does not count. */
export function pairKey(a: string, b: string): string {
  return [a, b].map((name) => name.toLowerCase()).sort().join(" ");
}

export const isPair = (key: string) => key !== "all" && key !== "local";

function byName(roundTrips: StatedRoundTrips, names: readonly string[]): NamedRoundTrips {
  return new Map([...roundTrips].map(([key, ms]) => {
    const [a, b] = key.split("-").map((index) => names[Number(index)]!);
    return [isPair(key) ? pairKey(a!, b!) : key, ms];
  }));
}

function byIndex(roundTrips: NamedRoundTrips, names: readonly string[]): StatedRoundTrips {
  return new Map([...roundTrips].flatMap(([key, ms]) => {
    if (!isPair(key)) return [[key, ms] as const];
    const pair = key.split(" ").map((wanted) => names.findIndex((name) => name.toLowerCase() === wanted));
    return pair.includes(-1) ? [] : [[pair.sort().join("-"), ms] as const];
  }));
}
