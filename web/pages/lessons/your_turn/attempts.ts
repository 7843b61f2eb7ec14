// Saves the last attempt at each brief. It reuses the lesson progress record, with the design under `said`.

import type { Brief } from "#core/teaching/sizing/briefs/brief.ts";
import { FIXED_BRIEFS } from "#core/teaching/sizing/briefs/draw.ts";
import { type Attempt, isAllowed } from "#core/teaching/sizing/briefs/judge.ts";
import { type BriefId, YOUR_TURN } from "#web/addresses/your_turn.ts";
import type { CourseProgress } from "../progress.svelte.ts";

export const FIXED_IDS = FIXED_BRIEFS.map((_, at): BriefId => ["brief", at + 1]);

const slugOf = (id: BriefId) => [YOUR_TURN, ...id].join("/");

export const hasSolved = (progress: CourseProgress, id: BriefId) => progress.stateOf(slugOf(id)) === "done";

export const solvedCount = (progress: CourseProgress) =>
  FIXED_IDS.filter((id) => hasSolved(progress, id)).length;

export function lastAttempt(
  { records }: CourseProgress,
  { id, brief }: { id: BriefId; brief: Brief },
): Attempt | null {
  const said = records.get(slugOf(id))?.progress.said["design"] ?? [];
  if (said[0] === "impossible") return "impossible";
  return isAllowed(brief, said.map(Number)) ? said.map(Number) : null;
}

export function saveAttempt(
  progress: CourseProgress,
  { id, attempt, isSolved }: { id: BriefId; attempt: Attempt; isSolved: boolean },
): void {
  const said = { design: [attempt].flat() };
  progress.save({ slug: slugOf(id), step: 0, revealed: true, said, decidedAt: {} }, isSolved);
}
