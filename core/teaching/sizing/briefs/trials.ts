// Tests a design against each need of its brief, by the worst failure that the need covers.

import { placedMembers, type Placement } from "#core/cluster/sites/placement.ts";
import { firstVoterIn, type Loss, type Outage, writesContinue } from "../losses.ts";
import { writeLatencyMs } from "../model/client_view.ts";
import type { Description } from "../model/description.ts";
import type { Brief, LatencyLimit, Need } from "./brief.ts";

/** One line of a brief, which is the exercise's list of requirements. "none" stands in for the needs of a brief that has none. */
export type Requirement = Need | "none" | "latency";

/** A requirement's worst failure, and its result. Members are indexes into `placedMembers`, and sites into the description's. */
export interface Trial {
  readonly requirement: Requirement;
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

export function trialOf(brief: Brief, description: Description, requirement: Requirement): Trial {
  if (requirement === "latency") return slowestTrial(brief.latency!, description);
  const { placement } = description;
  const members = indexedMembers(placement);
  const site = largestSiteOf(placement);
  const hitsSite = requirement === "site" || requirement === "site+member";
  // The failure takes the leader along, unless the brief says where the leader is.
  const leaderSite = hitsSite && brief.latency === null ? site : description.leader;
  const leader = firstVoterIn(placement, leaderSite);
  const siteMembers = members.filter((member) => member.site === site).map(({ index }) => index);
  const singleFailure = requirement === "none" ? [] : [leader];
  const failed = hitsSite ? siteMembers : singleFailure;
  const hasUpgrade = requirement === "two-members" || requirement === "site+member";
  const survivors = members.filter(({ index }) => !failed.includes(index));
  const upgraded = hasUpgrade ? memberToUpgrade(survivors, leader) : null;
  const outage = { down: upgraded === null ? failed : [upgraded, ...failed], cut: null };
  return {
    requirement,
    loss: hitsSite ? { kind: requirement, site } : { kind: requirement },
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

/** A design that is too slow with every member up is shown without an upgrade. */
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
  const distanceOf = (member: IndexedMember) => placement.roundTripsMs[site]![member.site]!;
  const followers = indexedMembers(placement).filter(({ index }) => index !== leader);
  // Writes slow down most when the nearest follower is down.
  const [nearest] = followers.sort((a, b) => distanceOf(a) - distanceOf(b));
  return nearest === undefined ? healthy : trialWithout(nearest.index);
}

function resultOf(writeMs: number | null, writeMsMax: number): Trial["result"] {
  if (writeMs === null) return "stops";
  return writeMs > writeMsMax ? "slow" : "holds";
}
