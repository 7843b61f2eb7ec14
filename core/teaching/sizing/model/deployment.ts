// What it takes to run a described cluster: its flags, and the sites that should not lead. The sheet prints this, and the
// setup page makes its files from it.

import type { Tuning } from "#core/etcd/setup/form.ts";
import { quorumOf } from "../losses.ts";
import { timeoutsOf } from "../timeouts.ts";
import { advisedWorkload } from "./advice.ts";
import type { Description } from "./description.ts";
import { isMuchSlower, usualWriteMs } from "./needs.ts";
import { tuningOf } from "./workload.ts";

/** The flags that all members share. */
export function advisedTuning(description: Description): Tuning {
  const { heartbeatMs, electionMs } = timeoutsOf(description.placement);
  return { ...tuningOf(advisedWorkload(description)), timeouts: { heartbeatMs, electionMs } };
}

/** The site with a voter in which a leader commits fastest. The described leader's site wins a tie. */
export function fastestSiteOf(description: Description): number {
  const candidates = [description.leader, ...votingSitesOf(description)];
  return candidates.sort((a, b) => usualWriteMs(description, a) - usualWriteMs(description, b))[0]!;
}

/** The sites in which a leader commits much more slowly than in the fastest. */
export function farSitesOf(description: Description): number[] {
  const { placement } = description;
  const fastestMs = usualWriteMs(description, fastestSiteOf(description));
  const far = votingSitesOf(description).filter((site) =>
    isMuchSlower(usualWriteMs(description, site), fastestMs)
  );
  const farVoterCount = far.reduce((sum, site) => sum + placement.sites[site]!.voters, 0);
  // If they could be a quorum by themselves, a working cluster might have no endpoint left.
  return farVoterCount < quorumOf(placement) ? far : [];
}

export function votingSitesOf({ placement }: Description): number[] {
  return placement.sites.flatMap(({ voters }, site) => voters > 0 ? [site] : []);
}
