// One description of a cluster. The page, its link and `flotilla sizing` state it in the same text fields,
// and whatever they leave out is assumed.

import { Failure } from "#core/base/reason.ts";
import {
  DISTANCES_MS,
  type Placement,
  placementOf,
  type Site,
  SITE_COUNT_MAX,
  siteIndexOf,
  sitePairs,
} from "#core/cluster/sites/placement.ts";
import {
  type ParsedPlacement,
  parsePlacement,
  parseSiteNames,
  readRoundTrips,
  statedRoundTripMs,
  type StatedRoundTrips,
} from "#core/cluster/sites/placement_text.ts";
import { SETUP_RELEASES } from "#core/etcd/setup/form.ts";
import { type Goal, GOALS } from "../losses.ts";
import { DISK_FSYNC_MS, DISK_KINDS, type DiskKind } from "./disk.ts";
import { withDatabaseSize } from "./kubernetes.ts";
import {
  GIB,
  KIB,
  MIB,
  parseBytes,
  parseCount,
  parseDurationMs,
  parseMs,
  parsePercent,
  parseRate,
  plainText,
} from "./quantities.ts";
import { ASSUMED, matchedSites, placementWith, reindexed, roundTripsMeant } from "./round_trips.ts";
import { PRESETS, presetWorkload, type Retention, type Workload } from "./workload.ts";

/** The user's input, before defaults are applied. */
export interface Stated {
  readonly sites: readonly Site[];
  /** The words from which a terminal's sites were read. */
  readonly typedSites?: string;
  /** Only the sites' names were given, and Sizing chooses the counts. Until then, each site has one voter. */
  readonly choosesCounts?: boolean;
  readonly roundTrips: StatedRoundTrips;
  /** Values for missing round trips that a link or an earlier description has assumed, and that must not move. */
  readonly guesses?: StatedRoundTrips;
  /** As typed. A field that cannot be read counts as missing; `invalidFields` finds those. */
  readonly fields: Fields;
}

export interface Description {
  readonly stated: Stated;
  readonly placement: Placement;
  /** The site of the leader before any failure. */
  readonly leader: number;
  /** Null if the fsync time was stated. */
  readonly disk: DiskKind | null;
  readonly fsyncMs: number;
  readonly workload: Workload;
  /** Shares of time. A member's includes the outages of its site. */
  readonly uptime: { readonly member: number; readonly site: number };
}

const between = (value: number | null, [min, max]: readonly [number, number]) =>
  value !== null && value >= min && value <= max ? value : null;
const oneOf = <T extends string>(words: readonly T[], text: string) =>
  words.find((word) => word === plainText(text).replace(/^(k[038]s|kubeadm|rke2)$/, "kubernetes")) ?? null;

/** "site", "a zone", "2 nodes" or "site+member", whose "+" arrives from an address as a space. */
function goalIn(text: string): Goal | null {
  const words = plainText(text).replace(/\b(zone|region)\b/, "site").replace(/\bnode/, "member")
    .split(/[-+,_ ]+/).filter((word) => !["a", "any", "one", "1", "and"].includes(word));
  const spoken = words.join(" ").replace(/^2\b/, "two");
  return GOALS.find(({ kind }) => kind.replace(/[-+]/, " ") === spoken)?.kind ?? null;
}

