// The same cluster with more or fewer members, and what each size costs.

import { memberCountOf, type Site, voterCountOf } from "#core/cluster/sites/placement.ts";
import { namesFor } from "../nearest_better.ts";
import {
  type FailurePlan,
  independentPlan,
  locationsOf,
  type SharedFigures,
  sharedFigures,
} from "../shared_failures.ts";
import { SIZES } from "../sizes.ts";
import { type Description, withSites } from "./description.ts";
import { rounded } from "./quantities.ts";
import { type KeySet, sumOver, totalWritesPerSecond } from "./workload.ts";

/** Fitted to etcd's own counter: a write's Raft framing and commit notice. */
const MESSAGE_OVERHEAD_BYTES = 100;
const HEARTBEAT_BYTES_PER_SECOND = 500;
/** 1 Gbit/s, which etcd's hardware guide calls sufficient for common deployments. */
const LINK_BYTES_PER_SECOND = 125e6;
const USUAL_SITE_COUNT = 3;

/** This cluster with each of 1 to 9 voters. Its own size keeps its placement, and the others are spread evenly. */
export function everySize(description: Description): Description[] {
  const { placement } = description;
  // One or two lone members do not say how many sites there are.
  const siteCount = memberCountOf(placement) === placement.sites.length
    ? Math.max(placement.sites.length, USUAL_SITE_COUNT)
    : placement.sites.length;
  const names = namesFor(placement, siteCount);
  return SIZES.map((size) =>
    size === voterCountOf(placement) ? description : withSites(description, spreadOver(names, size))
  );
}

/** This cluster and the two nearest usual sizes, smallest first. */
export function neighbouringSizes(description: Description): Description[] {
  const own = voterCountOf(description.placement);
  const others = [3, 5, 7].filter((size) => size !== own).sort((a, b) =>
    Math.abs(a - own) - Math.abs(b - own)
  );
  return everySize(description).filter((_, at) => [own, ...others.slice(0, 2)].includes(at + 1));
}

/** This many voters, placed round-robin in these sites. */
export function spreadOver(names: readonly string[], voterCount: number): Site[] {
  return names.slice(0, voterCount).map((name, index) => ({
    name,
    voters: Math.ceil((voterCount - index) / names.length),
    learners: 0,
  }));
}

/** To its peers, without TCP, TLS, watchers or members that are catching up. */
export function leaderBytesPerSecond({ placement, workload }: Description): number {
  const writes = sumOver(workload, (set) => set.writesPerSecond * copyBytes(set));
  return (memberCountOf(placement) - 1) * (writes + HEARTBEAT_BYTES_PER_SECOND);
}

/** The write rate that fills the leader's link, rounded down to two digits. Null without followers. */
export function linkCeilingOf({ placement, workload }: Description): number | null {
  const followerCount = memberCountOf(placement) - 1;
  if (followerCount === 0) return null;
  const rate = totalWritesPerSecond(workload);
  const meanBytes = rate === 0
    ? copyBytes(workload)
    : sumOver(workload, (set) => set.writesPerSecond * copyBytes(set)) / rate;
  const ceiling = LINK_BYTES_PER_SECOND / (followerCount * meanBytes);
  const step = 10 ** (Math.floor(Math.log10(ceiling)) - 1);
  return rounded(Math.floor(ceiling / step) * step);
}

function copyBytes({ keyBytes, valueBytes }: KeySet): number {
  return keyBytes + valueBytes + MESSAGE_OVERHEAD_BYTES;
}

export function failurePlanOf({ placement, uptime }: Description): FailurePlan {
  return {
    ...independentPlan(1, uptime.member),
    locations: locationsOf(placement.sites.map(({ voters }) => voters)),
    zoneAvailability: uptime.site,
  };
}

export function availabilityOf(description: Description): SharedFigures {
  // A description's sizes and uptimes are always valid.
  return sharedFigures(failurePlanOf(description)) as SharedFigures;
}
