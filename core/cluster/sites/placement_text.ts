// Placements as people type them: "2+2+1", "2 2 1", "3+1L", "2,1L+2+1", "fra=2,ams=2,lon=1", and round trips
// such as "A-B=2,A-C=30". What is printed here reads back unchanged. phrasing/grammar.ts has the grammar.

import { Failure, type Reason } from "../../base/reason.ts";
import { MEMBER_COUNT_MAX } from "../identity.ts";
import type { Described } from "./phrasing/groups.ts";
import { describedBy } from "./phrasing/meaning.ts";
import { isCounting } from "./phrasing/name_list.ts";
import { quotable, wordsIn } from "./phrasing/words.ts";
import {
  defaultRoundTripMs,
  type Distance,
  DISTANCES_MS,
  isSiteName,
  memberCountOf,
  type Placement,
  placementOf,
  ROUND_TRIP_MS_MAX,
  type Site,
  SITE_COUNT_MAX,
  SITE_NAME_LENGTH_MAX,
  siteIndexOf,
  siteLetter,
  sitePairs,
  voterCountOf,
} from "./placement.ts";
import { PLACEMENT_REASONS as REASONS } from "./placement_reasons.ts";

export type ParsedPlacement =
  | { readonly ok: true; readonly placement: Placement }
  | { readonly ok: false; readonly error: Reason };

const TEXT_LENGTH_MAX = 1_000;
const ROUND_TRIP = /^(?:([^=,; ]+)=)?(\d+(?:\.\d*)?|\.\d+)(?: ?(?:ms|毫秒|(s|秒)))?(?:[,; ]|$)/i;

/**
 * Milliseconds by "0-1" for a pair of sites, "local" for the inside of every site, or "all" for other pairs.
 */
export type StatedRoundTrips = ReadonlyMap<string, number>;

const failed = (error: Reason) => ({ ok: false, error } as const);

/** Round trips that `roundTrips` leaves out keep their defaults. */
export function parsePlacement(text: string, roundTrips = ""): ParsedPlacement {
  const described = readSites(text);
  if (!described.ok) return described;
  if (described.sites.length > SITE_COUNT_MAX) return failed(REASONS.placementTooWide(SITE_COUNT_MAX));
  const placement = placementOf(described.sites);
  const error = errorIn(placement);
  return error ? failed(error) : parseRoundTrips(roundTrips, placement);
}

/** How far apart a placement says that its sites are: "zones" for "5 nodes in 3 zones". */
export function distanceIn(text: string): Distance | null {
  const described = readSites(text);
  return described.ok && described.sites.length > 1 ? described.distance : null;
}

/** Sites without their counts: "dc1, dc2, cloud". Each gets one voter, until Sizing chooses how many. */
export function parseSiteNames(text: string): ParsedPlacement {
  if (text.length > TEXT_LENGTH_MAX) return failed(REASONS.siteNamesUnreadable());
  const list = plain(text).replace(/ ?[.。,;]$/, "");
  const names = list.split(/[,;+/]/.test(list) ? / ?[,;+/] ?/ : " ");
  if (names.some((name) => /[=:]/.test(name) || isCounting(wordsIn(name)))) {
    return failed(REASONS.siteNamesUnreadable());
  }
  if (names.length > SITE_COUNT_MAX) return failed(REASONS.placementTooWide(SITE_COUNT_MAX));
  const placement = placementOf(names.map((name) => ({ name, voters: 1 })));
  const error = errorIn(placement);
  return error ? failed(error) : { ok: true, placement };
}

/** For a field that takes both: whether the text only names sites. 北京2，上海1 is a placement. */
export function namesOnlySites(text: string): boolean {
  const [named, placed] = [parseSiteNames(text), parsePlacement(text)];
  if (!named.ok) return false;
  if (placed.ok) return printPlacement(placed.placement) === printPlacement(named.placement);
  // Without punctuation, any words would be names.
  const { length } = named.placement.sites;
  return length === 1 ? placed.error.kind === "siteWithoutCount" : /[,;+/]/.test(plain(text));
}

function readSites(text: string): ({ readonly ok: true } & Described) | ReturnType<typeof failed> {
  if (text.length > TEXT_LENGTH_MAX) {
    const isCounts = /^[\d+ ]+$/.test(text.slice(0, TEXT_LENGTH_MAX));
    return failed(isCounts ? REASONS.placementTooLarge(MEMBER_COUNT_MAX) : REASONS.placementUnreadable());
  }
  try {
    return { ok: true, ...describedBy(plain(text).replace(/ ?[.。?!,;]$/, "")) };
  } catch (error) {
    if (error instanceof Failure) return failed(error.reason);
    throw error;
  }
}

/**
 * The placement with these round trips. Sites go by name or by letter. "local=1" is the round trip inside
 * every site, and a bare number the one between all sites that have no entry of their own; with one
 * site, it is the round trip between the members. "zones" and "regions" stand for a bare number.
 */
export function parseRoundTrips(text: string, placement: Placement): ParsedPlacement {
  const read = readRoundTrips(text, placement);
  if (!read.ok) return read;
  const roundTripMs = (a: number, b: number) =>
    statedRoundTripMs(read.stated, [a, b]) ?? placement.roundTripsMs[a]![b]!;
  return { ok: true, placement: placementOf(placement.sites, roundTripMs) };
}

