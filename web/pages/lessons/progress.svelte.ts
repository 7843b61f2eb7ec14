// The reader's progress through all lessons.

import type { LessonProgress } from "#core/teaching/lessons/mod.ts";
import { PROGRESS } from "#workers/browser/record_store.ts";
import { StoredRecords } from "#web/kit/stored_records.svelte.ts";
import { followMovedSteps, withStepId } from "./released_progress.ts";

/** The stored record of one lesson. */
export interface LessonRecord {
  readonly progress: LessonProgress;
  /** Every step was completed at least once. */
  readonly done: boolean;
}

export class CourseProgress extends StoredRecords<LessonRecord> {
  constructor() {
    super(PROGRESS, asRecord);
    void this.ready.then(() => followMovedSteps(this.records));
  }

  save(progress: LessonProgress, done: boolean): Promise<boolean> {
    const record = { progress, done: done || (this.records.get(progress.slug)?.done ?? false) };
    return this.put(progress.slug, record);
  }

  /** All records as text, for export. */
  toText(): string {
    return JSON.stringify({ flotillaProgress: 1, lessons: Object.fromEntries(this.records) }, null, 2);
  }
}

/** Checks a record that was read: another version of the page may have written it. */
export function asRecord(value: unknown, slug: string): LessonRecord | null {
  const { progress, done } = (value ?? {}) as Partial<LessonRecord>;
  const isObject = (part: unknown) => typeof part === "object" && part !== null;
  if (progress?.slug !== slug || typeof done !== "boolean") return null;
  const { step, revealed, said, decidedAt } = progress;
  const fits = Number.isInteger(step) && typeof revealed === "boolean" && isObject(said) &&
    isObject(decidedAt) &&
    Object.values(said).every(Array.isArray);
  return fits ? { progress: withStepId(progress), done } : null;
}
