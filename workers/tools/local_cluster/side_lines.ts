// Says where to write on each side of a partition, and what will come of it.

import type { MemberId } from "#core/base/ids.ts";
import type { LocalStatus } from "#core/cluster/local_status.ts";
import { sidesAmong } from "#core/cluster/network/links.ts";
import { hostIn } from "#core/etcd/join/shorthand.ts";
import { isLoopback } from "#core/etcd/setup/hosts.ts";
import { listed, shownName } from "#core/etcd/story.ts";
import { ctlCommand } from "#core/etcd/usage_hints.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";

type Member = LocalStatus["members"][number];

/** Empty unless the cuts divide the cluster. A line that starts with two spaces is a command. */
export function sideLines({ members, cuts, leader }: LocalStatus): string[] {
  const groups = sidesAmong(members.map(({ name }) => name as MemberId), cuts);
  if (groups.length < 2) return [];
  const voters = members.filter(({ isLearner }) => !isLearner);
  const upVoters = voters.filter(mayBeUp);
  const sides = groups.map((names) => upVoters.filter(({ name }) => names.includes(name as MemberId)));
  // The minority comes first: by the time that its write has timed out, the majority has a leader.
  const smallestFirst = sides.filter((side) => side.length > 0).sort((a, b) => a.length - b.length);
  return smallestFirst.flatMap((side) => linesOfSide(side, { voterCount: voters.length, leader }));
}

function linesOfSide(
  side: readonly Member[],
  { voterCount, leader }: { readonly voterCount: number; readonly leader: LocalStatus["leader"] },
): string[] {
  const names = listed(side.map(({ name }) => shownName(name)), "and");
  const count = `${names} ${side.length > 1 ? "are" : "is"} ${side.length} of ${voterCount} voters`;
  const write = `  ${ctlCommand(side.map(({ clientUrl }) => clientUrl))} put hello`;
  if (side.length < majorityOf(voterCount)) {
    return ["", `${count}, a minority. A write there times out:`, `${write} minority`];
  }
  const when = side.some(({ name }) => name === leader) ? "" : ", once they have elected a leader";
  return ["", `${count}, a majority. A write there succeeds${when}:`, `${write} majority`];
}

/** Behind a cut, a member on another machine cannot be told from a stopped one. */
export function mayBeUp({ running, paused, clientUrl }: Member): boolean {
  return running ? !paused : clientUrl !== "" && !isLoopback(hostIn(clientUrl));
}
