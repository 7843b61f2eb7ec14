// Converts the progress that older releases stored: by a step's position, or in a lesson that no longer has
// the step. The conversion happens in memory, so the stored records stay as they are.

import type { LessonProgress } from "#core/teaching/lessons/mod.ts";

/** The steps of each lesson when progress held only a position. Never edit this table. */
const STEPS_BY_POSITION = new Map(Object.entries({
  "01-meet-the-crew": "crash back write",
  "02-election": "crash split prevote",
  "03-commit": "quorum ends",
  "04-tolerance": "stairs revive",
  "08-stale-leader": "two write etcd",
  "09-crash": "power tab snapshot wipe",
  "10-static-start": "flags broken again",
  "11-discovery": "today dns token",
  "12-membership": "two learner replace",
  "13-proxy": "crowd kill",
  "14-leases": "expire leader replay race",
  "15-shared-member": "refuse shared lose",
  "16-figure-8": "elected majority replaced own",
  "17-linearizable": "points swapped unanswered old-leader",
  "18-two-majorities": "jump one joint leave",
  "19-exactly-once": "twice saved snapshot",
  "20-two-sites": "larger force even split",
  "21-tie-breaker": "third far learner witness",
  "22-moving-members": "shrink move replace",
  "23-database-growth": "history compact defrag",
  "24-slow-disk": "follower needed leader",
  "real-thing": "install local grow machines",
}));

/** Lessons that have become a step of another one. */
const MERGED_LESSONS = [
  { from: "05-odd-sizes", into: "04-tolerance", step: "four" },
  { from: "06-clean-cut", into: "04-tolerance", step: "half" },
  { from: "07-cost-of-size", into: "04-tolerance", step: "messages" },
  { from: "challenges/committed-gone", into: "03-commit", step: "keep" },
];

/** Steps that have moved to another lesson. Their former lesson continues with `next`. */
const MOVED_STEPS = [
  { from: "04-tolerance", steps: ["revive"], into: "09-crash", next: "half" },
  { from: "02-election", steps: ["prevote", "trial"], into: "28-prevote", next: "retry" },
  { from: "03-commit", steps: ["paused", "repair"], into: "25-log-repair", next: "lose" },
  { from: "20-two-sites", steps: ["force", "even", "split"], into: "26-forced-recovery", next: "three" },
];

/** Older results were saved without a question count. Those exams had ten questions. */
export const FIRST_EXAM_COUNT = 10;

type Records = Map<string, { readonly progress: LessonProgress; readonly done: boolean }>;

/** Names the step of progress that has only a position. The position after the last step is the end. */
export function withStepId(progress: LessonProgress): LessonProgress {
  const steps = STEPS_BY_POSITION.get(progress.slug)?.split(" ");
  if (progress.stepId !== undefined || steps === undefined) return progress;
  return { ...progress, stepId: [...steps, ""][progress.step] ?? steps[0]! };
}

/** Carries progress over to the lesson that now has its step, unless that lesson has progress of its own. */
export function followMovedSteps(records: Records): void {
  const adopt = (progress: LessonProgress) => {
    if (!records.has(progress.slug)) records.set(progress.slug, { progress, done: false });
  };
  for (const { from, into, step } of MERGED_LESSONS) {
    const old = records.get(from);
    if (old !== undefined) adopt({ ...old.progress, slug: into, stepId: step });
  }
  for (const { from, steps, into, next } of MOVED_STEPS) {
    const old = records.get(from);
    if (old === undefined || !steps.some((step) => step === old.progress.stepId)) continue;
    adopt({ ...old.progress, slug: into });
    // The answers belong to the step that has moved away.
    const progress = { ...old.progress, stepId: next, revealed: false, said: {}, decidedAt: {} };
    records.set(from, { ...old, progress });
  }
}
