// One description of a cluster. The page, its link and `flotilla sizing` state it in the same text fields,
// and whatever they leave out is assumed.

import { Failure, type Reason } from "#core/base/reason.ts";
import { type Placement, placementOf, type Site, siteIndexOf } from "#core/cluster/sites/placement.ts";
import { parsePlacement, readRoundTrips, type StatedRoundTrips } from "#core/cluster/sites/placement_text.ts";
import { SETUP_RELEASES } from "#core/etcd/setup/form.ts";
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
import { ASSUMED, placementWith, roundTripsMeant } from "./round_trips.ts";
import { PRESETS, presetWorkload, type Retention, type Workload } from "./workload.ts";

/** The user's input, before defaults are applied. */
export interface Stated {
  readonly sites: readonly Site[];
  /** The words from which a terminal's sites were read. */
  readonly typedSites?: string;
  readonly roundTrips: StatedRoundTrips;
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
    placement: placementWith(stated.sites, stated.roundTrips),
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
  fields: Fields & { readonly rtt?: string | null } = {},
): Description {
  const fail = (reason: Reason): never => {
    throw new Failure(reason);
  };
  const parsed = parsePlacement(placement);
  const { sites } = parsed.ok ? parsed.placement : fail(parsed.error);
  const trips = readRoundTrips(fields.rtt ?? "", placementOf(sites));
  const roundTrips = roundTripsMeant(placement, trips.ok ? trips.stated : fail(trips.error));
  return describe({ sites, roundTrips, fields });
}

/** Three members in three zones. The lesson, the guide and Sizing all start from it, so their figures agree. */
export function usualCluster(fields: Fields = {}): Description {
  return describe({ sites: placementOf([1, 1, 1]).sites, roundTrips: ASSUMED.zones, fields });
}

/** The same network, leader, disk and workload with other members. Sites correspond by position. */
export function withSites(
  { stated: { roundTrips, fields }, leader }: Description,
  sites: readonly Site[],
): Description {
  return describe({ sites, roundTrips, fields: { ...fields, leader: sites[leader]?.name ?? null } });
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
