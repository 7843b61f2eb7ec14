// Groups the running members that can talk to each other.

import { majorityOf } from "#core/member/raft/quorum.ts";
import { CannotTell } from "../cannot_tell.ts";
import { LISTEN_PEER, listsMember, type Member, placeOf } from "../member/member.ts";
import { dialFault } from "./dialling.ts";
import type { Machines } from "./machines.ts";

/**
 * A number for each member; the same within a group. One direction is enough: a member that cannot be dialled
 * gets its messages on the streams that it opens itself. (rafthttp)
 */
export function partitionsOf(running: readonly Member[], machines: Machines): Map<Member, number> {
  const peersOf = (member: Member) =>
    running.filter((other) => other !== member && (listsMember(member, other) || listsMember(other, member)));
  const canTalk = (one: Member, other: Member) =>
    dialFault(one, other, machines) === null || dialFault(other, one, machines) === null;
  const links = new Map(running.map((one) => [one, peersOf(one).filter((other) => canTalk(one, other))]));

  const partitions = new Map<Member, number>();
  for (const [index, first] of running.entries()) {
    if (partitions.has(first)) continue;
    const group = reachableFrom(first, links);
    for (const member of group) partitions.set(member, index);
    // Where some of a group cannot talk directly, the outcome depends on which member wins the election.
    const apart = group.find((one) =>
      peersOf(one).some((peer) => group.includes(peer) && !links.get(one)!.includes(peer))
    );
    if (apart && group.length >= majorityOf(apart.entries.size)) {
      throw new CannotTell("timing", apart.name, placeOf(apart, LISTEN_PEER));
    }
  }
  return partitions;
}

function reachableFrom(first: Member, links: ReadonlyMap<Member, readonly Member[]>): Member[] {
  const reached = new Set([first]);
  // A set's iterator also visits what is added on the way.
  for (const member of reached) {
    for (const other of links.get(member)!) reached.add(other);
  }
  return [...reached];
}
