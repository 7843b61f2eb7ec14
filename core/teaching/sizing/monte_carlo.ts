// Simulates years of failures and repairs. Members, racks and zones fail and return independently, after
// exponential times with given means, and the time without a quorum is counted. Years come in independent
// blocks, each with its own seed, so that any number of workers can share them.

import { Prng } from "../../base/prng.ts";
import { nextExponential } from "./exponential.ts";
import { MINUTES_PER_YEAR } from "./formulas.ts";
import { majorityOf, toleratedFailures } from "../../member/raft/quorum.ts";
import { downShareInterval, type Interval, type OutageSums, Z_95 } from "./interval.ts";
import type { SizingRun } from "./progress.ts";
import { type FailurePlan, groupBy, ownAvailability } from "./shared_failures.ts";

export const HOURS_PER_YEAR = 8_760;
/**
 * Much longer than a repair, so that few outages cross the end of a block, and short enough to cancel between
 * blocks.
 */
export const YEARS_PER_BLOCK = 100;

/** The result of one block of years. */
export interface BlockOfYears extends OutageSums {
  readonly block: number;
  /** Number of failures and repairs. */
  readonly eventCount: number;
}

export interface YearsFigures {
  readonly years: number;
  readonly eventCount: number;
  readonly outageCount: number;
  readonly availability: number;
  readonly unavailability: number;
  readonly downMinutesPerYear: number;
  /** The interval of `unavailability`; interval.ts describes the method. */
  readonly interval: Interval;
  /** Two-sided confidence of the interval. */
  readonly confidencePercent: 95;
}

/**
 * Simulates the blocks `from` to `to - 1`.
 * @param plan must be valid (`refusalOfPlan`).
 */
export function* simulateYears(
  plan: FailurePlan,
  { seed, from, to }: { readonly seed: number; readonly from: number; readonly to: number },
): SizingRun<readonly BlockOfYears[]> {
  const blocks: BlockOfYears[] = [];
  for (let block = from; block < to; block++) {
    blocks.push(simulateBlock(plan, seed, block));
    yield { doneCount: block + 1 - from, totalCount: to - from };
  }
  return blocks;
}

/** The figures of all blocks, independent of how the workers shared them. */
export function yearsFigures(plan: FailurePlan, blocks: readonly BlockOfYears[]): YearsFigures {
  const sums = { hours: 0, outageCount: 0, downHours: 0, downHoursSquared: 0, eventCount: 0 };
  for (const block of [...blocks].sort((a, b) => a.block - b.block)) {
    sums.hours += block.hours;
    sums.outageCount += block.outageCount;
    sums.downHours += block.downHours;
    sums.downHoursSquared += block.downHoursSquared;
    sums.eventCount += block.eventCount;
  }
  const unavailability = sums.hours === 0 ? 0 : sums.downHours / sums.hours;
  return {
    years: sums.hours / HOURS_PER_YEAR,
    eventCount: sums.eventCount,
    outageCount: sums.outageCount,
    availability: 1 - unavailability,
    unavailability,
    downMinutesPerYear: unavailability * MINUTES_PER_YEAR,
    interval: downShareInterval(sums, Z_95, outageHoursOf(plan)),
    confidencePercent: 95,
  };
}

/**
 * The expected mean length of an outage, rather too long than too short. When members fail independently, an
 * outage ends with the first repair among the members that a quorum needs; when something shared fails, with
 * its repair.
 */
function outageHoursOf(
  { locations, rackAvailability, zoneAvailability, repairHours }: FailurePlan,
): number {
  const { member, rack, zone } = repairHours;
  if (rackAvailability < 1 || zoneAvailability < 1) return Math.max(member, rack, zone);
  return member / (toleratedFailures(locations.length) + 1);
}

/** Something that fails as a whole: the members that depend on it, and its two mean times. */
interface Cause {
  readonly members: readonly number[];
  readonly availability: number;
  readonly upHours: number;
  readonly downHours: number;
}

function causesOf(plan: FailurePlan): readonly Cause[] {
  const { locations, repairHours } = plan;
  const places = locations.map((location, member) => ({ ...location, member }));
  const zones = groupBy(places, (place) => place.zone);
  const racks = zones.flatMap((zone) => groupBy(zone, (place) => place.rack));
  const cause = (group: readonly { readonly member: number }[], availability: number, downHours: number) => ({
    members: group.map(({ member }) => member),
    availability,
    upHours: availability === 1 ? Infinity : (downHours * availability) / (1 - availability),
    // Never up, so it never returns.
    downHours: availability === 0 ? Infinity : downHours,
  });
  return [
    ...places.map((place) => cause([place], ownAvailability(plan), repairHours.member)),
    ...racks.map((rack) => cause(rack, plan.rackAvailability, repairHours.rack)),
    ...zones.map((zone) => cause(zone, plan.zoneAvailability, repairHours.zone)),
  ].filter(({ availability }) => availability < 1);
}

function simulateBlock(plan: FailurePlan, seed: number, block: number): BlockOfYears {
  const prng = prngOf(seed, block);
  const causes = causesOf(plan);
  const size = plan.locations.length;
  const quorum = majorityOf(size);
  const endHours = YEARS_PER_BLOCK * HOURS_PER_YEAR;
  /** For each member, the number of failed causes that it depends on. */
  const downCauses = new Uint8Array(size);
  const isDown = new Uint8Array(causes.length);
  const nextAt = new Float64Array(causes.length);
  let upCount = size;

  const toggle = (c: number) => {
    isDown[c]! ^= 1;
    for (const member of causes[c]!.members) {
      if (isDown[c]) upCount -= downCauses[member]!++ === 0 ? 1 : 0;
      else upCount += --downCauses[member]! === 0 ? 1 : 0;
    }
  };
  const planNext = (c: number, nowHours: number) => {
    const { upHours, downHours } = causes[c]!;
    const meanHours = isDown[c] ? downHours : upHours;
    nextAt[c] = meanHours === Infinity ? Infinity : nowHours + meanHours * nextExponential(prng);
  };

  // Start at a random moment: each cause is up or down by its share of time. The remaining time until its
  // next change is distributed like a whole one, because the distribution has no memory.
  causes.forEach(({ availability }, c) => {
    if (prng.nextUint32() >= availability * 0x1_0000_0000) toggle(c);
    planNext(c, 0);
  });

  let outageSince = upCount < quorum ? 0 : -1;
  let outageCount = 0;
  let downHours = 0;
  let downHoursSquared = 0;
  let eventCount = 0;
  const endOutage = (nowHours: number) => {
    const hours = nowHours - outageSince;
    outageCount += 1;
    downHours += hours;
    downHoursSquared += hours * hours;
    outageSince = -1;
  };
  for (;;) {
    let c = -1;
    let atHours = endHours;
    for (let i = 0; i < nextAt.length; i++) {
      if (nextAt[i]! < atHours) {
        atHours = nextAt[i]!;
        c = i;
      }
    }
    if (c < 0) break;
    eventCount += 1;
    toggle(c);
    planNext(c, atHours);
    if (upCount < quorum && outageSince < 0) outageSince = atHours;
    else if (upCount >= quorum && outageSince >= 0) endOutage(atHours);
  }
  if (outageSince >= 0) endOutage(endHours);
  return { block, hours: endHours, outageCount, downHours, downHoursSquared, eventCount };
}

/** A separate generator for each block. Neighbouring seeds give unrelated ones. */
function prngOf(seed: number, block: number): Prng {
  const own = new Prng(seed).state();
  return new Prng([own[0], own[1], (own[2] ^ Math.imul(block + 1, 0x9e3779b1)) >>> 0, 1]).fork();
}
