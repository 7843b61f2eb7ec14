// Builds and parses lesson URLs. `#/learn/tolerance/half` is a step of the lesson in the folder
// `04-tolerance`.

import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { hashOf, type LanguageCode } from "./place.ts";
import { ESSAY_PATH, plainPath } from "./plain.ts";

/** In place of a step, this names a lesson's conclusion. */
export const LESSON_END = "done";

/** The part of an address that names a lesson. */
export function lessonNameOf({ slug }: Lesson): string {
  return slug.replace(/^(challenges\/|\d\d-)/, "");
}

export function lessonNamed(lessons: readonly Lesson[], name: string): Lesson | null {
  return lessons.find((lesson) => lessonNameOf(lesson) === name) ?? null;
}

export function stepIndexOf({ steps }: Lesson, id: string | undefined): number | null {
  const index = steps.findIndex((step) => step.id === id);
  return index < 0 ? null : index;
}

/** These lessons open with an introduction, which an embed skips. */
const EMBED_STEPS = new Map([["01-meet-the-crew", "crash"], ["11-discovery", "today"]]);

/** The step that an embed shows if it names none. Other sites rely on it, so it never changes. */
export function embedStepOf({ slug, steps }: Lesson): string {
  return EMBED_STEPS.get(slug) ?? steps[0]!.id;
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
