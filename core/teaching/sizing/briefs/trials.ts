// In a sizing exercise, the reader places members in sites to meet a brief: a list of requirements, such as
// "writes survive the loss of a site". A trial tests that design against one requirement, by its worst case.

import { placedMembers, type Placement } from "#core/cluster/sites/placement.ts";
import { firstVoterIn, type Loss, type Outage, writesContinue } from "../losses.ts";
import { writeLatencyMs } from "../model/client_view.ts";
import type { Description } from "../model/description.ts";
import type { Brief, LatencyLimit, Need } from "./brief.ts";

/**
 * One line of a brief. A `Need` is a failure that writes must survive, "latency" is a limit on their duration, and
 * "none" stands in for the needs of a brief that has none.
 */
export type Requirement = Need | "none" | "latency";

/**
 * A requirement's worst failure, and its result. A member is an index into `placedMembers(placement)`, and a site an
 * index into `placement.sites`.
 */
export interface Trial {
  readonly requirement: Requirement;
  /** The kind of failure, with its site if a whole site fails. */
  readonly loss: Loss;
  /** The member that is the leader when the failure happens. */
  readonly leader: number;
  /** The member that is first stopped for an upgrade, if any. */
  readonly upgraded: number | null;
  /** The members that fail. */
  readonly failed: readonly number[];
  /** All members that are down at once: the upgraded one and the failed ones. */
  readonly outage: Outage;
  readonly result: "holds" | "stops" | "slow";
  /** Null if the brief sets no limit for this failure, or if writes stop. */
  readonly writeMs: number | null;
}

export function requirementsOf({ needs, latency }: Brief): readonly Requirement[] {
  const failures: readonly Requirement[] = needs.length > 0 ? needs : ["none"];
  return latency ? [...failures, "latency"] : failures;
}

/** @param description the reader's design: its placement of members, and the site of its leader. */
export function trialOf(
  requirement: Requirement,
  { brief, description }: { readonly brief: Brief; readonly description: Description },
): Trial {
  if (requirement === "latency") return slowestTrial(brief.latency!, description);
  const { placement } = description;
  const members = indexedMembers(placement);
  const largestSite = largestSiteOf(placement);
  const losesSite = requirement === "site" || requirement === "site+member";
  // In the worst case the leader is in the failing site. But a brief with a latency limit says where the leader is.
  const leaderSite = losesSite && brief.latency === null ? largestSite : description.leader;
  const leader = firstVoterIn(placement, leaderSite);
  const siteMembers = members.filter(({ site }) => site === largestSite).map(({ index }) => index);
  const singleFailure = requirement === "none" ? [] : [leader];
  const failed = losesSite ? siteMembers : singleFailure;

  // Where two things are lost at once, one of them is a member that was stopped for an upgrade.
  const hasUpgrade = requirement === "two-members" || requirement === "site+member";
  const survivors = members.filter(({ index }) => !failed.includes(index));
  const upgraded = hasUpgrade ? memberToUpgrade(survivors, leader) : null;
  const outage = { down: upgraded === null ? failed : [upgraded, ...failed], cut: null };
  return {
    requirement,
    loss: losesSite ? { kind: requirement, site: largestSite } : { kind: requirement },
    leader,
    upgraded,
    failed,
    outage,
    result: writesContinue(placement, outage) ? "holds" : "stops",
    writeMs: null,
  };
}

interface IndexedMember {
  readonly index: number;
  readonly site: number;
}

function indexedMembers(placement: Placement): readonly IndexedMember[] {
  return placedMembers(placement).map(({ site }, index) => ({ site, index }));
}

/** The first of the sites with the most voters. */
function largestSiteOf({ sites }: Placement): number {
  const voterCounts = sites.map(({ voters }) => voters);
  return voterCounts.indexOf(Math.max(...voterCounts));
}

/** Prefers a follower, and of those one that leaves its site another running member. */
function memberToUpgrade(survivors: readonly IndexedMember[], leader: number): number | null {
  const followers = survivors.filter(({ index }) => index !== leader);
  const hasNeighbour = (member: IndexedMember) =>
    survivors.some((other) => other !== member && other.site === member.site);
  const chosen = followers.findLast(hasNeighbour) ?? followers.at(-1) ?? survivors[0];
  return chosen?.index ?? null;
}

/**
 * Tests the latency limit, with the leader and the clients in one site. If the limit also covers upgrades, one
 * follower is down, unless the design is already too slow with every member up.
 */
function slowestTrial({ coversUpgrades, writeMsMax }: LatencyLimit, description: Description): Trial {
  const { placement, leader: site } = description;
  const leader = firstVoterIn(placement, site);
  const trialWithout = (upgraded: number | null): Trial => {
    const outage = { down: upgraded === null ? [] : [upgraded], cut: null };
    const writeMs = writeLatencyMs(description, { outage, leader: site, site });
    const loss = { kind: upgraded === null ? "none" : "member" } as const;
    const result = resultOf(writeMs, writeMsMax);
    return { requirement: "latency", loss, leader, upgraded, failed: [], outage, result, writeMs };
  };
  const healthy = trialWithout(null);
  if (!coversUpgrades || healthy.result !== "holds") return healthy;
  const roundTripMsTo = (member: IndexedMember) => placement.roundTripsMs[site]![member.site]!;
  const followers = indexedMembers(placement).filter(({ index }) => index !== leader);
  // Writes slow down most when the nearest follower is down.
  const [nearest] = followers.sort((a, b) => roundTripMsTo(a) - roundTripMsTo(b));
  return nearest === undefined ? healthy : trialWithout(nearest.index);
}

function resultOf(writeMs: number | null, writeMsMax: number): Trial["result"] {
  if (writeMs === null) return "stops";
  return writeMs > writeMsMax ? "slow" : "holds";
}
