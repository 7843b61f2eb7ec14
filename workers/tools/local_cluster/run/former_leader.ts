// In a repair such as `recover leader`, the word means the member that `fail leader` hit. The present leader
// needs no repair, and there may be none.

import type { LocalStatus } from "#core/cluster/local_status.ts";
import type { Cluster } from "../cluster.ts";
import { ClusterError } from "../text/cluster_error.ts";
import { RUN } from "../text/sentences.ts";

type NeedsRepair = (member: LocalStatus["members"][number], status: LocalStatus) => boolean;

const REPAIRS = new Map<string, NeedsRepair>([
  ["recover", ({ running, paused }) => paused || !running],
  ["resume", ({ paused }) => paused],
  ["start", ({ running }) => !running],
  ["heal", ({ name }, { cuts, delays }) => [...cuts, ...delays].some(({ from }) => from === name)],
]);

export const isLeaderWord = (word: string): boolean => word.toLowerCase() === "leader";

export function rememberLeader({ status: { leader }, formerLeaders }: Cluster): void {
  if (leader === null) return;
  formerLeaders.delete(leader);
  formerLeaders.add(leader);
}

/** @throws ClusterError if the command would leave a member down and still succeed. */
export function withFormerLeader(
  { status, formerLeaders }: Cluster,
  words: readonly string[],
): readonly string[] {
  const [verb = ""] = words, needsRepair = REPAIRS.get(verb);
  if (needsRepair === undefined || !words.some(isLeaderWord)) return words;
  const broken = status.members.filter((member) =>
    needsRepair(member, status) && !words.includes(member.name)
  )
    .map(({ name }) => name);
  const meant = [...formerLeaders].findLast((name) => broken.includes(name));
  if (meant !== undefined) return words.map((word) => isLeaderWord(word) ? meant : word);
  if (broken.length === 0 || verb === "heal") return words;
  throw new ClusterError(RUN.noFormerLeader(`${verb} ${broken.join(" ")}`));
}
