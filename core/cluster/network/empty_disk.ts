// Whether etcd starts on an empty disk. It asks its peers in the order of their URLs, and believes the first
// one that answers. If none does, a founder cannot tell a wiped disk from its first start. (NewServer and
// isMemberBootstrapped in etcdserver)

import type { MemberId } from "../../base/ids.ts";
import type { Reason } from "../../base/reason.ts";
import type { MemberInfo } from "../../member/io.ts";
import type { Bootstrap } from "../../member/options.ts";
import type { MemberView } from "../../member/view/view.ts";
import { REASONS } from "../reasons.ts";

/** The kinds of reason for which a member that was added has never run. */
export const NEVER_RAN: readonly string[] = ["notStarted", "noPeerAnswers", "staleMemberList"];

type Peer = Pick<MemberView, "id" | "name" | "leader" | "applied" | "members">;

export interface Surroundings {
  readonly running: readonly Peer[];
  readonly areLinked: (a: MemberId, b: MemberId) => boolean;
  /** Members that have run on a wiped disk, and so have forgotten who had started. */
  readonly restartedEmpty: readonly MemberId[];
}

/** @returns why the member exits, or null if it starts. */
export function refusalOfEmptyDisk(
  id: MemberId,
  bootstrap: Bootstrap,
  { running, areLinked, restartedEmpty }: Surroundings,
): Reason | null {
  const listed = initialClusterOf(id, bootstrap, running);
  const asked = running.filter((peer) => has(listed, peer.id) && areLinked(id, peer.id))
    .sort((a, b) => a.name < b.name ? -1 : 1)[0];
  if (asked === undefined) return bootstrap.kind === "join" ? REASONS.noPeerAnswers() : null;
  // A process starts more slowly than a commit reaches a follower.
  const { members } = running.find((peer) => peer.id === asked.leader && areLinked(peer.id, asked.id)) ??
    asked;
  if (bootstrap.kind === "join") {
    const isSame = members.length === listed.length && members.every((member) => has(listed, member.id));
    // A peer that has just joined has no log yet, and answers with its own flags.
    return isSame || members.length === 0 ? null : REASONS.staleMemberList(asked.name);
  }
  const isRemembered = restartedEmpty.includes(asked.id)
    ? members.some((member) => member.id === id && member.clientUrls.length > 0)
    : has(members, id) || members.length === 0;
  return isRemembered ? REASONS.bootstrapped(id) : null;
}

/** --initial-cluster: a founder keeps its flags, and a new member is given the newest list that has it. */
export function initialClusterOf(
  id: MemberId,
  bootstrap: Bootstrap,
  running: readonly Peer[],
): readonly MemberInfo[] {
  const informed = bootstrap.kind === "join" ? running.filter(({ members }) => has(members, id)) : [];
  return (informed.sort((a, b) => b.applied - a.applied)[0] ?? bootstrap).members;
}

function has(members: readonly MemberInfo[], id: MemberId): boolean {
  return members.some((member) => member.id === id);
}
