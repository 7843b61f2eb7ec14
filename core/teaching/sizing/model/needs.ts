// What a cluster must do, and the figures that those requirements are held against.

import { type Goal, survives } from "../losses.ts";
import { followerOutages, healthyLatenciesMs, worstLeaderSite, writeLatencyMs } from "./client_view.ts";
import { type Description, statedValue } from "./description.ts";
import { availabilityOf } from "./sizes_compared.ts";

/** Null where nothing is required. */
export interface Needs {
  readonly survive: Goal | null;
  /** The lowest share of time with a quorum. */
  readonly availability: number | null;
  /** In ms, for the clients of every site with a member, wherever the leader is. */
  readonly latency: number | null;
}

/** In the order in which they are checked. */
export const NEED_NAMES = ["survive", "availability", "latency"] as const;
export type NeedName = (typeof NEED_NAMES)[number];

export const NO_NEEDS: Needs = { survive: null, availability: null, latency: null };

/** With fewer sites, one of them holds at least half of the voters. */
export const SITES_TO_SURVIVE_ONE = 3;
/** A smaller difference is lost in a real cluster's processing time. */
const NOTICEABLE_MS = 5;

/** Where Sizing chooses the counts, it assumes that a site must be survived, if there are enough sites. */
export function needsOf({ stated }: Description): Needs {
  return {
    survive: statedValue(stated, "survive") ??
      (stated.choosesCounts ? usualGoalOf(stated.sites.length) : null),
    availability: statedValue(stated, "availability"),
    latency: statedValue(stated, "latency"),
  };
}

export function usualGoalOf(siteCount: number): Goal {
  return siteCount >= SITES_TO_SURVIVE_ONE ? "site" : "member";
}

export function meets(description: Description, needs: Needs, name: NeedName): boolean {
  switch (name) {
    case "survive":
      return needs.survive === null || survives(votersOf(description), needs.survive);
    case "availability":
      return needs.availability === null || uptimeOf(description) >= needs.availability;
    case "latency":
      return needs.latency === null || slowestWriteMs(description) <= needs.latency;
  }
}

export function votersOf({ placement }: Description): number[] {
  return placement.sites.map(({ voters }) => voters);
}

/** Rounded, so that 2+2+1 and 1+2+2 tie. */
export function uptimeOf(description: Description): number {
  return Number(availabilityOf(description).availability.toFixed(13));
}

export function slowestWriteMs(description: Description): number {
  return Math.max(...healthyLatenciesMs(description, worstLeaderSite(description)));
}

/** A write from the leader's own site, while nothing has failed. */
export function usualWriteMs(description: Description, leader = description.leader): number {
  return writeLatencyMs(description, { leader, site: leader })!;
}

/** The same write while the follower that matters most restarts. Infinity if writes then stop. */
export function restartWriteMs(description: Description): number {
  const { leader } = description;
  const times = followerOutages(description).map((outage) =>
    writeLatencyMs(description, { outage, leader, site: leader }) ?? Infinity
  );
  return times.length === 0 ? Infinity : Math.max(...times);
}

/** As `slowestWriteMs`, while any one follower restarts. */
export function slowestRestartWriteMs(description: Description): number {
  const { sites } = description.placement;
  const times = [...sites.keys()].filter((leader) => sites[leader]!.voters > 0).flatMap((leader) =>
    followerOutages({ ...description, leader }).flatMap((outage) =>
      sites.map((_, site) => writeLatencyMs(description, { outage, leader, site }) ?? Infinity)
    )
  );
  return times.length === 0 ? Infinity : Math.max(...times);
}

/** At least twice as long, and noticeably longer. */
export function isMuchSlower(ms: number, thanMs: number): boolean {
  return ms >= 2 * thanMs && ms - thanMs >= NOTICEABLE_MS;
}
