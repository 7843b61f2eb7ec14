// Chooses how many members go to each site. docs/sizing.md states the order of preference.

import { placementOf, voterCountOf } from "#core/cluster/sites/placement.ts";
import { namesFor } from "../nearest_better.ts";
import { SIZES } from "../sizes.ts";
import { applicationOf, mindsSlowWrites } from "./application.ts";
import { failoverPauseMs } from "./client_view.ts";
import { describe, type Description, statedFor, statedValue, withSites } from "./description.ts";
import { limitNeededMs } from "./effects.ts";
import {
  isMuchSlower,
  meets,
  NEED_NAMES,
  type NeedName,
  type Needs,
  NO_NEEDS,
  restartWriteMs,
  SITES_TO_SURVIVE_ONE,
  slowestRestartWriteMs,
  slowestWriteMs,
  uptimeOf,
  usualWriteMs,
} from "./needs.ts";

export interface Choice {
  readonly description: Description;
  /** Null if it meets the needs. Otherwise no placement meets this need, and `description` comes closest. */
  readonly unmet: NeedName | null;
}

/** etcd advises no more, so a larger cluster is chosen only if the needs leave no other. */
const ADVISED_SIZE_MAX = 7;

/** The recommended placement in the sites of `offered`. If those are too few, the closest one has more. */
export function choose(offered: Description, needs: Needs): Choice {
  const smallestSize = SIZES.find((size) =>
    candidatesOf(offered, size).some((candidate) => NEED_NAMES.every((name) => meets(candidate, needs, name)))
  );
  const smallest = bestAmong(offered, needs, smallestSize === undefined ? SIZES : [smallestSize]);
  if (smallest.unmet === "survive") {
    const names = namesFor(offered.placement, SITES_TO_SURVIVE_ONE);
    const wider = withSites(offered, names.map((name) => ({ name, voters: 1, learners: 0 })));
    const { description } = bestAmong(wider, { ...NO_NEEDS, survive: needs.survive }, SIZES);
    return { description, unmet: "survive" };
  }
  // The smallest is odd: an even cluster without one of its members does at least as well.
  const nextOddSize = voterCountOf(smallest.description.placement) + 2;
  if (smallest.unmet !== null || nextOddSize > ADVISED_SIZE_MAX) return smallest;
  // A limit on latency decides which of the larger placements avoid the slow writes.
  const able = candidatesOf(offered, nextOddSize).filter((candidate) =>
    NEED_NAMES.every((name) => meets(candidate, needs, name)) &&
    (needs.latency === null || spares(candidate, smallest.description, needs))
  );
  const larger = able.length > 0 ? preferred(offered, able) : null;
  return larger && spares(larger, smallest.description, needs)
    ? { description: larger, unmet: null }
    : smallest;
}

/** Whether a follower's restart makes the smaller cluster's writes too slow, and the larger one avoids that. */
export function spares(larger: Description, smaller: Description, { latency }: Needs): boolean {
  if (latency !== null) {
    return slowestRestartWriteMs(smaller) > latency && slowestRestartWriteMs(larger) <= latency;
  }
  const restartMs = restartWriteMs(smaller);
  return mindsSlowWrites(smaller.workload) && isMuchSlower(restartMs, usualWriteMs(smaller)) &&
    isMuchSlower(restartMs, restartWriteMs(larger));
}

/** The best of all placements with one of these sizes. */
export function bestAmong(offered: Description, needs: Needs, sizes: readonly number[]): Choice {
  let candidates = sizes.flatMap((size) => candidatesOf(offered, size));
  for (const name of NEED_NAMES) {
    const meeting = candidates.filter((candidate) => meets(candidate, needs, name));
    if (meeting.length === 0) {
      return { description: preferred(offered, closest(candidates, name)), unmet: name };
    }
    candidates = meeting;
  }
  return { description: preferred(offered, candidates), unmet: null };
}

