// What each site's clients experience after a loss: whether they are served, how fast, and after what pause.

import {
  commitLatencyMs,
  type Loss,
  lossesOf,
  type Outage,
  outagesOf,
  quorumOf,
  reaches,
  runningVoters,
} from "../losses.ts";
import { timeoutsOf } from "../timeouts.ts";
import { type LatencyRange, type ToleranceRow, toleranceRow } from "../tolerance_table.ts";
import type { Description } from "./description.ts";

/**
 * The write latency, or why there is none. "depends": some of the possible next leaders cannot reach the
 * site.
 */
export type Service = LatencyRange | "down" | "not-served" | "depends";

export interface ClientRow extends ToleranceRow {
  /** By the clients' site. */
  readonly clients: readonly Service[];
  /** Null if the leader stays, or if writes never resume. It starts at 0 if the loss may spare the leader. */
  readonly pauseMs: LatencyRange | null;
}

/** One way for a loss to happen, and the sites that may lead after it. */
export interface Case {
  readonly outage: Outage;
  readonly leaders: readonly number[];
}

export const NO_OUTAGE: Outage = { down: [], cut: null };

export function clientTable(description: Description): ClientRow[] {
  return lossesOf(description.placement.sites.length).map((loss) => clientRow(description, loss));
}

/** The row's `outage` is its example, for simulations and real runs. It hits the leader if the loss can. */
export function clientRow(description: Description, loss: Loss): ClientRow {
  const row = toleranceRow(description.placement, loss);
  const cases = row.writes ? casesOf(description, loss) : [];
  const clients = servicesOf(description, cases)
    .map((service, site) => "site" in loss && loss.site === site ? "down" : service);
  const failover = cases.find(({ mayChange }) => mayChange);
  if (!failover) return { ...row, clients, pauseMs: null };
  const { min, max } = failoverPauseMs(description, failover.outage);
  return {
    ...row,
    outage: failover.outage,
    clients,
    pauseMs: { min: cases.some(({ mayStay }) => mayStay) ? 0 : min, max },
  };
}

/** Every way for a loss to happen. Writes must continue after it. */
export function casesOf({ placement, leader }: Description, loss: Loss) {
  return outagesOf(placement, loss).map((outage) => {
    const canLead = (site: number) => commitLatencyMs(placement, outage, site) !== null;
    const mayStay = canLead(leader);
    const mayChange = !mayStay || runningVoters(placement, outage)[leader]! < placement.sites[leader]!.voters;
    return {
      outage,
      mayStay,
      mayChange,
      leaders: mayChange ? [...placement.sites.keys()].filter(canLead) : [leader],
    };
  });
}

/** By the clients' site, over these outages and the sites that may lead in each. */
export function servicesOf(
  description: Description,
  cases: readonly Case[],
): Service[] {
  return description.placement.sites.map((_, site) => {
    const all = cases.flatMap(({ outage, leaders }) =>
      leaders.map((leader) => writeLatencyMs(description, { outage, leader, site }))
    );
    const served = all.filter((ms) => ms !== null);
    if (served.length === 0) return "not-served";
    return served.length < all.length ? "depends" : { min: Math.min(...served), max: Math.max(...served) };
  });
}

/** Every way to lose one voter other than the leader. */
export function followerOutages({ placement, leader }: Description): Outage[] {
  return outagesOf(placement, { kind: "member" }).filter((outage) =>
    runningVoters(placement, outage)[leader]! > 0
  );
}

/**
 * On an idle cluster: the trip to the leader, its trip to a quorum, and one fsync. Null if it is not served.
 */
export function writeLatencyMs(
  { placement, fsyncMs }: Description,
  { outage = NO_OUTAGE, leader, site }: {
    readonly outage?: Outage;
    readonly leader: number;
    readonly site: number;
  },
): number | null {
  const commitMs = commitLatencyMs(placement, outage, leader);
  if (commitMs === null || !reaches(outage, site, leader)) return null;
  const tripMs = site === leader ? 0 : placement.roundTripsMs[site]![leader]!;
  return Math.round((tripMs + commitMs + fsyncMs) * 1e3) / 1e3;
}

/** By the clients' site, while nothing has failed. The leader's site must have a voter. */
export function healthyLatenciesMs(description: Description, leader = description.leader): number[] {
  return description.placement.sites.map((_, site) => writeLatencyMs(description, { leader, site })!);
}

/** The site whose leader is slowest for its farthest clients, and then for its nearest. */
export function worstLeaderSite(description: Description): number {
  const candidates = description.placement.sites.flatMap(({ voters }, site) => voters > 0 ? [site] : []);
  const ranked = [description.leader, ...candidates].map((site) => ({
    site,
    ms: healthyLatenciesMs(description, site),
  }));
  return ranked.sort((a, b) =>
    Math.max(...b.ms) - Math.max(...a.ms) || Math.min(...b.ms) - Math.min(...a.ms)
  )[0]!.site;
}

/**
 * From the loss of the leader to the next acknowledged write. A follower campaigns one to two election
 * timeouts after the last heartbeat, and a split vote costs about one more. Pre-vote, vote, forwarding and
 * commit then take a round trip each.
 */
export function failoverPauseMs(
  { placement, fsyncMs }: Description,
  { cut }: Outage = NO_OUTAGE,
): LatencyRange {
  const { heartbeatMs, electionMs, longestRoundTripMs } = timeoutsOf(placement);
  // Voters that still hear the old leader refuse to vote until it steps down, up to two timeouts later.
  const awaitsStepDown = cut?.every((site) => placement.sites[site]!.voters < quorumOf(placement));
  return {
    min: electionMs - heartbeatMs,
    max: Math.round((awaitsStepDown ? 5 : 3) * electionMs + 4 * (longestRoundTripMs + fsyncMs)),
  };
}
