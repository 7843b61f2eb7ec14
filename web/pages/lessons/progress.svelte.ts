// The reader's progress through all lessons, with the answers to the exam and the exercises.

import type { Lesson, LessonProgress } from "#core/teaching/lessons/mod.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { standingOf, StoredRecords } from "#web/kit/stored_records.svelte.ts";
import {
  asRecord,
  inFull,
  type LeftStep,
  type LessonRecord,
  startedOver,
  type StepVisit,
  withoutStep,
  withVisit,
} from "./lesson_record.ts";
import { followMovedSteps } from "./released_progress.ts";

/** What a page without steps stores. It has the shape of a lesson's record, with its answers under `said`. */
export interface Answers extends Pick<LessonProgress, "step" | "revealed" | "said"> {
  readonly done: boolean;
}

export class CourseProgress extends StoredRecords<LessonRecord> {
  constructor() {
    super(PROGRESS, asRecord, followMovedSteps);
  }

  stateOf(slug: string): ReturnType<typeof standingOf> {
    return standingOf(this.records.get(slug));
  }

  leftStep(lesson: Lesson, id: string): LeftStep | undefined {
    return inFull(this.records.get(lesson.slug), lesson).steps[id];
  }

  saveVisit(lesson: Lesson, visit: StepVisit): Promise<boolean> {
    return this.change(lesson.slug, (record) => withVisit(record, lesson, visit));
  }

  resetStep(lesson: Lesson, id: string): void {
    void this.change(lesson.slug, (record) => withoutStep(record, lesson, id));
  }

  resetLesson(lesson: Lesson): void {
    void this.change(lesson.slug, (record) => startedOver(record, lesson));
  }

  /** @param change gets the stored answers, and returns only what changes. `done` never goes back. */
  saveAnswers(slug: string, change: (stored: Answers) => Partial<Answers>): void {
    void this.change(slug, (record) => {
      const { step = 0, revealed = false, said = {} } = record?.progress ?? {};
      const stored = { step, revealed, said, done: record?.done ?? false };
      const { done = false, ...changed } = change(stored);
      return {
        progress: { slug, step, revealed, decidedAt: {}, ...changed, said: { ...said, ...changed.said } },
        done: stored.done || done,
      };
    });
  }

  /** All records as text, for export. */
  toText(): string {
    return JSON.stringify({ flotillaProgress: 1, lessons: Object.fromEntries(this.records) }, null, 2);
  }
}
