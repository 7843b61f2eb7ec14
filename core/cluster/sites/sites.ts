// Where the members of a cluster run. A site is whatever fails as a whole, such as a data centre or a zone.
// Raft knows nothing of sites: they only decide how long a message takes, and which members an operator
// crashes or cuts off together.

import type { Reason } from "../../base/reason.ts";
import { defaultMemberName, placeOfName } from "../identity.ts";
import {
  isSiteName,
  placedMembers,
  type Placement,
  ROUND_TRIP_MS_MAX,
  SITE_COUNT_MAX,
  sitePairs,
} from "./placement.ts";
import { REASONS } from "../reasons.ts";

export interface SiteMembers {
  readonly name: string;
  /** Names of its members. A name may belong to a member that was removed, or that has not been added yet. */
  readonly members: readonly string[];
}

export interface SiteRoundTrip {
  readonly a: string;
  readonly b: string;
  readonly ms: number;
}

export interface SiteLayout {
  /** A member that no site names is in the first. */
  readonly sites: readonly SiteMembers[];
  /** A pair of sites that is left out is `FAR_ROUND_TRIP_MS` apart. */
  readonly roundTrips: readonly SiteRoundTrip[];
}

/** The part of a cluster's plan that places its members. */
export interface PlannedSites {
  /** Where the members begin; default: in one site. */
  readonly layout?: SiteLayout;
  /** Names of the members that begin as learners; default: none. */
  readonly nonVoters?: readonly string[];
}

/**
 * The actions that change a layout. Failing a site and cutting its links are made of other actions
 * (`site_commands.ts`).
 */
export type LayoutAction =
  /** Puts a member into a site, which may be a new one. It keeps its id, its disk and its connections. */
  | { readonly kind: "move"; readonly name: string; readonly site: string }
  | ({ readonly kind: "roundTrip" } & SiteRoundTrip);

export const FAR_ROUND_TRIP_MS = 30;

/** The default layout: all members in one site. */
export const ONE_SITE: SiteLayout = { sites: [{ name: "A", members: [] }], roundTrips: [] };

/** The part of a plan that gives a cluster this placement. One site of voters is a plan without sites. */
export function placedPlan(placement: Placement): PlannedSites & { readonly size: number } {
  const members = placedMembers(placement).map((member, place) => ({
    ...member,
    name: defaultMemberName(place),
  }));
  const names = placement.sites.map(({ name }) => name);
  const nonVoters = members.filter(({ isLearner }) => isLearner).map(({ name }) => name);
  const layout: SiteLayout = {
    sites: names.map((name, at) => ({
      name,
      members: members.filter(({ site }) => site === at).map((member) => member.name),
    })),
    roundTrips: sitePairs(names.length)
      .map(([a, b]) => ({ a: names[a]!, b: names[b]!, ms: placement.roundTripsMs[a]![b]! })),
  };
  return {
    size: members.length,
    ...(names.length > 1 && { layout }),
    ...(nonVoters.length > 0 && { nonVoters }),
  };
}

export function siteOf({ sites }: SiteLayout, member: string): string {
  return (sites.find(({ members }) => members.includes(member)) ?? sites[0]!).name;
}

/** These members by site, in the layout's order. Sites without any of them are left out. */
export function bySite<M extends { readonly name: string }>(
  layout: SiteLayout,
  members: readonly M[],
): readonly { readonly name: string; readonly members: readonly M[] }[] {
  return layout.sites
    .map(({ name }) => ({ name, members: members.filter((member) => siteOf(layout, member.name) === name) }))
    .filter((site) => site.members.length > 0);
}

export function roundTripMs({ roundTrips }: SiteLayout, a: string, b: string): number {
  if (a === b) return 0;
  return roundTrips.find((trip) => joins(trip, a, b))?.ms ?? FAR_ROUND_TRIP_MS;
}

/** Null for a single site. */
export function longestRoundTripMs(layout: SiteLayout = ONE_SITE): number | null {
  const { sites } = layout;
  const tripsMs = sitePairs(sites.length).map(([a, b]) =>
    roundTripMs(layout, sites[a]!.name, sites[b]!.name)
  );
  return tripsMs.length === 0 ? null : Math.max(...tripsMs);
}

/**
 * How long a message between two members takes, in whole milliseconds: half the round trip, and nothing
 * inside a site.
 * @returns null for a single site; the plan's link delays apply then.
 */
