// Computes the rows of VoterLists.svelte: each group's configuration and the voters that it can reach.

import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import { linkState } from "#core/cluster/network/links.ts";
import { listsOf } from "#core/cluster/frame/quorum.ts";
import { majorityOf } from "#core/member/raft/quorum.ts";
import { isUp } from "#core/cluster/facts/viewed_facts.ts";

export interface VoterRow {
  readonly name: string;
  readonly lists: readonly {
    readonly voters: readonly { readonly number: number; readonly isReached: boolean }[];
    /** The number of voters that the member reaches, including itself. */
    readonly count: number;
    readonly needed: number;
  }[];
}

const RANKS: readonly string[] = ["leader", "candidate", "follower"];

/**
 * One row per leader, plus one per group without a leader (preferably for a candidate). Empty while every
 * member is a voter.
 */
export function voterLists({ members, cuts, plan }: ClusterFrame): readonly VoterRow[] {
  const up = members.filter(isUp);
  if (up.every(({ view }) => listsOf(view!).every(({ length }) => length === plan.size))) return [];
  const reaches = (one: HostedMember, other: HostedMember) =>
    one === other || (isUp(other) && linkState(cuts, one.id, other.id) === "open");
  const rankOf = ({ view }: HostedMember) => RANKS.indexOf(view!.role);
  const heads: HostedMember[] = [];
  for (const member of up.filter((one) => rankOf(one) >= 0).toSorted((a, b) => rankOf(a) - rankOf(b))) {
    if (rankOf(member) === 0 || !heads.some((head) => reaches(head, member))) heads.push(member);
  }
  return up.filter((member) => heads.includes(member)).map((head) => ({
    name: head.name,
    lists: listsOf(head.view!).map((ids) => {
      const voters = members.flatMap((member, place) =>
        ids.includes(member.id) ? [{ number: place + 1, isReached: reaches(head, member) }] : []
      );
      return { voters, count: voters.filter((one) => one.isReached).length, needed: majorityOf(ids.length) };
    }),
  }));
}
