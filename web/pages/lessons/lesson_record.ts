// The stored record of a lesson, and how it grows. Only the reader's own "again" takes anything out of it.

import type { Turn } from "#core/teaching/lessons/course/attempt.ts";
import type { Lesson } from "#core/teaching/lessons/course/lesson.ts";
import { type LessonProgress, savedStepIndex } from "#core/teaching/lessons/course/saved_step.ts";
import { withStepId } from "./released_progress.ts";

/** Format 1 has no number, and neither `steps` nor `played`. */
const LESSON_RECORD_FORMAT = 2;

export interface LessonRecord {
  readonly format?: typeof LESSON_RECORD_FORMAT;
  /** The furthest step that the reader has opened. */
  readonly progress: LessonProgress;
  /** The reader has reached the end at least once. */
  readonly done: boolean;
  /** How the reader left each step, by its ID. */
  readonly steps?: Readonly<Record<string, LeftStep>>;
  /** The IDs of the steps that were played to their takeaway. */
  readonly played?: readonly string[];
}

export interface LeftStep {
  readonly said: LessonProgress["said"];
  readonly isRevealed: boolean;
  /** The goals that were reached. */
  readonly goalCount: number;
  readonly turns: readonly Turn[];
  /** The turns are the guide's. */
  readonly isExample: boolean;
  /** The design that the step ran, if the reader chooses one. */
  readonly design?: string;
}

export interface StepVisit {
  readonly progress: LessonProgress;
  /** Null at the lesson's end. */
  readonly left: LeftStep | null;
  /** The reader has undone moves or goals, so fewer of them are no sign of an older tab. */
  readonly isTakenBack: boolean;
}

type FullRecord = Required<LessonRecord>;

export function withVisit(stored: LessonRecord | undefined, lesson: Lesson, visit: StepVisit): LessonRecord {
  const { progress, left, isTakenBack } = visit, id = progress.stepId!;
  const record = inFull(stored, lesson), before = record.steps[id];
  const isKept = left !== null && (before === undefined || replaces(left, before, isTakenBack));
  const furthest = savedStepIndex(lesson, record.progress) ?? 0;
  return {
    ...record,
    progress: progress.step > furthest || (progress.step === furthest && isKept) ? progress : record.progress,
    done: record.done || left === null,
    steps: isKept ? { ...record.steps, [id]: left } : record.steps,
    played: left?.isRevealed ? [...new Set([...record.played, id])] : record.played,
  };
}

function replaces(left: LeftStep, before: LeftStep, isTakenBack: boolean): boolean {
  if (left.isRevealed || left.design !== before.design) return true;
  if (before.isRevealed) return false;
  const moreAnswers = Object.keys(left.said).length - Object.keys(before.said).length;
  if (moreAnswers !== 0) return moreAnswers > 0;
  return isTakenBack || left.goalCount + left.turns.length >= before.goalCount + before.turns.length;
}

/** Forgets the answers to one step. */
export function withoutStep(stored: LessonRecord | undefined, lesson: Lesson, id: string): LessonRecord {
  const record = inFull(stored, lesson), { [id]: _, ...steps } = record.steps;
  return { ...record, steps };
}

/** Forgets all answers, and the reader's place. What was played and finished stays so. */
export function startedOver(stored: LessonRecord | undefined, lesson: Lesson): LessonRecord {
  return { ...inFull(stored, lesson), progress: beginningOf(lesson), steps: {} };
}

/** A record of format 1 knows only its last step. The steps before it count as played. */
export function inFull(record: LessonRecord | undefined, lesson: Lesson): FullRecord {
  const { progress = beginningOf(lesson), done = false, steps, played } = record ?? {};
  const known = { format: LESSON_RECORD_FORMAT, progress, done } as const;
  if (steps !== undefined && played !== undefined) return { ...known, steps, played };
  const index = savedStepIndex(lesson, progress), step = lesson.steps[index ?? -1];
  const { said, revealed: isRevealed } = progress;
  const playedCount = done ? Infinity : (index ?? 0) + Number(step !== undefined && isRevealed);
  return {
    ...known,
    steps: record && step
      ? { [step.id]: { said, isRevealed, goalCount: 0, turns: [], isExample: false } }
      : {},
    played: lesson.steps.slice(0, playedCount).map(({ id }) => id),
  };
}

export function playedSteps(record: LessonRecord | undefined, lesson: Lesson): Lesson["steps"] {
  const { played } = inFull(record, lesson);
  return lesson.steps.filter(({ id }) => played.includes(id));
}

function beginningOf({ slug, steps }: Lesson): LessonProgress {
  return { slug, step: 0, stepId: steps[0]!.id, revealed: false, said: {}, decidedAt: {} };
}

/** Checks a record that was read: another version of the page may have written it. */
export function asRecord(value: unknown, slug: string): LessonRecord | "newer" | null {
  const { format = 1, progress, done, steps, played } = (value ?? {}) as Partial<LessonRecord>;
  if (format > LESSON_RECORD_FORMAT) return "newer";
  if (progress?.slug !== slug || typeof done !== "boolean") return null;
  const { step, revealed, said, decidedAt } = progress;
  const fits = Number.isInteger(step) && typeof revealed === "boolean" && areAnswers(said) &&
    isObject(decidedAt);
  if (!fits) return null;
  const record = { progress: withStepId(progress), done };
  if (!isObject(steps) || !Array.isArray(played)) return record;
  const readable = Object.entries(steps).filter(([, left]) =>
    areAnswers(left?.said) && Number.isInteger(left.goalCount) && Array.isArray(left.turns)
  );
  return { format: LESSON_RECORD_FORMAT, ...record, steps: Object.fromEntries(readable), played };
}

function areAnswers(said: unknown): boolean {
  return isObject(said) && Object.values(said).every(Array.isArray);
}

function isObject(part: unknown): part is object {
  return typeof part === "object" && part !== null;
}