export function siteDelayMs(layout: SiteLayout | undefined, from: string, to: string): number | null {
  if (layout === undefined || layout.sites.length < 2) return null;
  const halfMs = Math.round(roundTripMs(layout, siteOf(layout, from), siteOf(layout, to))) / 2;
  // The two directions of an odd round trip add up to it.
  return from < to ? Math.ceil(halfMs) : Math.floor(halfMs);
}

/**
 * The layout after an action, or why the action is not possible. A site that loses its last member
 * disappears.
 */
export function layoutAfter(
  layout: SiteLayout = ONE_SITE,
  action: LayoutAction,
  members: readonly string[],
): SiteLayout | Reason {
  if (action.kind === "roundTrip") {
    const { a, b, ms } = action;
    const unknown = [a, b].find((name) => !layout.sites.some((site) => site.name === name));
    if (unknown !== undefined) return noSite(layout, unknown);
    if (a === b) return REASONS.sameSite();
    if (!isRoundTripMs(ms)) return REASONS.badRoundTrip(ROUND_TRIP_MS_MAX);
    return {
      ...layout,
      roundTrips: [...layout.roundTrips.filter((trip) => !joins(trip, a, b)), { a, b, ms }],
    };
  }
  const { name, site } = action;
  if (!isMemberName(name)) return REASONS.noMember(String(name), members.join(", "));
  if (!isName(site)) return REASONS.badSiteName();
  const everyone = [...new Set([...members, ...layout.sites.flatMap((each) => each.members), name])].sort();
  const siteAfter = (member: string) => member === name ? site : siteOf(layout, member);
  const sites = [...new Set([...layout.sites.map((each) => each.name), site])]
    .map((each) => ({ name: each, members: everyone.filter((member) => siteAfter(member) === each) }))
    .filter((each) => each.members.length > 0);
  if (sites.length > SITE_COUNT_MAX) return REASONS.tooManySites(SITE_COUNT_MAX);
  const isLeft = (each: string) => sites.some((left) => left.name === each);
  return { sites, roundTrips: layout.roundTrips.filter(({ a, b }) => isLeft(a) && isLeft(b)) };
}

export function noSite({ sites }: SiteLayout, name: string): Reason {
  return REASONS.noSite(String(name), sites.map((site) => site.name).join(", "));
}

/** These fields of a plan, where it has them. */
export function sitesOfPlan({ layout, nonVoters }: PlannedSites): PlannedSites {
  return { ...(layout !== undefined && { layout }), ...(nonVoters !== undefined && { nonVoters }) };
}

export function hasValidSites({ layout, nonVoters = [] }: PlannedSites, size: number): boolean {
  return (layout === undefined || isSiteLayout(layout)) &&
    Array.isArray(nonVoters) && nonVoters.length < size && nonVoters.every(isMemberName);
}

/** Checks a value from a file, a link or the browser's storage. */
export function isSiteLayout(value: unknown): value is SiteLayout {
  const { sites, roundTrips } = (value ?? {}) as Partial<SiteLayout>;
  const isSite = (site: SiteMembers | null) =>
    isName(site?.name) && Array.isArray(site.members) && site.members.every(isMemberName);
  if (!Array.isArray(sites) || sites.length < 1 || sites.length > SITE_COUNT_MAX) return false;
  if (!sites.every(isSite) || !Array.isArray(roundTrips) || roundTrips.length > sites.length ** 2) {
    return false;
  }
  const names = sites.map((site: SiteMembers) => site.name);
  return areDistinct(names) && areDistinct(sites.flatMap((site: SiteMembers) => site.members)) &&
    roundTrips.every((trip: SiteRoundTrip | null) =>
      names.includes(trip?.a ?? "") && names.includes(trip!.b) && isRoundTripMs(trip!.ms)
    );
}

function isMemberName(value: unknown): value is string {
  return typeof value === "string" && placeOfName(value) !== null;
}

function isName(value: unknown): value is string {
  return typeof value === "string" && isSiteName(value);
}

function isRoundTripMs(value: unknown): boolean {
  return typeof value === "number" && value >= 0 && value <= ROUND_TRIP_MS_MAX;
}

function areDistinct(names: readonly string[]): boolean {
  return new Set(names).size === names.length;
}

function joins(trip: SiteRoundTrip, a: string, b: string): boolean {
  return (trip.a === a && trip.b === b) || (trip.a === b && trip.b === a);
}
