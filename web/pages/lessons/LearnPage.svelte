<script module lang="ts">
export { load } from "./load.svelte.ts";
</script>

<script lang="ts">
// The `#/learn` page. It shows the course index, one lesson, or a subpage such as the exam.
import { course } from "virtual:lessons";
import { getSession } from "#web/watch/session.svelte.ts";
import { getPanels } from "#web/watch/panels.svelte.ts";
import { learnEn, type LearnStrings } from "./en.ts";
import { learnZh } from "./zh.ts";
import Playground from "#web/watch/layout/Playground.svelte";
import { Explain, setExplain } from "../../kit/prose/explain.svelte.ts";
import LearnIndex from "./LearnIndex.svelte";
import { tableOf } from "./lesson_table.ts";
import LessonPanel from "./LessonPanel.svelte";
import SizingLessons from "./SizingLessons.svelte";
import LessonScreen from "./LessonScreen.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import type { Part } from "#web/app/router.svelte.ts";
import type { LessonSession } from "./lesson_session.svelte.ts";
import type { CourseProgress } from "./progress.svelte.ts";

interface Props {
  readonly progress: CourseProgress;
  readonly opened?: LessonSession;
  /** The exam, the revision sheet or an explanation. */
  readonly Subpage?: Part["component"];
}
let { progress, opened, Subpage }: Props = $props();
const page = getPage();
const session = getSession();
const panels = getPanels();
const { router } = page;
const text: LearnStrings = $derived(page.language === "zh" ? learnZh : learnEn);
const explain = setExplain(new Explain(course.glossary, () => page.language));

const { path } = $derived(router.place);
/** Shown in place of the stage; null for the stage. */
const table = $derived(opened ? tableOf(opened.lesson, opened.view.stepIndex) : null);

$effect(() => {
  void path;
  explain.shown = null;
});

// A key or a menu has opened a panel that only the playground has.
$effect(() => {
  if (opened && (session.drawers.open.length > 0 || panels.earlyKey !== null || panels.tool === "knife")) {
    page.settings.allControls = true;
  }
});
</script>

{#if Subpage}
  <Subpage lessons={course.lessons} name={path[1]} {progress} />
{:else if !opened && router.place.query.get("part") === "sizing"}
  <SizingLessons {progress} {text} />
{:else if !opened}
  <LearnIndex {course} {progress} {text} unknown={path.length > 0} />
{:else if table !== null || !page.settings.allControls || opened.view.step === null}
  {#key opened}<LessonScreen lessonSession={opened} {table} {text} />{/key}
{:else}
  <Playground>
    {#snippet lesson()}
      {#key opened}<LessonPanel lessonSession={opened} {text} isDocked />{/key}
    {/snippet}
  </Playground>
{/if}
