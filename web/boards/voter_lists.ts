// The lists of voters in a running cluster, for a picture.

import type { ClusterFrame, HostedMember } from "../../core/cluster/frame.ts";
import { linkState } from "../../core/cluster/links.ts";
import { isUp, listsOf } from "../../core/cluster/quorum.ts";
import { majorityOf } from "../../core/member/raft/quorum.ts";

export interface VoterRow {
  readonly name: string;
  readonly lists: readonly {
    readonly voters: readonly { readonly number: number; readonly isReached: boolean }[];
    /** Of those that it reaches, itself included. */
    readonly count: number;
    readonly needed: number;
  }[];
}

const RANKS: Readonly<Record<string, number>> = { leader: 2, candidate: 1 };

/** A row for each configuration that a voter or a leader has, as its leader or candidate finds it. None while all members vote. */
export function voterLists({ members, cuts, plan }: ClusterFrame): readonly VoterRow[] {
  const up = members.filter(isUp);
  if (
    plan.literal?.voterCount === plan.size && up.every(({ view }) => view!.config.voters.length === plan.size)
  ) {
    return [];
  }
  const rankOf = ({ view }: HostedMember) => RANKS[view!.role] ?? 0;
  const keyOf = ({ view }: HostedMember) => JSON.stringify(listsOf(view!));
  const groups = Map.groupBy(up.filter(({ view }) => view!.role !== "learner"), keyOf);
  return [...groups.values()].map((group) => {
    const head = group.reduce((best, member) => rankOf(member) > rankOf(best) ? member : best);
    const reaches = (other: HostedMember) =>
      other === head || (isUp(other) && linkState(cuts, head.id, other.id) === "open");
    const lists = listsOf(head.view!).map((ids) => {
      const voters = members.flatMap((member, place) =>
        ids.includes(member.id) ? [{ number: place + 1, isReached: reaches(member) }] : []
      );
      return { voters, count: voters.filter((one) => one.isReached).length, needed: majorityOf(ids.length) };
    });
    return { name: head.name, lists };
  });
}
