// The logs that a step with free moves draws.

import type { LogIndex } from "#core/base/ids.ts";
import type { AttemptState } from "#core/teaching/lessons/moves/attempt.ts";
import type { LogColumn } from "../picture/groups.ts";

export function logColumns(
  { position, report }: AttemptState,
  indexes: readonly (LogIndex | null)[],
): readonly LogColumn[] {
  return position.members.map(({ id, name, log }) => {
    const vote = report?.ballot?.outcome.tally.parts.find(({ member }) => member === id);
    return {
      id,
      name,
      cells: indexes.map((index) => log.find((cell) => cell.index === index) ?? null),
      deciding: vote?.kind === "newerLog" ? vote.last.index : undefined,
    };
  });
}
