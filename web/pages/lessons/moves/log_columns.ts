// Lays out each member's log as a column of the lesson's picture, and marks the entry for which it refused a vote.

import type { LogIndex } from "#core/base/ids.ts";
import type { AttemptState } from "#core/teaching/lessons/moves/attempt.ts";
import type { LogColumn } from "../picture/groups.ts";

/** @param indexes the log index of each row, with null for folded rows. */
export function logColumns(
  { position, report }: AttemptState,
  indexes: readonly (LogIndex | null)[],
): readonly LogColumn[] {
  const votes = report?.ballot?.outcome.tally.parts ?? [];
  return position.members.map(({ id, name, log }) => {
    const vote = votes.find(({ member }) => member === id);
    return {
      id,
      name,
      cells: indexes.map((index) => log.find((cell) => cell.index === index) ?? null),
      deciding: vote?.kind === "newerLog" ? vote.last.index : undefined,
    };
  });
}
