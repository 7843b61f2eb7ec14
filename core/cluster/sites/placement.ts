// Where a cluster's members run: sites, and the round trips between them. A site is whatever fails as a
// whole, such as a rack, an availability zone or a data centre. placement_text.ts reads and prints
// placements.

import { MEMBER_COUNT_MAX } from "../identity.ts";

export interface Site {
  /** "A" to "E" unless the user has named it. */
  readonly name: string;
  readonly voters: number;
  readonly learners: number;
}

/** Plain data: 1 to 5 sites, none of them empty, with 1 to 9 members in all and at least one voter. */
export interface Placement {
  readonly sites: readonly Site[];
  /** By the indexes of two sites; symmetric. `[i][i]` is the round trip inside site i. */
  readonly roundTripsMs: readonly (readonly number[])[];
}

export interface PlacedMember {
  /** An index into `sites`. */
  readonly site: number;
  readonly isLearner: boolean;
}

export const SITE_COUNT_MAX = 5;
export const SITE_NAME_LENGTH_MAX = 30;
export const ROUND_TRIP_MS_MAX = 2_000;

/** Typical round trips between the availability zones of one region, and between regions. */
export const DISTANCES_MS = { zones: 2, regions: 70 } as const;
export type Distance = keyof typeof DISTANCES_MS;

export const siteLetter = (index: number): string => String.fromCharCode(65 + index);

/** Two data centres in one city, and any others far away. */
export function defaultRoundTripMs(from: number, to: number): number {
  return from === to ? 0.5 : from + to === 1 ? 2 : 30;
}

/** A number stands for a site with that many voters. Sites without a name get their letter. */
export function placementOf(
  sites: readonly (number | Partial<Site>)[],
  roundTripMs: (from: number, to: number) => number = defaultRoundTripMs,
): Placement {
  return {
    sites: sites.map((site, index) => {
      const given: Partial<Site> = typeof site === "number" ? { voters: site } : site;
      const { name = siteLetter(index), voters = 0, learners = 0 } = given;
      return { name, voters, learners };
    }),
    roundTripsMs: sites.map((_, a) => sites.map((_, b) => roundTripMs(Math.min(a, b), Math.max(a, b)))),
  };
}

/** Site by site, and in each site the voters first. The member at index i is infra(i + 1). */
export function placedMembers({ sites }: Pick<Placement, "sites">): PlacedMember[] {
  return sites.flatMap(({ voters, learners }, site) =>
    Array.from({ length: voters + learners }, (_, i) => ({ site, isLearner: i >= voters }))
  );
}

export function voterCountOf({ sites }: Pick<Placement, "sites">): number {
  return sites.reduce((sum, site) => sum + site.voters, 0);
}

export function memberCountOf({ sites }: Pick<Placement, "sites">): number {
  return sites.reduce((sum, site) => sum + site.voters + site.learners, 0);
}

/** The indexes of every two sites: A–B, A–C, B–C. */
export function sitePairs(siteCount: number): [number, number][] {
  const pairs: [number, number][] = [];
  for (let a = 0; a < siteCount; a++) for (let b = a + 1; b < siteCount; b++) pairs.push([a, b]);
  return pairs;
}

/**
 * The index of the site with this name, or else with this letter, in any letter case; -1 if there is none.
 */
export function siteIndexOf({ sites }: Pick<Placement, "sites">, name: string): number {
  const wanted = name.toLowerCase();
  const named = sites.findIndex((site) => site.name.toLowerCase() === wanted);
  return named >= 0 ? named : sites.findIndex((_, index) => siteLetter(index).toLowerCase() === wanted);
}

/**
 * A letter of any script, then letters, digits, "_", "." and "-". So a name is inert in HTML, shells and CSV.
 */
export function isSiteName(name: string): boolean {
  return name.length <= SITE_NAME_LENGTH_MAX && /^\p{L}[\p{L}\p{M}\p{N}_.-]*$/u.test(name);
}

/** For placements from files and links. */
export function isPlacement(value: unknown): value is Placement {
  const { sites, roundTripsMs } = (value ?? {}) as Partial<Placement>;
  if (!Array.isArray(sites) || sites.length > SITE_COUNT_MAX || !sites.every(isSite)) return false;
  const isRow = (row: unknown) => Array.isArray(row) && row.length === sites.length;
  const isTrip = (ms: unknown) => typeof ms === "number" && ms >= 0 && ms <= ROUND_TRIP_MS_MAX;
  return voterCountOf({ sites }) >= 1 && memberCountOf({ sites }) <= MEMBER_COUNT_MAX &&
    new Set(sites.map((site) => site.name.toLowerCase())).size === sites.length &&
    isRow(roundTripsMs) && roundTripsMs!.every(isRow) &&
    roundTripsMs!.every((row, a) => row.every((ms, b) => isTrip(ms) && ms === roundTripsMs![b]![a]));
}

function isSite(value: unknown): value is Site {
  const { name, voters, learners } = (value ?? {}) as Partial<Site>;
  return typeof name === "string" && isSiteName(name) &&
    [voters, learners].every((count) => Number.isInteger(count) && count! >= 0) && voters! + learners! >= 1;
}