/** By the name of the flag and of the link's parameter. Each returns null for text that it rejects. */
const PARSERS = {
  "leader": (text: string, sites: readonly Site[]) => {
    const site = siteIndexOf({ sites }, plainText(text));
    return sites[site]?.voters ? site : null;
  },
  "disk": (text: string) => oneOf(DISK_KINDS, text),
  "fsync": (text: string) => between(parseMs(text), [0, 10_000]),
  "workload": (text: string) => oneOf(PRESETS, text),
  "scale": (text: string) => between(parseCount(text), [1, 1e6]),
  "keys": (text: string) => between(parseCount(text), [1, 1e9]),
  "db-size": (text: string) => between(parseBytes(text), [64 * KIB, 1_024 * GIB]),
  "key-bytes": (text: string) => between(parseBytes(text), [1, MIB]),
  "value-bytes": (text: string) => between(parseBytes(text), [0, 10 * MIB]),
  "writes": (text: string) => parseRate(text) === 0 ? 0 : between(parseRate(text), [1e-6, 1e6]),
  "retention": (text: string): Retention | null => {
    if (/^(0[smh]?|none|off|never|无|不压缩)$/.test(plainText(text))) return "none";
    const [, count = ""] = /^(.+?) ?(?:rev(?:ision)?s?|个?修订版本)$/.exec(plainText(text)) ?? [];
    const revisions = between(parseCount(count), [1, 1e9]);
    if (revisions !== null) return { revisions };
    return oneOf(["kubernetes"] as const, text) ??
      between((parseDurationMs(text) ?? 0) / 1e3, [1, 365 * 86_400]);
  },
  "quota": (text: string) => between(parseBytes(text), [64 * KIB, 1_024 * GIB]),
  "clients": (text: string) => between(parseCount(text), [1, 1e6]),
  "watchers": (text: string) => between(parseCount(text), [0, 1e6]),
  "snapshot-count": (text: string) => between(parseCount(text), [1, 1e7]),
  "release": (text: string) => oneOf(SETUP_RELEASES, plainText(text).replace(/^v?(\d\.\d+)(\.\d+)?$/, "$1")),
  "up": (text: string) => between(parsePercent(text), [0, 1]),
  "zoneUp": (text: string) => between(parsePercent(text), [0, 1]),
  "survive": goalIn,
  // "0.999" is meant as a share, and would be read as a percentage.
  "availability": (text: string) => between(parsePercent(text), [0.5, 1]),
  "latency": (text: string) => between(parseMs(text), [0.001, 60_000]),
};

export type FieldName = keyof typeof PARSERS;
export type Fields = { readonly [Name in FieldName]?: string | null };
export const FIELD_NAMES = Object.keys(PARSERS) as readonly FieldName[];
/** The fields that a preset fills in. */
export const PRESET_FIELDS = [
  "scale",
  "keys",
  "db-size",
  "key-bytes",
  "value-bytes",
  "writes",
  "retention",
] as const;
export const WORKLOAD_FIELDS = [
  "workload",
  ...PRESET_FIELDS,
  "quota",
  "clients",
  "watchers",
  "snapshot-count",
  "release",
] as const;

export function describe(stated: Stated): Description {
  const read = <Name extends FieldName>(name: Name) => statedValue(stated, name);
  const disk = read("disk") ?? "ssd";
  const memberUptime = read("up") ?? 0.99;
  const siteUptime = read("zoneUp") ?? Math.max(0.9995, memberUptime);
  return {
    stated,
    placement: placementWith(stated.sites, new Map([...stated.guesses ?? [], ...stated.roundTrips])),
    leader: read("leader") ?? stated.sites.findIndex(({ voters }) => voters > 0),
    disk: read("fsync") === null ? disk : null,
    fsyncMs: read("fsync") ?? DISK_FSYNC_MS[disk],
    workload: workloadOf(stated),
    uptime: { member: Math.min(memberUptime, siteUptime), site: siteUptime },
  };
}

function workloadOf(stated: Stated): Workload {
  const read = <Name extends FieldName>(name: Name) => statedValue(stated, name);
  const preset = presetWorkload(read("workload") ?? undefined, read("scale") ?? undefined);
  const workload = {
    ...preset,
    keys: read("keys") ?? preset.keys,
    keyBytes: read("key-bytes") ?? preset.keyBytes,
    valueBytes: read("value-bytes") ?? preset.valueBytes,
    writesPerSecond: read("writes") ?? preset.writesPerSecond,
    retention: read("retention") ?? preset.retention,
    quotaBytes: read("quota") ?? preset.quotaBytes,
    release: read("release") ?? preset.release,
    clients: read("clients"),
    watchers: read("watchers") ?? preset.watchers,
    snapshotCount: read("snapshot-count") ?? preset.snapshotCount,
  };
  const bytes = read("db-size");
  if (bytes === null) return workload;
  if (workload.preset !== "kubernetes" || read("keys") !== null) return { ...workload, todayBytes: bytes };
  return withDatabaseSize(workload, { bytes, isRateKnown: read("writes") !== null });
}

/**
 * `describeText("2+2+1", { rtt: "A-B=5", keys: "100k" })`.
 * @throws Failure for a bad placement or round trip.
 */
export function describeText(
  placement: string,
  fields: TextFields = {},
): Description {
  const stated = statedBy(parsePlacement(placement), fields);
  return describe({ ...stated, roundTrips: roundTripsMeant(placement, stated.roundTrips) });
}

