// The facts of a cluster of real processes, from its status. The members' names serve as their IDs.

import type { MemberId } from "../../base/ids.ts";
import type { LocalStatus } from "../local_status.ts";
import type { ClusterFacts } from "./cluster_facts.ts";

export type KnownStatus =
  & Pick<LocalStatus, "members" | "cuts">
  & Partial<Pick<LocalStatus, "unmanaged" | "lacksMemberList">>;

/** There is no configuration unless the status has every voter. */
export function localFacts({ members, cuts, unmanaged = [], lacksMemberList }: KnownStatus): ClusterFacts {
  const voters = members.filter(({ isLearner }) => !isLearner).map(({ name }) => name as MemberId);
  const hasEveryVoter = !lacksMemberList && unmanaged.length === 0;
  return {
    members: members.map(({ name, running, paused }) => ({ id: name as MemberId, isUp: running && !paused })),
    config: hasEveryVoter ? { voters, votersOutgoing: [] } : undefined,
    cuts,
  };
}
