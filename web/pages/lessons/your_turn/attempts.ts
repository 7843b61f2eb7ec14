// Saves the last attempt at each brief. It reuses the lesson progress record, with the design under `said`.

import type { Placement } from "#core/cluster/sites/placement.ts";
import { type Brief, describeDesign } from "#core/teaching/sizing/briefs/brief.ts";
import { drawBrief, FIXED_BRIEFS, PUZZLE_SEEDS } from "#core/teaching/sizing/briefs/draw.ts";
import { type Attempt, holds, isAllowed, survives } from "#core/teaching/sizing/briefs/judge.ts";
import { type BriefId, YOUR_TURN } from "#web/addresses/your_turn.ts";
import type { CourseProgress } from "../progress.svelte.ts";

export const FIXED_IDS = FIXED_BRIEFS.map((_, at): BriefId => ["brief", at + 1]);

export const briefOf = ([kind, number]: BriefId): Brief =>
  kind === "seed" ? drawBrief(number) : FIXED_BRIEFS[number - 1]!;

/** The brief that an address names, if any. */
export function briefIn(query: URLSearchParams): BriefId | undefined {
  const seed = Number(query.get("seed") ?? "");
  const isSeed = Number.isInteger(seed) && seed >= 1 && seed <= PUZZLE_SEEDS.max;
  return isSeed ? ["seed", seed] : FIXED_IDS[Number(query.get("brief")) - 1];
}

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

/**
 * The reader's design for the last lesson, which stops a site: the one for the brief in the address, or else for
 * the last fixed brief. Null if none of these holds and survives a site.
 */
export function ownPlacement(progress: CourseProgress, query: URLSearchParams): Placement | null {
  const asked = briefIn(query);
  for (const id of [...asked ? [asked] : [], ...FIXED_IDS.toReversed()]) {
    const brief = briefOf(id), design = lastAttempt(progress, { id, brief });
    if (design === null || design === "impossible") continue;
    if (holds(brief, design) && survives(design, "site")) return describeDesign(brief, design).placement;
  }
  return null;
}