/**
 * `describeSites("dc1,dc2,cloud", { survive: "site" })`, for `choose`.
 * Without any round trip between them, the sites are zones of one region: their order must not make one far.
 * @throws Failure for a bad name or round trip.
 */
export function describeSites(names: string, fields: TextFields = {}): Description {
  const stated = { ...statedBy(parseSiteNames(names), fields), choosesCounts: true };
  const given = [...stated.roundTrips.keys()];
  if (given.length === 0) return describe({ ...stated, roundTrips: ASSUMED.zones });
  const zones = new Map(sitePairs(SITE_COUNT_MAX).map((pair) => [pair.join("-"), DISTANCES_MS.zones]));
  return describe(given.join() === "local" ? withGuesses(stated, zones) : stated);
}

type TextFields = Fields & { readonly rtt?: string | null };

function statedBy(parsed: ParsedPlacement, fields: TextFields): Stated {
  if (!parsed.ok) throw new Failure(parsed.error);
  const { sites } = parsed.placement;
  const trips = readRoundTrips(fields.rtt ?? "", placementOf(sites));
  if (!trips.ok) throw new Failure(trips.error);
  return { sites, roundTrips: trips.stated, fields };
}

/** Three members in three zones. The lesson, the guide and Sizing all start from it, so their figures agree. */
export function usualCluster(fields: Fields = {}): Description {
  return describe({ sites: placementOf([1, 1, 1]).sites, roundTrips: ASSUMED.zones, fields });
}

/** The same network, leader, disk and workload with other members. */
export function withSites(description: Description, sites: readonly Site[]): Description {
  const stated = statedFor(description, sites);
  const leader = matchedSites(description.placement.sites, sites).indexOf(description.leader);
  return describe({ ...stated, fields: { ...stated.fields, leader: sites[leader]?.name ?? null } });
}

/** The same input for other members. Two sites keep their round trip, whether it was given or assumed. */
export function statedFor({ stated, placement, leader }: Description, sites: readonly Site[]): Stated {
  const indexes = matchedSites(placement.sites, sites);
  const roundTrips = reindexed(stated.roundTrips, indexes);
  const before = sitePairs(sites.length).flatMap(([a, b]) => {
    const [from, to] = [indexes[a]!, indexes[b]!].sort();
    const ms = placement.roundTripsMs[from!]?.[to!] ?? stated.guesses?.get(`${from}-${to}`);
    return ms === undefined ? [] : [[`${a}-${b}`, ms] as const];
  });
  const hasLeader = statedValue(stated, "leader") !== null;
  const fields = hasLeader
    ? { ...stated.fields, leader: sites[indexes.indexOf(leader)]?.name ?? null }
    : stated.fields;
  return withGuesses({ sites, roundTrips, fields }, new Map(before));
}

/** Adds those of `guesses` that are not stated, unless the description would assume the same by itself. */
export function withGuesses(stated: Stated, guesses: StatedRoundTrips): Stated {
  if (guesses.size === 0) return stated;
  // A guess may be for a site that only a compared placement has.
  const { roundTripsMs } = placementWith(new Array(SITE_COUNT_MAX).fill(1), stated.roundTrips);
  const missing = sitePairs(SITE_COUNT_MAX).flatMap(([a, b]) => {
    const ms = guesses.get(`${a}-${b}`);
    const isOpen = ms !== undefined && statedRoundTripMs(stated.roundTrips, [a, b]) === undefined;
    return isOpen ? [{ key: `${a}-${b}`, ms, differs: ms !== roundTripsMs[a]![b] }] : [];
  });
  if (!missing.some(({ differs }) => differs)) return stated;
  return { ...stated, guesses: new Map(missing.map(({ key, ms }) => [key, ms])) };
}

/** Null if the field is assumed. */
export function statedValue<Name extends FieldName>({ fields, sites }: Stated, name: Name) {
  const text = fields[name];
  return (typeof text === "string" ? PARSERS[name](text, sites) : null) as
    | ReturnType<(typeof PARSERS)[Name]>
    | null;
}

export function invalidFields(stated: Stated): FieldName[] {
  return FIELD_NAMES.filter((name) =>
    typeof stated.fields[name] === "string" && statedValue(stated, name) === null
  );
}