/** Each has the leader where its own site writes fastest, unless the user has placed it. */
function candidatesOf(offered: Description, size: number): Description[] {
  const { sites, roundTripsMs } = offered.placement;
  const statedLeader = statedValue(offered.stated, "leader");
  return countsOf(size, sites.length).flatMap((counts) => {
    const used = [...sites.keys()].filter((site) => counts[site]! > 0);
    if (statedLeader !== null && !used.includes(statedLeader)) return [];
    const placement = placementOf(
      used.map((site) => ({ name: sites[site]!.name, voters: counts[site]! })),
      (a, b) => roundTripsMs[used[a]!]![used[b]!]!,
    );
    const leaders = statedLeader === null ? [...used.keys()] : [used.indexOf(statedLeader)];
    const led = leaders.map((leader) => ({ ...offered, placement, leader }));
    return least(least(led, (one) => usualWriteMs(one)), restartWriteMs).slice(0, 1);
  });
}

/** Every way to put `size` members into this many sites. Those that fill the first sites come first. */
function countsOf(size: number, siteCount: number): number[][] {
  if (siteCount === 1) return [[size]];
  return Array.from({ length: size + 1 }, (_, rest) => rest)
    .flatMap((rest) => countsOf(rest, siteCount - 1).map((others) => [size - rest, ...others]));
}

function closest(candidates: readonly Description[], unmet: NeedName): Description[] {
  switch (unmet) {
    case "survive":
      return least(candidates, ({ placement }) => Math.max(...placement.sites.map(({ voters }) => voters)));
    case "availability":
      return least(candidates, (candidate) => -uptimeOf(candidate));
    case "latency":
      return least(candidates, slowestWriteMs);
  }
}

function preferred(offered: Description, candidates: readonly Description[]): Description {
  const smallest = least(candidates, ({ placement }) => voterCountOf(placement));
  const offeredIndexOf = ({ placement, leader }: Description) =>
    offered.placement.sites.findIndex(({ name }) => name === placement.sites[leader]!.name);
  const tieBreakers: readonly ((candidate: Description) => number)[] = [
    (candidate) => -uptimeOf(candidate),
    restartWriteMs,
    (candidate) => usualWriteMs(candidate),
    slowestWriteMs,
    // The leader's distance from all sites, since those without a member may have clients too.
    (candidate) => offered.placement.roundTripsMs[offeredIndexOf(candidate)]!.reduce((sum, ms) => sum + ms),
  ];
  const { placement: { sites, roundTripsMs }, leader } = tieBreakers.reduce(
    least,
    tolerable(offered, smallest),
  )[0]!;
  // A description assumes its leader in the first site. The others follow by their distance from it.
  const distanceOf = (site: number) => site === leader ? -1 : roundTripsMs[leader]![site]!;
  const order = [...sites.keys()].sort((a, b) => distanceOf(a) - distanceOf(b));
  return describe(statedFor(offered, order.map((site) => sites[site]!)));
}

/** Those that suit the application: with a failover that it rides out, and fast during a restart if it minds. */
function tolerable({ workload }: Description, candidates: readonly Description[]): Description[] {
  const application = applicationOf(workload);
  const isTooLong = (candidate: Description) => {
    const failover = { outage: { down: [0], cut: null }, pauseMs: failoverPauseMs(candidate).max };
    return application !== null && limitNeededMs(candidate, application, failover) > application.pauseMsMax;
  };
  const riddenOut = least(candidates, (candidate) => Number(isTooLong(candidate)));
  if (!mindsSlowWrites(workload)) return riddenOut;
  const fastestMs = Math.min(...riddenOut.map(restartWriteMs));
  return riddenOut.filter((candidate) => !isMuchSlower(restartWriteMs(candidate), fastestMs));
}

/** The items with the lowest score, in their order. */
function least<T>(items: readonly T[], scoreOf: (item: T) => number): T[] {
  const scores = items.map((item) => scoreOf(item));
  const lowest = Math.min(...scores);
  return items.filter((_, at) => scores[at] === lowest);
}
