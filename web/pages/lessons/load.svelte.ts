// Loads the pages under `#/learn`, and opens the lesson that an address names.

import { course } from "virtual:lessons";
import { withDesign } from "#core/teaching/lessons/course/own_design.ts";
import { type Lesson, OWN_CLUSTER } from "#core/teaching/lessons/mod.ts";
import { EXAM_SLUG } from "../../addresses/exam.ts";
import { lessonNamed, stepNamed } from "../../addresses/lessons.ts";
import { EXPLAIN_SLUG, SHEET_SLUG } from "../../addresses/revise.ts";
import { YOUR_TURN } from "../../addresses/your_turn.ts";
import { download } from "../../kit/download.ts";
import type { LoadedPage, Part, Scope } from "#web/app/router.svelte.ts";
import type { Place } from "#web/app/router.ts";
import type { Session } from "#web/watch/session.svelte.ts";
import { LessonSession } from "./lesson_session.svelte.ts";
import { CourseProgress } from "./progress.svelte.ts";
import { ownPlacement } from "./your_turn/attempts.ts";

const progress = new CourseProgress();
/** The open lesson outlives a visit to another page, where some of its tasks are done. */
let current: LessonSession | null = $state.raw(null);

const SUBPAGES = new Map<string, () => Promise<{ readonly default: Part["component"] }>>([
  [EXAM_SLUG, () => import("./exam/ExamPage.svelte")],
  [SHEET_SLUG, () => import("./revise/SheetPage.svelte")],
  [EXPLAIN_SLUG, () => import("./revise/ExplainPage.svelte")],
]);

export async function load(
  { path: [name, step], query }: Place,
  session: Session,
): Promise<Partial<LoadedPage>> {
  await progress.ready;
  const lesson = name === undefined ? null : lessonNamed(course.lessons, name, step);
  // "Your turn" also has the released address of the free-text question on sizing.
  const isYourTurn = name === EXPLAIN_SLUG ? step === "sizing" : step === YOUR_TURN && lesson?.sizes.length;
  const subpage = isYourTurn ? () => import("./your_turn/YourTurn.svelte") : SUBPAGES.get(name ?? "");
  if (subpage !== undefined) return { props: { progress, Subpage: (await download(subpage)).default } };
  if (lesson === null) return { props: { progress } };
  return {
    props: {
      progress,
      get opened() {
        return current;
      },
    },
    enter: (scope) =>
      open(lesson.slug === OWN_CLUSTER ? forOwnDesign(lesson, query) : lesson, session, scope),
  };
}

/** The open lesson stays while its design is the same. */
function forOwnDesign(lesson: Lesson, query: URLSearchParams): Lesson {
  const placement = ownPlacement(progress, query);
  const own = placement === null ? lesson : withDesign(lesson, placement);
  const isOpen = current?.lesson.slug === lesson.slug &&
    current.lesson.steps[0]!.setUp === own.steps[0]!.setUp;
  return isOpen ? current!.lesson : own;
}

function open(lesson: Lesson, session: Session, { place: { path }, signal }: Scope): void {
  const step = stepNamed(lesson, path);
  if (step === null && path.length > 1) session.page.reportUnknown(["learn", ...path]);
  if (current?.lesson !== lesson) {
    // A drawer left open in the playground would take the space of the question.
    session.drawers.open = [];
    current?.leave();
    current = new LessonSession(lesson, session, progress);
    current.enter(signal);
    current.begin(step);
  } else {
    current.enter(signal);
    if (step === null || step === current.view.step?.id) current.show();
    else current.goTo(lesson.steps.findIndex(({ id }) => id === step));
  }
  if (session.page.phone) session.panels.phoneTab = "lesson";
}
