// Why a local cluster has no majority, for its terminal and for its page.

import type { MemberId } from "../../base/ids.ts";
import type { Reason } from "../../base/reason.ts";
import type { LocalStatus } from "../../cluster/local_status.ts";
import { countVoters, startWay, type Voter } from "../../etcd/diagnosis/majority.ts";
import { SAY } from "../../etcd/diagnosis/sentences.ts";
import { areLinked, contactsOf, reachesQuorum } from "../../cluster/facts/cluster_facts.ts";

/** Empty if some voter reaches a majority, or if members that were added by hand may make one. */
export function diagnoseMajority({ members, cuts, wiped, unmanaged }: LocalStatus): readonly Reason[] {
  const voters = members.filter(({ isLearner }) => !isLearner);
  const facts = {
    members: voters.map(({ name, running, paused }) => ({ id: name as MemberId, isUp: running && !paused })),
    config: { voters: voters.map(({ name }) => name as MemberId), votersOutgoing: [] },
    cuts,
  };
  const contactCount = (id: MemberId) => contactsOf(facts, id).length;
  const viewer = facts.config.voters.toSorted((a, b) => contactCount(b) - contactCount(a))[0];
  if (!viewer || contactCount(viewer) === 0 || reachesQuorum(facts, viewer) || unmanaged.length > 0) {
    return [];
  }
  const best = voters.map(({ name, running, paused }): Voter => {
    const isOutOfReach = !areLinked(facts, viewer, name as MemberId) || paused || wiped.includes(name);
    return { name, state: isOutOfReach ? "unreachable" : running ? "up" : "stopped" };
  });
  return [SAY.clusterWaits(countVoters(best)), ...startWay(best)?.sentences ?? []];
}