export function statedRoundTripMs(
  stated: StatedRoundTrips,
  [a, b]: readonly [number, number],
): number | undefined {
  return stated.get(`${a}-${b}`) ?? stated.get(a === b ? "local" : "all");
}

export function readRoundTrips(
  text: string,
  placement: Placement,
): { readonly ok: true; readonly stated: StatedRoundTrips } | ReturnType<typeof failed> {
  if (text.length > TEXT_LENGTH_MAX) return failed(REASONS.roundTripsUnreadable());
  const given = new Map<string, number>();
  const compact = plain(text).replaceAll(":", "=").replace(/ ?([-+,/;=]) ?/g, "$1");
  const numeric = compact.replace(
    /^(zones|regions)(?=$|[,; ])/i,
    (word) => `${DISTANCES_MS[word.toLowerCase() as keyof typeof DISTANCES_MS]}`,
  );
  for (let rest = numeric; rest !== "";) {
    const [whole, label, number, inSeconds] = ROUND_TRIP.exec(rest) ?? [];
    // A bare number after another entry is probably a decimal comma, as in "A-B=1,5".
    if (!whole || (label === undefined && given.size > 0)) return failed(REASONS.roundTripsUnreadable());
    const key = label === undefined ? "all" : /^local$/i.test(label) ? "local" : pairOf(label, placement);
    if (key === null) {
      return failed(
        REASONS.roundTripSitesUnknown(label!, placement.sites.map(({ name }) => name).join(", ")),
      );
    }
    const ms = Math.round(+number! * (inSeconds ? 1e6 : 1e3)) / 1e3;
    if (ms > ROUND_TRIP_MS_MAX) return failed(REASONS.roundTripTooLong(ROUND_TRIP_MS_MAX));
    if ((given.get(key) ?? ms) !== ms) return failed(REASONS.roundTripGivenTwice(label!));
    given.set(key, ms);
    rest = rest.slice(whole.length);
  }
  const bare = given.get("all");
  if (placement.sites.length === 1 && bare !== undefined && !given.has("local")) given.set("local", bare);
  return { ok: true, stated: given };
}

/** "2,1L+2+1", or "fra=2,1L,ams=2,lon=1" if the sites have names. */
export function printPlacement({ sites }: Pick<Placement, "sites">): string {
  const counts = ({ voters, learners }: Site) =>
    [voters, learners && `${learners}L`].filter(Boolean).join(",");
  return sites.every((site, index) => site.name === siteLetter(index))
    ? sites.map(counts).join("+")
    : sites.map((site) => `${site.name}=${counts(site)}`).join(",");
}

/**
 * The round trips that differ from the defaults, or with "all" every one: "A-B=2,A-C=30,B-C=30,local=0.5".
 */
export function printRoundTrips(
  { sites, roundTripsMs }: Placement,
  which: "changed" | "all" = "changed",
): string {
  const entry = (label: string, a: number, b: number) => {
    const ms = roundTripsMs[a]![b]!;
    return which === "all" || ms !== defaultRoundTripMs(a, b) ? [`${label}=${ms}`] : [];
  };
  const pair = ([a, b]: readonly [number, number]) => entry(`${sites[a]!.name}-${sites[b]!.name}`, a, b);
  const local = roundTripsMs.every((row, index) => row[index] === roundTripsMs[0]![0])
    ? entry("local", 0, 0)
    : sites.flatMap((_, index) => pair([index, index]));
  return [...sitePairs(sites.length).flatMap(pair), ...local].join(",");
}

/** Full-width characters, typographic dashes and invisible characters become their plain forms. */
function plain(text: string): string {
  return text.replace(/\p{Cf}/gu, "").normalize("NFKC").replace(/[\p{Pd}−]/gu, "-").replaceAll("、", ",")
    .replace(/\s+/g, " ").trim();
}

function errorIn(placement: Placement): Reason | null {
  for (const [index, { name, voters, learners }] of placement.sites.entries()) {
    if (!isSiteName(name)) return REASONS.siteNameInvalid(quotable(name), SITE_NAME_LENGTH_MAX);
    if (siteIndexOf(placement, name) !== index) return REASONS.siteNamedTwice(name);
    if (voters + learners === 0) return REASONS.siteEmpty(name);
  }
  if (memberCountOf(placement) > MEMBER_COUNT_MAX) return REASONS.placementTooLarge(MEMBER_COUNT_MAX);
  return voterCountOf(placement) === 0 ? REASONS.placementWithoutVoter() : null;
}

/** "0-1" for "B-A". Names may contain hyphens, so exactly one hyphen must have a site on both sides. */
function pairOf(label: string, placement: Placement): string | null {
  const pairs = [...label.matchAll(/-/g)]
    .map(({ index }) =>
      [label.slice(0, index), label.slice(index + 1)].map((name) => siteIndexOf(placement, name))
    )
    .filter((pair) => !pair.includes(-1));
  return pairs.length === 1 ? pairs[0]!.sort().join("-") : null;
}
