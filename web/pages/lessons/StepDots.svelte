<script lang="ts">
// The reader's place in a lesson, with a link to each step.
import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { lessonHash } from "../../addresses/lessons.ts";
import { YOUR_TURN, yourTurnHash } from "../../addresses/your_turn.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";

let {
  lesson,
  current,
  text,
}: {
  readonly lesson: Lesson;
  readonly current: number | typeof YOUR_TURN;
  readonly text: LearnStrings;
} = $props();
const page = getPage();
</script>

{#if lesson.steps.length > 1}
  <nav class="hstack no-shrink" aria-label={text.steps}>
    {#each lesson.steps as { id, texts }, at (id)}
      <a
        class="centered"
        class:reached={current === YOUR_TURN || at <= current}
        href={lessonHash(lesson, id)}
        aria-current={at === current ? "step" : undefined}
        aria-label={page.text.about(text.stepOf(at + 1, lesson.steps.length), texts[page.language].title)}
      ></a>
    {/each}
    {#if lesson.sizes.length > 0}
      <a
        class="centered"
        class:reached={current === YOUR_TURN}
        href={yourTurnHash()}
        aria-current={current === YOUR_TURN ? "step" : undefined}
        aria-label={text.yourTurn.title}></a>
    {/if}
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
