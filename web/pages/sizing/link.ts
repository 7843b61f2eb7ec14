// A description as the query of `#/lab`, and back. Fields have the names of the command's flags.

import {
  defaultRoundTripMs,
  DISTANCES_MS,
  placementOf,
  ROUND_TRIP_MS_MAX,
  type Site,
  SITE_COUNT_MAX,
  siteLetter,
} from "#core/cluster/sites/placement.ts";
import {
  distanceIn,
  parsePlacement,
  parseSiteNames,
  printPlacement,
  readRoundTrips,
  statedRoundTripMs,
  type StatedRoundTrips,
} from "#core/cluster/sites/placement_text.ts";
import type { Goal } from "#core/teaching/sizing/losses.ts";
import {
  FIELD_NAMES,
  type Fields,
  type Stated,
  statedValue,
  withGuesses,
} from "#core/teaching/sizing/model/description.ts";
import { parseMs } from "#core/teaching/sizing/model/quantities.ts";
import {
  ALL_PAIRS,
  ASSUMED,
  DISTANCES,
  isAssumed,
  placementWith,
  roundTripsMeant,
} from "#core/teaching/sizing/model/round_trips.ts";
import { ASSUMED_RELEASE } from "#core/teaching/sizing/model/workload.ts";
import type { Fault } from "#web/addresses/address_form.ts";
import { allSitesOf, type Said, siteNamesOf } from "./said.ts";

/** What a missing round trip means beside `links=own`. */
const OWN_LINKS_ROUND_TRIP_MS = 1.5;
const OTHER_PARAMETERS = ["vs", "rtt", "local", "assumed", "lang", "table"];
/** For a link that has fields, but no placement. */
const UNSTATED_SITES = "3";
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

/**
 * Null if the link names no cluster. `size=5` is five members in one site, and round trips alone are for 3+2.
 */
export function placementTextIn(query: URLSearchParams): string | null {
  return query.get("sites") ?? query.get("choose") ?? query.get("size")?.match(/^[1-9]$/)?.[0] ??
    (query.has("rtt") || query.has("vs") ? "3+2" : null);
}

/** What a link states. If its placement cannot be read, the sites are those of a link without one. */
export function statedIn(query: URLSearchParams): { readonly stated: Stated; readonly isRead: boolean } {
  const text = placementTextIn(query) ?? UNSTATED_SITES;
  const choosesCounts = query.has("choose") && !query.has("sites");
  const parsed = choosesCounts ? parseSiteNames(text) : parsePlacement(text);
  const { sites } = parsed.ok ? parsed.placement : placementOf([Number(UNSTATED_SITES)]);
  const compared = parsePlacement(query.get("vs") ?? "");
  const { entered, assumed } = roundTripsIn(query, sites, compared.ok ? compared.placement.sites : []);
  const stated = {
    sites,
    ...(choosesCounts && parsed.ok && { choosesCounts }),
    roundTrips: roundTripsMeant(text, entered),
    fields: fieldsIn(query),
  };
  return { stated: withGuesses(stated, assumed), isRead: parsed.ok };
}

function fieldsIn(query: URLSearchParams): Fields {
  const assumesRelease = query.get("release") === ASSUMED_RELEASE &&
    query.get("assumed")?.includes("release");
  return Object.fromEntries(
    FIELD_NAMES.filter((name) => query.get(name) && !(name === "release" && assumesRelease)).map((
      name,
    ) => [name, query.get(name)]),
  );
}

