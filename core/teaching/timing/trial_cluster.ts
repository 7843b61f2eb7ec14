// The cluster that the trials build: one like that in a frame, but new and without its faults.

import type { ClusterFrame } from "../../cluster/frame/frame.ts";
import { isVoter } from "../../cluster/frame/quorum.ts";
import { currentMembers, timingChangeOf } from "../../cluster/frame/reading.ts";
import { defaultMemberName } from "../../cluster/identity.ts";
import type { ClusterPlan } from "../../cluster/plan.ts";
import { bySite, ONE_SITE } from "../../cluster/sites/sites.ts";
import type { ClusterTiming } from "../../cluster/timing.ts";

export interface TrialCluster {
  readonly plan: ClusterPlan;
  readonly change: Partial<ClusterTiming>;
}

/** Members may have come and gone, so they are numbered afresh, with the voters first. */
export function trialClusterOf(frame: ClusterFrame): TrialCluster {
  const { layout: _layout, nonVoters: _nonVoters, ...plan } = frame.plan;
  const present = currentMembers(frame);
  const voters = present.filter((member) => isVoter(frame, member));
  const members = [...new Set([...voters, ...present])]
    .map(({ name }, place) => ({ name, newName: defaultMemberName(place) }));
  const newNames = (some: typeof members) => some.map(({ newName }) => newName);

  const layout = frame.layout ?? ONE_SITE;
  const sites = bySite(layout, members).map((site) => ({
    name: site.name,
    members: newNames([...site.members]),
  }));
  const isUsed = (site: string) => sites.some(({ name }) => name === site);
  const roundTrips = layout.roundTrips.filter(({ a, b }) => isUsed(a) && isUsed(b));
  const nonVoters = newNames(members.slice(voters.length));
  // Sites have round trips of their own.
  const change = timingChangeOf(frame) ?? {};
  const { roundTripMs: _roundTripMs, ...timers } = change;
  return {
    plan: {
      ...plan,
      size: members.length,
      ...(layout.sites.length > 1 && { layout: { sites, roundTrips } }),
      ...(plan.literal ? { literal: { voterCount: voters.length } } : nonVoters.length > 0 && { nonVoters }),
    },
    change: layout.sites.length > 1 ? timers : change,
  };
}
