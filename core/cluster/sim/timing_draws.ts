// Random changes of a cluster's timing, up to the limits of each setting.

import type { Prng } from "../../base/prng.ts";
import { LOSS_PER_MILLE_MAX, TIMER_TICKS_MAX, TIMING_ROUND_TRIP_MS_MAX } from "../actions/timing_changes.ts";
import type { ClusterTiming } from "../timing.ts";

/** Most draws are small or set everything back, because a cluster without a leader tests little. */
export function drawTiming(planned: ClusterTiming, prng: Prng): Partial<ClusterTiming> {
  const upTo = (...limits: readonly number[]) => prng.between(0, prng.pick(limits));
  const ticks = () => 1 + upTo(3, 12, 12, TIMER_TICKS_MAX - 1);
  switch (prng.pick(["roundTrip", "heartbeat", "spread", "noSpread", "loss", "back", "back"] as const)) {
    case "roundTrip":
      return { roundTripMs: upTo(60, 400, 400, TIMING_ROUND_TRIP_MS_MAX) };
    case "heartbeat":
      return { heartbeatTicks: ticks() };
    case "spread": {
      const ends = [ticks(), ticks()];
      return { electionTicks: [Math.min(...ends), Math.max(...ends)] };
    }
    case "noSpread": {
      const timeout = ticks();
      return { electionTicks: [timeout, timeout] };
    }
    case "loss":
      return { lossPerMille: upTo(200, LOSS_PER_MILLE_MAX) };
    case "back":
      return planned;
  }
}
