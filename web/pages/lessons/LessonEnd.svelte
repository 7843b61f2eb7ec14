<script lang="ts">
// The end of a lesson: the answer to its question, its takeaways, the next lesson, and other ways to go on.
import { course } from "virtual:lessons";
import { guideAddress, lessonHash, lessonPosition, numberedOf } from "../../addresses/lessons.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";
import type { LessonSession } from "./lesson_session.svelte.ts";
import { playedSteps } from "./lesson_record.ts";
import { nextPages } from "./next_pages.ts";
import NextOnPath from "./NextOnPath.svelte";
import RealCommands from "./start/RealCommands.svelte";
import { takesFocus } from "./takes_focus.ts";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();
const { language } = $derived(page);
const { lesson } = $derived(lessonSession);
const { question, answer } = $derived(lesson.texts[language]);
const played = $derived(playedSteps(lessonSession.progress?.records.get(lesson.slug), lesson));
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

{#if answer}<p class="text-md sub mb-4">{question}</p>{/if}
<h1 class="column-title" tabindex="-1" {@attach takesFocus}>{answer || text.finished}</h1>
<ul class="plain-list mt-12 {page.phone ? 'text-md' : 'text-lg'}" aria-label={text.finished} data-takeaways>
  {#each lesson.steps as step (step.id)}
    {const { title, takeaway } = $derived(step.texts[language])}
    <li class="ruled-row hstack baseline gap-12">
      {#if played.includes(step)}<span aria-hidden="true">✓</span>{takeaway}
      {:else}<span class="muted" aria-hidden="true">○</span><a class="sub" href={lessonHash(lesson, step.id)}>
          {text.notPlayed(title)}
        </a>{/if}
    </li>
  {/each}
</ul>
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
