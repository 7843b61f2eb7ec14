// The cost table's settings, and how a link gives them. Unknown words are ignored. A number out of its range
// is kept, so that the table can explain what is wrong with it.

import { SIZE_MAX } from "#core/teaching/sizing/sizes.ts";
import {
  DISK_NAMES,
  type DiskName,
  DISKS,
  distributedLocations,
  type FailurePlan,
  independentPlan,
  LINK_PLANS,
  type LinkName,
  type LinkPlan,
  ownLinks,
  pairCount,
} from "#core/teaching/sizing/mod.ts";
import { shareOf } from "./ladder.ts";

/** "own": the round trips that a link gives. */
export const LINK_NAMES = ["lan", "zones", "regions", "straggler", "own"] as const satisfies readonly (
  | LinkName
  | "own"
)[];
export type LinkChoice = (typeof LINK_NAMES)[number];
export const SHARED_CAUSES = ["none", "rack", "zone"] as const;
export type SharedCause = (typeof SHARED_CAUSES)[number];

export interface CostSettings {
  /** Share of time that each member is up. NaN while the typed text is not a number. */
  readonly availability: number;
  readonly links: LinkChoice;
  /** Between sites, in milliseconds, for the pairs (0,1), (0,2), (1,2), (0,3), …. */
  readonly roundTrips: readonly number[];
  readonly disk: DiskName;
  /** The shared cause of failures. */
  readonly shared: SharedCause;
  /** Racks or zones among which the members are distributed, 1 to 9. */
  readonly sharedCount: number;
  /** Share of time that each rack or zone is up as a whole. */
  readonly sharedAvailability: number;
  readonly seed: number;
  /** The sites that `roundTrips` connects. */
  readonly zoneCount: number;
}

export const FIRST_SETTINGS: CostSettings = {
  availability: 0.99,
  links: "lan",
  roundTrips: [],
  disk: "ssd",
  shared: "none",
  sharedCount: 3,
  sharedAvailability: 0.999,
  seed: 0x7c1f,
  zoneCount: 3,
};

/** What a missing round trip means beside `links=own`: zones of one region. */
const UNSTATED_ROUND_TRIP_MS = 1.5;

export function settingsOf(query: URLSearchParams): CostSettings {
  const text = (name: string) => query.get(name) ?? "";
  const matching = (name: string, pattern: RegExp) => pattern.exec(text(name))?.[0];
  const first = FIRST_SETTINGS;
  return {
    availability: finite(shareOf(text("up"))) ?? first.availability,
    links: LINK_NAMES.find((name) => name === text("links")) ?? first.links,
    roundTrips: matching("rtt", /^(\d{1,4}(\.\d+)?(-|$)){1,36}$/)?.split("-").map(Number) ?? [],
    disk: DISK_NAMES.find((name) => name === text("disk")) ?? first.disk,
    shared: SHARED_CAUSES.find((name) => name === text("shared")) ?? first.shared,
    sharedCount: Number(matching("groups", /^[1-9]$/) ?? first.sharedCount),
    sharedAvailability: finite(shareOf(text("groupUp"))) ?? first.sharedAvailability,
    seed: finite(Number(`0x${matching("seed", /^[\da-f]{1,8}$/i)}`)) ?? first.seed,
    zoneCount: Number(matching("zones", /^[1-9]$/) ?? first.zoneCount),
  };
}

/** How the members of a cluster of `size` fail under these settings. */
export function failurePlanOf(size: number, settings: CostSettings): FailurePlan {
  const plan = independentPlan(size, settings.availability);
  const { shared, sharedCount, sharedAvailability } = settings;
  switch (shared) {
    case "none":
      return plan;
    case "rack": {
      const locations = distributedLocations({ size, zoneCount: 1, racksPerZone: sharedCount });
      return { ...plan, locations: locations, rackAvailability: sharedAvailability };
    }
    case "zone": {
      const locations = distributedLocations({ size, zoneCount: sharedCount, racksPerZone: size });
      return { ...plan, locations: locations, zoneAvailability: sharedAvailability };
    }
  }
}

function roundTripsOf({ roundTrips, zoneCount }: CostSettings): readonly number[] {
  return Array.from(
    { length: pairCount(Math.min(zoneCount, SIZE_MAX)) },
    (_, i) => roundTrips[i] ?? UNSTATED_ROUND_TRIP_MS,
  );
}

/** Names the links of these settings: equal names mean equal links. */
export function linksName(settings: CostSettings): string {
  const { links, disk, zoneCount } = settings;
  const own = links === "own" ? ` ${zoneCount} ${roundTripsOf(settings).join("-")}` : "";
  return `${links} ${disk}${own}`;
}

let latest: { readonly name: string; readonly links: LinkPlan } | null = null;

/** Equal settings return the same object, so that derived latencies are not recomputed. */
export function linksOf(settings: CostSettings): LinkPlan {
  const name = linksName(settings);
  if (latest?.name !== name) latest = { name, links: newLinks(settings) };
  return latest.links;
}

function newLinks(settings: CostSettings): LinkPlan {
  const { links, disk, zoneCount } = settings;
  if (links === "own") {
    const between = zoneCount > 1 ? roundTripsOf(settings) : [UNSTATED_ROUND_TRIP_MS];
    return ownLinks(between, zoneCount, LINK_PLANS.lan.within, DISKS[disk]);
  }
  return disk === "ssd" ? LINK_PLANS[links] : { ...LINK_PLANS[links], name: "custom", disk: DISKS[disk] };
}

function finite(value: number): number | undefined {
  return Number.isFinite(value) ? value : undefined;
}
