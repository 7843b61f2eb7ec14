// How far the page's virtual clock may run ahead of the Web Worker in which a member runs.

import type { Timing } from "#core/member/options.ts";

/**
 * A third of the shortest election timeout. A heartbeat that leaves this late still arrives before any follower
 * times out. For example, with the teaching profile's timing, the heartbeat interval (60 ms), this lag (60 ms) and
 * the network delay (15 ms) add up to 135 ms. A follower times out at its sixth tick, 150 ms after its first.
 */
export function lagMsMaxOf({ electionTicks, tickMs }: Timing): number {
  return electionTicks * tickMs / 3;
}
