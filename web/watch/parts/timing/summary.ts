// What is said of an experiment: its figures, and the settings that set it apart.

import { timingInMs } from "#core/cluster/actions/timing_changes.ts";
import { TIMING } from "#core/cluster/plan.ts";
import { longestRoundTripMs } from "#core/teaching/timing/site_distance.ts";
import { plannedTiming } from "#core/cluster/timing.ts";
import type { Failover } from "#core/teaching/timing/failover_trials.ts";
import type { TrialCluster } from "#core/teaching/timing/trial_cluster.ts";
import type { TimingStrings } from "./en.ts";

export interface Summary {
  /** Infinity if half or more found no leader. */
  readonly medianMs: number;
  readonly moreTermsCount: number;
  readonly noLeaderCount: number;
}

export function summaryOf(failovers: readonly Failover[]): Summary {
  const elected = failovers.filter((failover) => failover !== null).sort((a, b) => a.ms - b.ms);
  return {
    medianMs: elected[Math.floor(failovers.length / 2)]?.ms ?? Infinity,
    moreTermsCount: elected.filter(({ termCount }) => termCount > 1).length,
    noLeaderCount: failovers.length - elected.length,
  };
}

/** The settings of a cluster that any of the others lacks, as phrases. */
export function distinctSettings(
  cluster: TrialCluster,
  others: readonly TrialCluster[],
  text: TimingStrings["settings"],
): readonly string[] {
  const theirs = others.map((other) => settingsOf(other, text));
  return settingsOf(cluster, text).filter((phrase, at) => theirs.some((other) => other[at] !== phrase));
}

function settingsOf({ plan, change }: TrialCluster, text: TimingStrings["settings"]): readonly string[] {
  const timing = timingInMs({ ...plannedTiming(plan), ...change }, TIMING[plan.profile].tickMs);
  const sizes = plan.layout?.sites.map(({ members }) => members.length) ?? [plan.size];
  const sitesMs = plan.layout?.roundTrips.map(({ ms }) => ms) ?? [];
  return [
    text.size(sizes.join("+"), plan.nonVoters?.length ?? 0),
    text.rules[plan.rules] + (plan.broken ? text.withoutRule(plan.broken) : ""),
    text.roundTrip(sitesMs.length > 1 ? sitesMs : [longestRoundTripMs(plan.layout) ?? timing.roundTripMs]),
    text.heartbeat(timing.heartbeatMs),
    text.timeouts(...timing.electionMs),
    text.loss(timing.lossPerMille / 10),
  ];
}
