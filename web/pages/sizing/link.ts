// A description as the query of `#/lab`, and back. Fields have the names of the command's flags.

import {
  defaultRoundTripMs,
  DISTANCES_MS,
  type Site,
  SITE_COUNT_MAX,
  siteLetter,
} from "#core/cluster/sites/placement.ts";
import {
  distanceIn,
  printPlacement,
  statedRoundTripMs,
  type StatedRoundTrips,
} from "#core/cluster/sites/placement_text.ts";
import type { Goal } from "#core/teaching/sizing/losses.ts";
import {
  FIELD_NAMES,
  type Stated,
  statedValue,
  withGuesses,
} from "#core/teaching/sizing/model/description.ts";
import {
  ALL_PAIRS,
  ASSUMED,
  DISTANCES,
  isAssumed,
  placementWith,
  roundTripsMeant,
} from "#core/teaching/sizing/model/round_trips.ts";
import { ASSUMED_RELEASE } from "#core/teaching/sizing/model/workload.ts";
import { everySite, type Link, linkIn } from "./address_form.ts";
import { allSitesOf, type Said } from "./said.ts";

/** What a missing round trip means beside `links=own`. */
const OWN_LINKS_ROUND_TRIP_MS = 1.5;
const OTHER_PARAMETERS = ["vs", "rtt", "local", "assumed", "lang", "table"];
const IGNORED_MAX = { count: 8, length: 40 };
const lettersOf = (pair: readonly number[]) => pair.map(siteLetter).join("-");

/**
 * A link names the release and, once any round trip is stated, every pair, so that it keeps its meaning when a
 * default changes. `assumed` lists those of its values that the visitor did not enter.
 */
export function queryOf(stated: Stated, compared: Said["compared"]): URLSearchParams {
  // A space appears as "+" in the address.
  const spaced = (sites: readonly Site[]) => printPlacement({ sites }).replaceAll("+", " ");
  const query = new URLSearchParams({
    ...(stated.choosesCounts
      ? { choose: stated.sites.map(({ name }) => name).join() }
      : { sites: spaced(stated.sites) }),
    // Only the words say that the second placement is in zones or regions.
    ...(compared && { vs: distanceIn(compared.text) ? compared.text : spaced(compared.sites) }),
  });
  const assumed = isAssumed(stated.roundTrips) ? ["rtt"] : [];
  const distance = DISTANCES.find((name) => stated.roundTrips.get("all") === DISTANCES_MS[name]);
  if (distance && stated.roundTrips.size === 1) query.set("rtt", distance);
  else if (stated.roundTrips.size > 0 || stated.guesses) {
    const known = new Map([...stated.guesses ?? [], ...stated.roundTrips]);
    const { sites, roundTripsMs } = placementWith(everySite(stated.sites, compared?.sites), known);
    const isStated = (pair: readonly [number, number]) =>
      statedRoundTripMs(stated.roundTrips, pair) !== undefined;
    const pairs = ALL_PAIRS.filter((pair) =>
      pair[1] < allSitesOf(stated.sites, compared?.sites).length || stated.roundTrips.has(pair.join("-"))
    );
    const entries = pairs.map(([a, b]) => `${sites[a]!.name}-${sites[b]!.name}=${roundTripsMs[a]![b]}`);
    query.set("rtt", [...entries, ...(isStated([0, 0]) ? [`local=${roundTripsMs[0]![0]}`] : [])].join(","));
    assumed.push(...pairs.filter((pair) => !isStated(pair)).map(lettersOf));
  }
  for (const name of FIELD_NAMES) {
    if (statedValue(stated, name) !== null) query.set(name, stated.fields[name]!);
  }
  if (!query.has("release")) {
    query.set("release", ASSUMED_RELEASE);
    assumed.push("release");
  }
  if (assumed.length > 0) query.set("assumed", assumed.join(" "));
  return query;
}

/** What a link states. If its placement cannot be read, the sites are those of a link without one. */
export function statedIn(query: URLSearchParams): { readonly stated: Stated; readonly isRead: boolean } {
  const link = linkIn(query);
  const { sites, isRead, values } = link;
  const { entered, assumed } = roundTripsIn(query, link);
  const assumesRelease = values.release === ASSUMED_RELEASE && values.assumed?.includes("release");
  const named = FIELD_NAMES.filter((name) => values[name] && !(name === "release" && assumesRelease));
  const stated = {
    sites,
    ...(link.choosesCounts && isRead && { choosesCounts: true }),
    roundTrips: roundTripsMeant(link.placementText ?? "", entered),
    fields: Object.fromEntries(named.map((name) => [name, values[name]])),
  };
  return { stated: withGuesses(stated, assumed), isRead };
}