function roundTripsIn(
  query: URLSearchParams,
  sites: readonly Site[],
  compared: readonly Site[],
): { readonly entered: StatedRoundTrips; readonly assumed: StatedRoundTrips } {
  const distance = DISTANCES.find((name) => name === query.get("rtt"));
  if (distance && query.get("assumed")?.includes("rtt") && !query.has("local")) {
    return { entered: ASSUMED[distance], assumed: new Map() };
  }
  const listed = query.get("rtt") ?? "";
  // Beside `choose`, a single number is for all pairs, as it is in a terminal.
  const allMs = query.has("choose") && !query.has("links") ? roundTripIn(listed) : null;
  const stated = new Map(
    allMs === null ? listedRoundTrips(listed, allSitesOf(sites, compared)) : [["all", allMs]],
  );
  const localMs = roundTripIn(query.get("local") ?? "") ?? statedRoundTripMs(stated, [0, 0]);
  for (let site = 0; site < SITE_COUNT_MAX; site++) stated.delete(`${site}-${site}`);
  if (localMs !== undefined) stated.set("local", localMs);
  const missingAmong = (count: number) =>
    ALL_PAIRS.filter((pair) => pair[1] < count && statedRoundTripMs(stated, pair) === undefined);
  if (query.get("links") === "own") {
    for (const pair of missingAmong(siteCountIn(query))) {
      stated.set(pair.join("-"), OWN_LINKS_ROUND_TRIP_MS);
    }
  }
  // A pair that a link leaves out has its default, even where the page would assume another value.
  const assumed = new Map(
    missingAmong(allSitesOf(sites, compared).length).map((
      pair,
    ) => [pair.join("-"), defaultRoundTripMs(...pair)]),
  );
  for (const pair of ALL_PAIRS.filter((pair) => query.get("assumed")?.includes(lettersOf(pair)))) {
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
  const [links, isShared] = [query.get("links"), /^(rack|zone)$/.test(query.get("shared") ?? "")];
  const count = Number(query.get(isShared ? "groups" : "zones")?.match(/^[1-9]$/)?.[0] ?? 3);
  const rtt = links === "own" ? null : DISTANCES.find((name) => name === links) ?? "0.5,local=0.5";
  const sites = count === 1
    ? "3"
    : count === 2
    ? "2+1"
    : new Array(Math.min(count, SITE_COUNT_MAX)).fill(1).join("+");
  const zoneUp = isShared ? query.get("groupUp") ?? "99.9" : "100";
  const isConverted: Readonly<Record<string, boolean>> = {
    links: ["lan", ...DISTANCES].some((name) => name === links),
    shared: isShared || query.get("shared") === "none",
    groups: isShared && Number(query.get("groups")) === Math.min(count, SITE_COUNT_MAX),
    groupUp: isShared,
    zones: !isShared && links !== "own" && count <= SITE_COUNT_MAX,
  };
  // Of a repeated parameter the first counts, so `ignoredIn` lists those that the conversion overrides.
  const rest = [...query].filter(([name]) => isConverted[name] !== true);
  return new URLSearchParams([...Object.entries({ ...(rtt && { rtt }), sites, zoneUp }), ...rest]);
}

/** Null if the link's round trips can be read for these sites. */
export function faultInRoundTrips(query: URLSearchParams, sites: readonly Site[]): Fault | null {
  const compared = parsePlacement(query.get("vs") ?? "");
  const allSites = allSitesOf(sites, compared.ok ? compared.placement.sites : []);
  const text = query.get("rtt") ?? "";
  if (listedRoundTrips(text, allSites).size > 0) return null;
  const read = readRoundTrips(text, placementOf(everySite(allSites)));
  return read.ok ? { kind: "notLike", example: "A-B=2,A-C=30" } : { kind: "refused", why: read.error };
}

/** The settings of a link that can be read, but have no effect, as "name=value". */
export function ignoredIn(query: URLSearchParams): string[] {
  const isUsed = (name: string, value: string): boolean => {
    switch (name) {
      case "zones":
        return query.get("links") === "own";
      case "sites":
      case "choose":
      case "size":
        return placementTextIn(query) === value;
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
  const survive = GOALS[`${query.get("failures") ?? 1}/${query.get("zone") ?? ""}`];
  const choose = Array.from({ length: siteCountIn(query) }, (_, site) => siteLetter(site)).join();
  const RENAMED: Readonly<Record<string, string>> = { target: "availability", within: "latency" };
  const isConverted: Readonly<Record<string, boolean>> = {
    failures: survive !== undefined,
    zone: survive !== undefined,
    zones: !query.has("links") && Number(query.get("zones")) <= SITE_COUNT_MAX,
  };
  const rest = [...query].filter(([name]) => isConverted[name] !== true)
    .map(([name, value]) => [Object.hasOwn(RENAMED, name) ? RENAMED[name]! : name, value]);
  const distance = query.has("rtt") || query.has("links") ? {} : { rtt: "zones", assumed: "rtt" };
  return new URLSearchParams([
    ...Object.entries({ choose, ...(survive && { survive }), ...distance }),
    ...rest,
  ]);
}

function siteCountIn(query: URLSearchParams): number {
  return Math.min(Number(query.get("zones")?.match(/^\d{1,3}$/)?.[0]) || 3, SITE_COUNT_MAX);
}

/** One round trip, which may have a decimal comma. "1,500" could be either, so it is rejected. */
export function roundTripIn(text: string): number | null {
  const plain = text.normalize("NFKC");
  const ms = /[1-9],\d{3}/.test(plain) ? null : parseMs(plain.replace(",", "."));
  return ms !== null && ms <= ROUND_TRIP_MS_MAX ? Math.round(ms * 1e3) / 1e3 : null;
}

/** "zones", "A-B=5,A-C=40", or the same by position: "5-40". So a single number is for A–B alone. */
function listedRoundTrips(text: string, sites: readonly Site[]): StatedRoundTrips {
  if (text.includes("=") || DISTANCES.some((name) => name === text)) {
    const read = readRoundTrips(text, placementOf(everySite(sites)));
    return read.ok ? read.stated : new Map();
  }
  const times = text.split("-", ALL_PAIRS.length).map(roundTripIn);
  return new Map(times.includes(null) ? [] : times.map((ms, i) => [ALL_PAIRS[i]!.join("-"), ms!]));
}

function everySite(sites: readonly Site[], compared: readonly Site[] = []): Partial<Site>[] {
  return siteNamesOf(sites, compared).map((name) => ({ name, voters: 1 }));
}
