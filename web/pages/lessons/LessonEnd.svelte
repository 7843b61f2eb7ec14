<script lang="ts">
// The end of a lesson: the answer to its question, its takeaways, the next lesson, and other ways to go on.
import { course } from "virtual:lessons";
import { guideAddress, lessonHash, lessonPosition, numberedOf } from "../../addresses/lessons.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";
import LessonAnswer from "./LessonAnswer.svelte";
import type { LessonSession } from "./lesson_session.svelte.ts";
import { nextPages } from "./next_pages.ts";
import NextOnPath from "./NextOnPath.svelte";
import RealCommands from "./start/RealCommands.svelte";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();
const { language } = $derived(page);
const { lesson } = $derived(lessonSession);
const place = $derived(lessonPosition(course.lessons, lesson));
const following = $derived(place === null ? undefined : numberedOf(course.lessons)[place]);
const guide = $derived(guideAddress(lesson, language));
const ways = $derived(nextPages(lesson, course.lessons));
/** The part's other lessons, which its last lesson recaps. */
const recalled = $derived(
  place === null || course.lessons.findLast(({ part }) => part === lesson.part) !== lesson
    ? []
    : course.lessons.filter((other) => other.part === lesson.part && other !== lesson),
);
</script>

<LessonAnswer {lessonSession} {text} />
{#if place !== null}<div class="mt-16"><NextOnPath {lesson} {text} /></div>{/if}
<RealCommands slug={lesson.slug} text={text.machines.real} />
{#if recalled.length > 0}
  <h2 class="text-md mt-24">{text.recap(text.parts[lesson.part]!)}</h2>
  <ul class="links plain-list text-md">
    {#each recalled as other (other.slug)}
      <li><a class="quiet-link" href={lessonHash(other)}>{other.steps[0]!.texts[language].takeaway}</a></li>
    {/each}
  </ul>
{/if}
<h2 class="text-md mt-24">{following ? text.ways.title : text.ways.titleAtEnd}</h2>
<ul class="links plain-list text-md">
  {#if guide}<li><a href={guide}>{text.guide}</a></li>{/if}
  {#each ways as { name, hash } (name)}<li><a data-way={name} href={hash}>{text.ways[name]}</a></li>{/each}
  <li>
    <a
      href={lessonHash(lesson, lesson.steps[0]!.id)}
      onclick={() => lessonSession.progress?.resetLesson(lesson)}>
      {text.again}
    </a>
  </li>
</ul>

<style>
.links a {
  display: inline-flex;
  align-items: center;
  min-height: var(--hit);
}
</style>
