<script module lang="ts">
export { addressForm } from "./address_form.ts";
export { load, loadAlone } from "./load.svelte.ts";
</script>

<script lang="ts">
// The `#/learn` page. It shows the course index, one lesson, or a subpage such as the exam.
import { course } from "virtual:lessons";
import { learnEn, type LearnStrings } from "./en.ts";
import { learnZh } from "./zh.ts";
import { Explain, setExplain } from "../../kit/prose/explain.svelte.ts";
import { valuesIn } from "#web/addresses/address_form.ts";
import { LIST_PARSERS } from "./address_form.ts";
import LearnIndex from "./LearnIndex.svelte";
import { lessonCode } from "./load.svelte.ts";
import SizingLessons from "./SizingLessons.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import type { Part } from "#web/app/router.svelte.ts";
import type { LessonSession } from "./lesson_session.svelte.ts";
import type { CourseProgress } from "./progress.svelte.ts";

interface Props {
  readonly progress: CourseProgress;
  readonly opened?: LessonSession;
  readonly OpenLesson?: Part["component"];
  /** The exam, the revision sheet or an explanation. */
  readonly Subpage?: Part["component"];
}
let { progress, opened, OpenLesson, Subpage }: Props = $props();
const page = getPage();
const { router } = page;
const text: LearnStrings = $derived(page.language === "zh" ? learnZh : learnEn);
const explain = setExplain(new Explain(course.glossary, () => page.language));

const { path } = $derived(router.place);

$effect(() => {
  void path;
  explain.shown = null;
});

// A lesson's code arrives while the reader is choosing one.
$effect(() => {
  if (!Subpage && !opened) void lessonCode().catch(() => {});
});
</script>

{#if Subpage}
  <Subpage lessons={course.lessons} name={path[1]} {progress} />
{:else if !opened && valuesIn(router.place.query, LIST_PARSERS).part === "sizing"}
  <SizingLessons {progress} {text} />
{:else if !opened || !OpenLesson}
  <LearnIndex {course} {progress} {text} unknown={path.length > 0} />
{:else}
  <OpenLesson {opened} {text} />
{/if}
