<script lang="ts">
// The reader's place in a lesson, with a link to each step.
import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { lessonHash } from "../../addresses/lessons.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";

let {
  lesson,
  current,
  text,
}: {
  readonly lesson: Lesson;
  readonly current: number;
  readonly text: LearnStrings;
} = $props();
const page = getPage();
</script>

{#if lesson.steps.length > 1}
  <nav class="hstack no-shrink" aria-label={text.steps}>
    {#each lesson.steps as { id, texts }, at (id)}
      <a
        class={["centered", { reached: at <= current }]}
        href={lessonHash(lesson, id)}
        aria-current={at === current ? "step" : undefined}
        aria-label={page.text.about(text.stepOf(at + 1, lesson.steps.length), texts[page.language].title)}
      ></a>
    {/each}
  </nav>
{/if}

<style>
a {
  width: 24px;
  height: 24px;
}
a::before {
  content: "";
  width: 9px;
  height: 9px;
  border: 1px solid var(--ink-4);
  border-radius: 50%;
}
.reached::before {
  border-color: var(--accent);
  background: var(--accent);
}
</style>
