// Why a local cluster has no majority, for its terminal and for its page.

import type { MemberId } from "../../base/ids.ts";
import type { Reason } from "../../base/reason.ts";
import type { LocalStatus } from "../../cluster/local_status.ts";
import { countVoters, startWay, type Voter } from "../../etcd/diagnosis/majority.ts";
import { SAY } from "../../etcd/diagnosis/sentences.ts";
import { areLinked, contactsOf, reachesQuorum } from "../../cluster/facts/cluster_facts.ts";
import { localFacts } from "../../cluster/facts/local_facts.ts";

/** Empty if some voter reaches a majority, or if the voters are not all known. */
export function diagnoseMajority(status: LocalStatus): readonly Reason[] {
  const voters = status.members.filter(({ isLearner }) => !isLearner);
  const facts = localFacts({ ...status, members: voters });
  const contactCount = (id: MemberId) => contactsOf(facts, id).length;
  const viewer = facts.config?.voters.toSorted((a, b) => contactCount(b) - contactCount(a))[0];
  if (!viewer || contactCount(viewer) === 0 || reachesQuorum(facts, viewer)) return [];
  const best = voters.map(({ name, running, paused }): Voter => {
    const isOutOfReach = !areLinked(facts, viewer, name as MemberId) || paused || status.wiped.includes(name);
    return { name, state: isOutOfReach ? "unreachable" : running ? "up" : "stopped" };
  });
  return [SAY.clusterWaits(countVoters(best)), ...startWay(best)?.sentences ?? []];
}
