// With sites, the round trip that matters for the timers is the longest.

import { sitePairs } from "../../cluster/sites/placement.ts";
import { ONE_SITE, roundTripMs, type SiteLayout } from "../../cluster/sites/sites.ts";

/** Null for a single site. */
export function longestRoundTripMs(layout: SiteLayout = ONE_SITE): number | null {
  const { sites } = layout;
  const tripsMs = sitePairs(sites.length).map(([a, b]) =>
    roundTripMs(layout, sites[a]!.name, sites[b]!.name)
  );
  return tripsMs.length === 0 ? null : Math.max(...tripsMs);
}
