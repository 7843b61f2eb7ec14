<script lang="ts">
// A lesson in the list: its question, its topic, and how far the reader has come.
import type { Lesson } from "#core/teaching/lessons/course/lesson.ts";
import { lessonHash } from "../../addresses/lessons.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";
import { playedSteps } from "./lesson_record.ts";
import type { CourseProgress } from "./progress.svelte.ts";

interface Props {
  readonly lesson: Lesson;
  /** Its number in the course; null for a lesson outside the sequence. */
  readonly place: number | null;
  /** The reader continues here. */
  readonly here: boolean;
  readonly progress: CourseProgress;
  readonly text: LearnStrings;
}
let { lesson, place, here, progress, text }: Props = $props();
const page = getPage();
const { question, title } = $derived(lesson.texts[page.language]);
const standing = $derived(progress.stateOf(lesson.slug));
const stepsDone = $derived(
  standing === "begun" ? playedSteps(progress.records.get(lesson.slug), lesson).length : null,
);
</script>

<li
  class={["catalog-row", { here }]}
  data-lesson-row={place === null ? undefined : lesson.slug}
  data-state={standing}>
  {#if place !== null}<span class="n no-shrink">{place}</span>{/if}
  <span class="vstack grow">
    <a class="cover-link text-md" href={lessonHash(lesson)}>{question}</a>
    {#if stepsDone !== null}<span class="sub">{text.stepsDone(stepsDone, lesson.steps.length)}</span>
    {:else if place !== null}<span class="sub">{title}</span>{/if}
  </span>
  {#if here}<span class="btn primary" aria-hidden="true">
      {standing === "begun" ? text.continue : text.start}
    </span>
  {:else}<span class="sub nowrap">
      {standing === "done" ? `✓ ${text.done}` : text.minutes(lesson.minutes)}
    </span>{/if}
</li>

<style>
li {
  display: flex;
  gap: var(--s-8);
  padding-inline: var(--s-4);
}
li.here {
  padding-right: var(--s-12);
}
.n {
  width: var(--s-20);
}
</style>
