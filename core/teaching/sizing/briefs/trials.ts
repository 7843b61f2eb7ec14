// Tests a design against each need of its brief, by the worst failure that the need covers.

import { placedMembers } from "#core/cluster/sites/placement.ts";
import { firstVoterIn, type Loss, type Outage, writesContinue } from "../losses.ts";
import { writeLatencyMs } from "../model/client_view.ts";
import type { Description } from "../model/description.ts";
import type { Brief, LatencyLimit, Need } from "./brief.ts";

/** A line of a brief. "none" stands in for the needs of a brief that has none. */
export type Requirement = Need | "none" | "latency";

/** Members are indexes into `placedMembers`, and sites into the description's. */
export interface Trial {
  readonly requirement: Requirement;
  readonly loss: Loss;
  /** It leads until the failure. */
  readonly leader: number;
  /** The member that is first stopped for an upgrade, if any. */
  readonly upgraded: number | null;
  /** The members that fail then. */
  readonly failed: readonly number[];
  /** Both together. */
  readonly outage: Outage;
  readonly result: "holds" | "stops" | "slow";
  /** Null if the brief sets no limit for this failure, or if writes stop. */
  readonly writeMs: number | null;
}

export function requirementsOf({ needs, latency }: Brief): readonly Requirement[] {
  return [...needs.length > 0 ? needs : ["none"] as const, ...latency ? ["latency"] as const : []];
}

export function trialOf(brief: Brief, description: Description, requirement: Requirement): Trial {
  if (requirement === "latency") return slowestTrial(brief.latency!, description);
  const { placement, placement: { sites } } = description;
  const members = placedMembers(placement).map(({ site }, index) => ({ site, index }));
  const site = sites.findIndex(({ voters }) => voters === Math.max(...sites.map(({ voters }) => voters)));
  const hitsSite = requirement === "site" || requirement === "site+member";
  // The failure takes the leader along, unless the brief says where the leader is.
  const leader = firstVoterIn(placement, hitsSite && brief.latency === null ? site : description.leader);
  const failed = hitsSite
    ? members.filter((member) => member.site === site).map(({ index }) => index)
    : requirement === "none"
    ? []
    : [leader];
  const hasUpgrade = requirement === "two-members" || requirement === "site+member";
  const spared = members.filter(({ index }) => hasUpgrade && !failed.includes(index));
  // If possible, the upgrade leaves its site a running member.
  const followers = spared.filter(({ index }) => index !== leader);
  const paired = followers.findLast((one) =>
    spared.some((other) => other !== one && other.site === one.site)
  );
  const upgraded = (paired ?? followers.at(-1) ?? spared[0])?.index ?? null;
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

/** A design that is too slow with every member up is shown without an upgrade. */
function slowestTrial({ coversUpgrades, writeMsMax }: LatencyLimit, description: Description): Trial {
  const { placement, leader: site } = description;
  const leader = firstVoterIn(placement, site);
  const timed = (upgraded: number | null): Trial => {
    const outage = { down: upgraded === null ? [] : [upgraded], cut: null };
    const writeMs = writeLatencyMs(description, { outage, leader: site, site });
    const result = writeMs === null ? "stops" : writeMs > writeMsMax ? "slow" : "holds";
    const loss = { kind: upgraded === null ? "none" : "member" } as const;
    return { requirement: "latency", loss, leader, upgraded, failed: [], outage, result, writeMs };
  };
  const healthy = timed(null);
  if (!coversUpgrades || healthy.result !== "holds") return healthy;
  const distanceOf = ({ site: other }: { site: number }) => placement.roundTripsMs[site]![other]!;
  // The quorum misses the nearest follower most.
  const [nearest] = placedMembers(placement).map((member, index) => ({ ...member, index }))
    .filter(({ index }) => index !== leader).sort((a, b) => distanceOf(a) - distanceOf(b));
  return nearest === undefined ? healthy : timed(nearest.index);
}