function roundTripsIn(
  query: URLSearchParams,
  { allSites, values }: Link,
): { readonly entered: StatedRoundTrips; readonly assumed: StatedRoundTrips } {
  const { distance, roundTrips } = values.rtt ?? {};
  if (distance && values.assumed?.includes("rtt") && !query.has("local")) {
    return { entered: ASSUMED[distance], assumed: new Map() };
  }
  const stated = new Map(roundTrips);
  const localMs = values.local ?? statedRoundTripMs(stated, [0, 0]);
  for (let site = 0; site < SITE_COUNT_MAX; site++) stated.delete(`${site}-${site}`);
  if (localMs !== undefined) stated.set("local", localMs);
  const missingAmong = (count: number) =>
    ALL_PAIRS.filter((pair) => pair[1] < count && statedRoundTripMs(stated, pair) === undefined);
  if (values.links === "own") {
    for (const pair of missingAmong(siteCountOf(values.zones))) {
      stated.set(pair.join("-"), OWN_LINKS_ROUND_TRIP_MS);
    }
  }
  // A pair that a link leaves out has its default, even where the page would assume another value.
  const assumed = new Map(
    missingAmong(allSites.length).map((
      pair,
    ) => [pair.join("-"), defaultRoundTripMs(...pair)]),
  );
  for (const pair of ALL_PAIRS.filter((pair) => values.assumed?.includes(lettersOf(pair)))) {
    const key = pair.join("-");
    if (stated.has(key)) assumed.set(key, stated.get(key)!);
    stated.delete(key);
  }
  return { entered: stated, assumed };
}

/**
 * Released links gave the table settings of its own: `links`, `shared`, `groups` and `groupUp`. This is the
 * same link in the words of a description.
 */
export function withTableSettings(query: URLSearchParams): URLSearchParams {
  const { links, shared, groups, zones } = linkIn(query).values;
  const isShared = shared === "rack" || shared === "zone";
  const count = (isShared ? groups : zones) ?? 3;
  const rtt = links === "own" ? null : DISTANCES.find((name) => name === links) ?? "0.5,local=0.5";
  const sites = count === 1
    ? "3"
    : count === 2
    ? "2+1"
    : new Array(Math.min(count, SITE_COUNT_MAX)).fill(1).join("+");
  const zoneUp = isShared ? query.get("groupUp") ?? "99.9" : "100";
  const isConverted: Readonly<Record<string, boolean>> = {
    links: ["lan", ...DISTANCES].some((name) => name === links),
    shared: isShared || shared === "none",
    groups: isShared && groups === Math.min(count, SITE_COUNT_MAX),
    groupUp: isShared,
    zones: !isShared && links !== "own" && count <= SITE_COUNT_MAX,
  };
  // Of a repeated parameter the first counts, so `ignoredIn` lists those that the conversion overrides.
  const rest = [...query].filter(([name]) => isConverted[name] !== true);
  return new URLSearchParams([...Object.entries({ ...(rtt && { rtt }), sites, zoneUp }), ...rest]);
}

/** The settings of a link that can be read, but have no effect, as "name=value". */
export function ignoredIn(query: URLSearchParams): string[] {
  const { placedBy, values } = linkIn(query);
  const isUsed = (name: string, value: string): boolean => {
    switch (name) {
      case "zones":
        return values.links === "own";
      case "sites":
      case "choose":
      case "size":
        return name === placedBy;
      case "links":
        return value === "own";
      default:
        return [...FIELD_NAMES, ...OTHER_PARAMETERS].includes(name);
    }
  };
  return [...query].filter(([name, value]) =>
    value !== "" && (value !== query.get(name) || !isUsed(name, value))
  )
    .slice(0, IGNORED_MAX.count).map((setting) => setting.join("=").slice(0, IGNORED_MAX.length));
}

/**
 * Released links to `#/lab/planner` gave a number of sites, and the requirements as `failures`, `zone`, `target`
 * and `within`. This is the same link in the words of a description.
 */
export function withPlannerSettings(query: URLSearchParams): URLSearchParams {
  const GOALS: Readonly<Record<string, Goal>> = {
    "1/": "member",
    "2/": "two-members",
    "1/0": "site",
    "1/1": "site+member",
    "2/1": "site+member",
  };
  const { failures = 1, zone = "", zones } = linkIn(query).values;
  const survive = GOALS[`${failures}/${zone}`];
  const choose = Array.from({ length: siteCountOf(zones) }, (_, site) => siteLetter(site)).join();
  const RENAMED: Readonly<Record<string, string>> = { target: "availability", within: "latency" };
  const isConverted: Readonly<Record<string, boolean>> = {
    failures: survive !== undefined,
    zone: survive !== undefined,
    zones: !query.has("links") && (zones ?? 0) <= SITE_COUNT_MAX,
  };
  const rest = [...query].filter(([name]) => isConverted[name] !== true)
    .map(([name, value]) => [Object.hasOwn(RENAMED, name) ? RENAMED[name]! : name, value]);
  const distance = query.has("rtt") || query.has("links") ? {} : { rtt: "zones", assumed: "rtt" };
  return new URLSearchParams([
    ...Object.entries({ choose, ...(survive && { survive }), ...distance }),
    ...rest,
  ]);
}

function siteCountOf(zones = 3): number {
  return Math.min(zones, SITE_COUNT_MAX);
}
