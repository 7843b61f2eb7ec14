// Opens a lesson at the step that an address names.

import { type Lesson, OWN_CLUSTER } from "#core/teaching/lessons/course/lesson.ts";
import { savedStepIndex } from "#core/teaching/lessons/course/saved_step.ts";
import type { Scope } from "#web/app/router.svelte.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { Session } from "#web/watch/state/session.ts";
import { LESSON_END, lessonNameOf, stepIndexOf } from "../../addresses/lessons.ts";
import { LessonSession } from "./lesson_session.svelte.ts";
import type { CourseProgress } from "./progress.svelte.ts";
import { designOf, ownLesson } from "./own_lesson.ts";
import { chooseDesign, ownPlacement } from "./your_turn/attempts.ts";

/** The open lesson outlives a visit to another page, where some of its tasks are done. */
let current: LessonSession | null = $state.raw(null);

export const openedLesson = () => current;

export function enterLesson(
  named: Lesson,
  { session, progress, scope }: { session: Session; progress: CourseProgress; scope: Scope },
): void {
  const { place: { path, query }, signal } = scope;
  const lesson = named.slug === OWN_CLUSTER ? withOwnDesign(named, progress, query) : named;
  const step = stepIndexIn(path, { lesson, progress });
  if (current?.lesson !== lesson) {
    // A drawer left open in the playground would take the space of the question.
    session.panels.closeDrawers();
    current?.leave();
    current = new LessonSession(lesson, session, progress);
    current.enter(signal);
    current.begin(step);
  } else {
    current.enter(signal);
    const wanted = step ?? furthestStep(lesson, progress) ?? current.view.stepIndex;
    if (wanted === current.view.stepIndex) current.show();
    else current.goTo(wanted);
  }
  if (session.page.phone) session.panels.showPhoneTab("lesson");
  if (step !== null) return;
  // A lesson's own address means "where I had got to". Back needs one that keeps its meaning.
  scope.replace(hashOf("learn", query, [lessonNameOf(lesson), current.view.step?.id ?? LESSON_END]));
}

/** The conclusion comes after the last step, and opens only for a reader who has finished the lesson. */
function stepIndexIn(
  path: readonly string[],
  { lesson, progress }: { lesson: Lesson; progress: CourseProgress },
): number | null {
  if (path[1] === LESSON_END && progress.records.get(lesson.slug)?.done) return lesson.steps.length;
  return stepIndexOf(lesson, path[1]);
}

/** Null once the reader has reached the end. */
function furthestStep(lesson: Lesson, { records }: CourseProgress): number | null {
  const record = records.get(lesson.slug), index = record ? savedStepIndex(lesson, record.progress) : null;
  return index === lesson.steps.length ? null : index;
}

/** The open lesson stays while its design is the same. */
function withOwnDesign(lesson: Lesson, progress: CourseProgress, query: URLSearchParams): Lesson {
  chooseDesign(progress, query);
  const own = ownLesson(lesson, ownPlacement(progress));
  const isOpen = current?.lesson.slug === lesson.slug &&
    designOf(current.lesson)?.sites === own.design!.sites;
  return isOpen ? current!.lesson : own;
}
