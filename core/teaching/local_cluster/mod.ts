// Why a local cluster has no majority, for its terminal and for its page.

import type { MemberId } from "../../base/ids.ts";
import type { Reason } from "../../base/reason.ts";
import { linkState } from "../../cluster/network/links.ts";
import type { LocalStatus } from "../../cluster/local_status.ts";
import { countVoters, hasMajority, startWay, type Voter } from "../../etcd/diagnosis/majority.ts";
import { SAY } from "../../etcd/diagnosis/sentences.ts";

/** Empty if some voter reaches a majority, or if members that were added by hand may make one. */
export function diagnoseMajority({ members, cuts, wiped, unmanaged }: LocalStatus): readonly Reason[] {
  const voters = members.filter(({ isLearner }) => !isLearner);
  const views = voters.filter(({ running, paused }) => running && !paused).map(({ name: viewer }) =>
    voters.map(({ name, running, paused }): Voter => {
      const isCut = linkState(cuts, viewer as MemberId, name as MemberId) !== "open";
      return {
        name,
        state: isCut || paused || wiped.includes(name) ? "unreachable" : running ? "up" : "stopped",
      };
    })
  );
  const upCount = (view: readonly Voter[]) => view.filter(({ state }) => state === "up").length;
  const [best] = views.sort((a, b) => upCount(b) - upCount(a));
  if (best === undefined || hasMajority(best) || unmanaged.length > 0) return [];
  return [SAY.clusterWaits(countVoters(best)), ...startWay(best)?.sentences ?? []];
}
