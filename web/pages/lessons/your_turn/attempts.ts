// Saves the last attempt at each brief, and the last design that solved it.

import type { Placement } from "#core/cluster/sites/placement.ts";
import { type Brief, describeDesign, type Design } from "#core/teaching/sizing/briefs/brief.ts";
import { drawBrief, FIXED_BRIEFS } from "#core/teaching/sizing/briefs/draw.ts";
import { type Attempt, holds, isAllowed, survives } from "#core/teaching/sizing/briefs/judge.ts";
import { valuesIn } from "#web/addresses/address_form.ts";
import { type BriefId, YOUR_TURN } from "#web/addresses/your_turn.ts";
import { BRIEF_PARSERS } from "./brief_parameters.ts";
import type { Answers, CourseProgress } from "../progress.svelte.ts";

export const FIXED_IDS = FIXED_BRIEFS.map((_, at): BriefId => ["brief", at + 1]);

export const briefOf = ([kind, number]: BriefId): Brief =>
  kind === "seed" ? drawBrief(number) : FIXED_BRIEFS[number - 1]!;

/** The brief that an address names, if any. */
export function briefIn(query: URLSearchParams): BriefId | undefined {
  const { seed, brief = 0 } = valuesIn(query, BRIEF_PARSERS);
  return seed ? ["seed", seed] : FIXED_IDS[brief - 1];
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
  const design = [attempt].flat(), brief = briefOf(id), nowMs = Date.now();
  progress.saveAnswers(slugOf(id), (stored) => {
    // Older releases stored only the last attempt, which may be the solution that this one is about to replace.
    const earlier = solutionIn(stored.said, brief);
    const solution: Answers["said"] | null = isSolved && attempt !== "impossible"
      ? { solution: design, chosenAtMs: [nowMs] }
      : earlier && { solution: earlier };
    return { revealed: true, said: { design, ...solution }, done: isSolved };
  });
}

/** Makes the design for the brief in an address the one that the next lesson runs from now on. */
export function chooseDesign(progress: CourseProgress, query: URLSearchParams): void {
  const id = briefIn(query), nowMs = Date.now();
  if (id && hasSolved(progress, id)) {
    progress.saveAnswers(slugOf(id), () => ({ said: { chosenAtMs: [nowMs] } }));
  }
}

/**
 * The reader's design for the next lesson, which stops a site: of the solutions that survive that, the one that was
 * found or chosen last. Null if there is none.
 */
export function ownPlacement({ records }: CourseProgress): Placement | null {
  const solutions = [...records].flatMap(([slug, { progress: { said } }]) => {
    const [page, kind, number] = slug.split("/");
    const id = page === YOUR_TURN ? briefIn(new URLSearchParams(`${kind}=${number}`)) : undefined;
    // Older releases stored no times. There, the last fixed brief counts.
    return id ? [{ id, said, rank: Number(said["chosenAtMs"]?.[0] ?? (kind === "brief" ? number : 0)) }] : [];
  });
  for (const { id, said } of solutions.sort((a, b) => b.rank - a.rank)) {
    const brief = briefOf(id), design = solutionIn(said, brief);
    if (design !== null && survives(design, "site")) return describeDesign(brief, design).placement;
  }
  return null;
}

function solutionIn(said: Answers["said"], brief: Brief): Design | null {
  const design = (said["solution"] ?? said["design"] ?? []).map(Number);
  return isAllowed(brief, design) && holds(brief, design) ? design : null;
}
