// Loads the pages under `#/learn`.

import { course } from "virtual:lessons";
import { EXAM_SLUG } from "../../addresses/exam.ts";
import { LESSON_END, lessonNamed, stepIndexOf } from "../../addresses/lessons.ts";
import { EXPLAIN_SLUG, POINT_RUNS, SHEET_SLUG } from "../../addresses/revise.ts";
import { YOUR_TURN } from "../../addresses/your_turn.ts";
import { download } from "../../base/download.ts";
import type { LoadedPage, Part } from "#web/app/router.svelte.ts";
import type { Place } from "#web/addresses/place.ts";
import type { Session } from "#web/watch/state/session.ts";
import { CourseProgress } from "./progress.svelte.ts";

/** Plain `tsc` cannot see what a component exports. */
type LessonCode =
  & typeof import("./OpenLesson.svelte")
  & Pick<typeof import("./open_lesson.svelte.ts"), "enterLesson" | "openedLesson">;

const progress = new CourseProgress();
/** A lesson needs the simulator, which is most of the download. The list of lessons does not wait for that. */
export const lessonCode = () => import("./OpenLesson.svelte") as Promise<LessonCode>;

const SUBPAGES = new Map<string, () => Promise<{ readonly default: Part["component"] }>>([
  [EXAM_SLUG, () => import("./exam/ExamPage.svelte")],
  [SHEET_SLUG, () => import("./revise/SheetPage.svelte")],
  [EXPLAIN_SLUG, () => import("./revise/ExplainPage.svelte")],
]);

/** The list of lessons. */
export async function loadAlone(): Promise<Partial<LoadedPage>> {
  await progress.ready;
  return { props: { progress } };
}

export async function load(
  { path: [name, step] }: Place,
  session: Session,
): Promise<Partial<LoadedPage>> {
  // Without a lesson or a subpage, the page says that the address is unknown, and lists the lessons.
  const list = await loadAlone();
  if (name === EXPLAIN_SLUG && step !== undefined && !Object.hasOwn(POINT_RUNS, step)) return list;
  const lesson = name === undefined ? null : lessonNamed(course.lessons, name);
  const isYourTurn = step === YOUR_TURN && lesson?.sizes.length;
  const subpage = isYourTurn ? () => import("./your_turn/YourTurn.svelte") : SUBPAGES.get(name ?? "");
  if (subpage !== undefined) return { props: { progress, Subpage: (await download(subpage)).default } };
  if (lesson === null) return list;
  if (step !== undefined && step !== LESSON_END && stepIndexOf(lesson, step) === null) return list;
  const { default: OpenLesson, enterLesson, openedLesson } = await download(lessonCode);
  return {
    props: {
      progress,
      OpenLesson,
      get opened() {
        return openedLesson();
      },
    },
    enter: (scope) => enterLesson(lesson, { session, progress, scope }),
  };
}
