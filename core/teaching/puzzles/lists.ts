// The logic of the membership-change puzzle. During a change, some members count votes by the old
// configuration and others by the new one. A term can have two leaders only if some partition gives each side
// a quorum of its own configuration. Votes are counted by Raft's own function. (Paper §6, thesis §4)

import type { MemberId } from "../../base/ids.ts";
import { majorityOf, quorumVotes } from "../../member/raft/quorum.ts";

/** Members by their numbers: one list, or the old and the new one of a joint configuration. */
export type Configuration =
  | readonly [readonly number[]]
  | readonly [old: readonly number[], next: readonly number[]];

export interface ListChange {
  readonly earlier: Configuration;
  readonly later: Configuration;
}

export function membersIn({ earlier, later }: ListChange): readonly number[] {
  return [...new Set([...earlier.flat(), ...later.flat()])].sort((a, b) => a - b);
}

export function elects([voters, outgoing = []]: Configuration, side: readonly number[]): boolean {
  const ids = (numbers: readonly number[]) => numbers.map((number) => `${number}` as MemberId);
  const votes = new Map(ids(side).map((id) => [id, true]));
  return quorumVotes({ voters: ids(voters), votersOutgoing: ids(outgoing) }, votes) === "won";
}

/** Counts a configuration's voters on one side of a partition, and returns its quorum size. */
export function countOn(list: readonly number[], side: readonly number[]) {
  return { count: list.filter((number) => side.includes(number)).length, needed: majorityOf(list.length) };
}

/**
 * Finds a partition that elects two leaders, and returns the side with the later configuration; null if none.
 */
export function twoLeaders(change: ListChange): readonly number[] | null {
  const members = membersIn(change);
  for (let bits = (1 << members.length) - 1; bits > 0; bits--) {
    const side = members.filter((_, at) => bits & (1 << at));
    const others = members.filter((number) => !side.includes(number));
    if (elects(change.later, side) && elects(change.earlier, others)) return side;
  }
  return null;
}

const [THREE, OTHERS] = [[1, 2, 3], [3, 4, 5]];

/** The changes of lessons, by the name in `board lists NAME`. */
export const LIST_CHANGES: Readonly<Record<string, ListChange>> = {
  jump: { earlier: [THREE], later: [[1, 2, 3, 4, 5]] },
  one: { earlier: [THREE], later: [[1, 2, 3, 4]] },
  enter: { earlier: [THREE], later: [THREE, OTHERS] },
  leave: { earlier: [THREE, OTHERS], later: [OTHERS] },
};
