// The timers and the network of a whole cluster. Its plan gives their first values, and the action `timing` changes
// them while the cluster runs.

import type { Timing } from "../member/options.ts";
import { type ClusterPlan, linkDelaysOf, timingOfPlan } from "./plan.ts";

export interface ClusterTiming {
  /** The mean of a message and its reply, before any fault. Sites have round trips of their own. */
  readonly roundTripMs: number;
  readonly heartbeatTicks: number;
  /** Each election timeout is drawn from this range, both ends included. */
  readonly electionTicks: readonly [min: number, max: number];
  /** Of 1,000 messages on any link, this many are lost. */
  readonly lossPerMille: number;
}

/** The timing that a cluster begins with. */
export function plannedTiming(plan: Pick<ClusterPlan, "profile" | "limits" | "broken">): ClusterTiming {
  const link = { ...linkDelaysOf(plan), lossPerMille: plan.limits?.lossPerMille ?? 0 };
  return clusterTimingOf({ ...plan, timing: timingOfPlan(plan), link });
}

/** The same, from a simulator's settings. */
export function clusterTimingOf(
  { timing, link, broken }: Pick<ClusterPlan, "broken"> & {
    readonly timing: Timing;
    readonly link: ReturnType<typeof linkDelaysOf> & { readonly lossPerMille: number };
  },
): ClusterTiming {
  const { heartbeatTicks, electionTicks, electionTicksMax = 2 * electionTicks - 1 } = timing;
  return {
    roundTripMs: link.delayMsMin + link.delayMsMax,
    heartbeatTicks,
    electionTicks: [electionTicks, broken === "randomTimeouts" ? electionTicks : electionTicksMax],
    lossPerMille: link.lossPerMille,
  };
}

/** The members' timers after a change. */
export function timersAfter(planned: Timing, change: Partial<ClusterTiming> = {}): Timing {
  if (change.heartbeatTicks === undefined && change.electionTicks === undefined) return planned;
  const usualMax = planned.electionTicksMax ?? 2 * planned.electionTicks - 1;
  const [electionTicks, electionTicksMax] = change.electionTicks ?? [planned.electionTicks, usualMax];
  return {
    tickMs: planned.tickMs,
    heartbeatTicks: change.heartbeatTicks ?? planned.heartbeatTicks,
    electionTicks,
    electionTicksMax,
    // As in etcd, a request waits for a fixed time and two election timeouts.
    requestTimeoutTicks: planned.requestTimeoutTicks + 2 * Math.max(0, electionTicks - planned.electionTicks),
  };
}

/** The part of a change that differs from this timing; undefined if none does. */
export function differenceFrom(
  timing: ClusterTiming,
  change: Partial<ClusterTiming>,
): Partial<ClusterTiming> | undefined {
  const differing = Object.entries(change).filter(([name, value]) =>
    String(value) !== String(timing[name as keyof ClusterTiming])
  );
  return differing.length === 0 ? undefined : Object.fromEntries(differing);
}
