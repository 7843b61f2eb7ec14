// The timing of a simulated cluster: its plan's, and what the action `timing` has changed since.

import type { Reason } from "../../base/reason.ts";
import type { Timing } from "../../member/options.ts";
import { hasNoSpread, invalidTiming } from "../actions/timing_changes.ts";
import { REASONS } from "../reasons.ts";
import { isAlgorithm } from "../student_code.ts";
import { type ClusterTiming, clusterTimingOf, differenceFrom, timersAfter } from "../timing.ts";
import type { SimSettings } from "./sim_settings.ts";

export class SimTiming {
  readonly #plan: SimSettings;
  /** Only what differs from the plan, so a cluster that is set back is as if it had never been changed. */
  readonly change: Partial<ClusterTiming> | undefined;
  readonly timers: Timing;
  /** Equal timeouts tie only if the members also tick together. */
  readonly alignsTicks: boolean;

  constructor(plan: SimSettings, change: Partial<ClusterTiming> = {}) {
    this.#plan = plan;
    this.change = differenceFrom(clusterTimingOf(plan), change);
    this.timers = timersAfter(plan.timing, this.change);
    this.alignsTicks = hasNoSpread(this.change);
  }

  get current(): ClusterTiming {
    return { ...clusterTimingOf(this.#plan), ...this.change };
  }

  /** The timing after a further change, or why this cluster cannot make it. */
  after(change: Partial<ClusterTiming>, { hasSites }: { readonly hasSites: boolean }): SimTiming | Reason {
    const plan = this.#plan;
    const unplanned = differenceFrom(clusterTimingOf(plan), change) ?? {};
    const invalid = invalidTiming(unplanned, plan.timing.tickMs);
    if (invalid !== null) return invalid;
    if (isAlgorithm(plan.learner)) return REASONS.ownTimers();
    if (hasSites && unplanned.roundTripMs !== undefined) return REASONS.sitesHaveRoundTrips();
    const addsSpread = unplanned.electionTicks !== undefined && !hasNoSpread(unplanned);
    if (addsSpread && plan.broken === "randomTimeouts") return REASONS.noRandomTimeouts();
    return new SimTiming(plan, { ...this.change, ...change });
  }
}
