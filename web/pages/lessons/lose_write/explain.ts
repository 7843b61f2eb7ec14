// What the latest move of "Lose a write" did, and what that means for the write.

import { type Election, QUORUM, type Vote, type WriteState } from "#core/teaching/puzzles/lose_write.ts";
import type { Caption } from "../en.ts";
import type { LoseWriteStrings } from "./en.ts";

export function explain(state: WriteState, text: LoseWriteStrings): Caption {
  const { members, fate, move, election } = state;
  const holders = members.filter(({ hasWrite }) => hasWrite).map(({ name }) => name);
  const standing = fate === "lost"
    ? text.lost
    : fate === "doomed"
    ? text.doomed(holders)
    : text.copies(holders.length);
  if (move === null) return [text.start, standing];
  const { name } = members[move.member]!;
  if (election === null) return [text.done[move.kind as keyof typeof text.done](name), standing];
  const count = election.votes.filter((vote) => vote === "itself" || vote === "granted").length;
  if (!election.isWon) {
    return [text.defeated(name, { count, needed: QUORUM }), whyDefeated(state, election, text)];
  }
  return [text.won(name, { count, hadWrite: election.hadWrite[move.member]! }), standing];
}

function whyDefeated(
  { members }: WriteState,
  { candidate, votes, hadWrite }: Election,
  text: LoseWriteStrings,
): string {
  const namesOf = (...kinds: Vote[]) =>
    members.filter((_, at) => kinds.includes(votes[at]!)).map(({ name }) => name);
  if (members[candidate]!.isIsolated) return text.alone;
  const refusing = namesOf("olderLog");
  if (refusing.length === 0) return text.absent(namesOf("down", "unreachable"));
  const isForWrite = !hadWrite[candidate] && votes.every((vote, at) => vote !== "olderLog" || hadWrite[at]);
  return text.refused(refusing, { candidate: members[candidate]!.name, isForWrite });
}
