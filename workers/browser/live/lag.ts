// How far a live cluster's clock may run ahead of a member's worker.

import type { Timing } from "#core/member/options.ts";

/**
 * A third of the shortest election timeout. A heartbeat that leaves this late still arrives before any follower
 * times out: with the teaching profile, 60 ms of interval, 60 of lag and 15 of flight are less than the 150 ms
 * between a follower's first tick and its sixth.
 */
export function lagMsMaxOf({ electionTicks, tickMs }: Timing): number {
  return electionTicks * tickMs / 3;
}
