// Builds and parses lesson URLs. `#/learn/tolerance/half` is a step of the lesson in the folder
// `04-tolerance`. The older form `#/learn/4` also works.

import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { hashOf, type LanguageCode } from "./place.ts";
import { ESSAY_PATH, plainPath } from "./plain.ts";
import { mergedInto } from "#core/teaching/lessons/course/merged_lessons.ts";

/** In place of a step, this names a lesson's conclusion. */
export const LESSON_END = "done";

/** The part of an address that names a lesson. */
export function lessonNameOf({ slug }: Lesson): string {
  return slug.replace(/^(challenges\/|\d\d-)/, "");
}

/** @param step the step in the address, which may have moved to another lesson. */
export function lessonNamed(lessons: readonly Lesson[], name: string, step?: string): Lesson | null {
  return lessons.find((lesson) => lessonNameOf(lesson) === (mergedInto([name, step])?.name ?? name)) ??
    lessons.find(({ number }) => number !== null && String(number) === name) ?? null;
}

/** The ID of the step in an address, which gives a lesson and then a step's ID or its 1-based number. */
export function stepNamed(
  { steps }: Lesson,
  [lessonName = "", name]: readonly (string | undefined)[],
): string | null {
  const numbered = steps.filter(({ isInserted }) => !isInserted);
  return mergedInto([lessonName, name])?.step ??
    (steps.find(({ id }) => id === name) ?? numbered[Number(name) - 1])?.id ?? null;
}

export function lessonHash(lesson: Lesson, step?: string): string {
  return hashOf("learn", undefined, [lessonNameOf(lesson), ...(step === undefined ? [] : [step])]);
}

/** The lessons of the course, without challenges. */
export function numberedOf(lessons: readonly Lesson[]): readonly Lesson[] {
  return lessons.filter(({ part }) => part !== "challenges");
}

/** Returns the lesson's 1-based position in the course, or null for a challenge. */
export function lessonPosition(lessons: readonly Lesson[], lesson: Lesson): number | null {
  const at = numberedOf(lessons).findIndex(({ slug }) => slug === lesson.slug);
  return at < 0 ? null : at + 1;
}

/** The section of the sizing guide on the same subject; null for a lesson without one. */
export function guideAddress({ guide }: Lesson, language: LanguageCode): string | null {
  return guide === null ? null : `${plainPath(ESSAY_PATH, language)}#${guide}`;
}
