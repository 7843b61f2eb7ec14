<script lang="ts">
// The answer to a lesson's question, and the takeaway of each step that the reader has played.
import { lessonHash } from "#web/addresses/lessons.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";
import type { LessonSession } from "./lesson_session.svelte.ts";
import { playedSteps } from "./lesson_record.ts";
import { takesFocus } from "./takes_focus.ts";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();
const { language } = $derived(page);
const { lesson } = $derived(lessonSession);
const { question, answer } = $derived(lesson.texts[language]);
const played = $derived(playedSteps(lessonSession.progress?.records.get(lesson.slug), lesson));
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
