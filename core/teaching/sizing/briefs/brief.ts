// A sizing exercise: the sites that the reader has, and what the cluster must do.

import { defaultRoundTripMs, DISTANCES_MS, siteLetter, sitePairs } from "#core/cluster/sites/placement.ts";
import { describe, type Description } from "../model/description.ts";

/** A loss that writes must survive, whichever site and members it hits. */
export type Need = "member" | "site" | "two-members" | "site+member";

export interface Brief {
  /** By site: the most members that it can run. */
  readonly machines: readonly number[];
  readonly needs: readonly Need[];
  /** Null if the sites are zones of one region. */
  readonly latency: LatencyLimit | null;
}

export interface LatencyLimit {
  /** The site of the clients. The limit applies while the leader is there too. */
  readonly home: number;
  /** The other sites in its city. Every other pair of sites is `farMs` apart. */
  readonly near: readonly number[];
  readonly farMs: number;
  readonly writeMsMax: number;
  /** The limit also holds while any one follower is down. It never applies to other failures. */
  readonly coversUpgrades: boolean;
}

/** The number of members in each of the brief's sites, which may be 0. */
export type Design = readonly number[];

export const sizeOf = (design: Design): number => design.reduce((sum, count) => sum + count, 0);

/** No members, except for one beside the clients of a brief with a limit. */
export function leastDesign({ machines, latency }: Brief): Design {
  return machines.map((_, site) => Number(site === latency?.home));
}

export function roundTripMsOf({ latency }: Brief, pair: readonly [number, number]): number {
  if (pair[0] === pair[1]) return defaultRoundTripMs(...pair);
  const isNear = latency === null ||
    pair.every((site) => site === latency.home || latency.near.includes(site));
  return isNear ? DISTANCES_MS.zones : latency.farMs;
}

/** The design as Sizing takes it. Empty sites are left out, and the others keep their letters. */
export function describeDesign(brief: Brief, design: Design): Description {
  const used = [...design.keys()].filter((site) => design[site]! > 0);
  const sites = used.map((site) => ({ name: siteLetter(site), voters: design[site]!, learners: 0 }));
  if (used.length === 1) return describe({ sites, roundTrips: new Map(), fields: {} });
  if (brief.latency === null) {
    return describe({ sites, roundTrips: new Map([["all", DISTANCES_MS.zones]]), fields: {} });
  }
  const roundTrips = new Map(
    sitePairs(used.length).map(([a, b]) => [`${a}-${b}`, roundTripMsOf(brief, [used[a]!, used[b]!])]),
  );
  return describe({ sites, roundTrips, fields: { leader: siteLetter(brief.latency.home) } });
}
