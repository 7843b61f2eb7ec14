<script lang="ts">
// The events that a step names, evenly spaced: those of its story, then the reader's actions with their
// results.
import type { LessonStep } from "#core/teaching/lessons/mod.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";
import type { LessonView } from "./lesson_view.ts";
import { outcomeWords } from "./picture/caption.ts";

let {
  step,
  view,
  text,
}: {
  readonly step: LessonStep;
  readonly view: LessonView;
  readonly text: LearnStrings;
} = $props();
const page = getPage();
const { earlier, goals } = $derived(step.texts[page.language]);
</script>

<ol
  class="plain-list columns text-sm text-center sub"
  style:--count={earlier.length + step.goals.length}
  aria-label={text.timeline}>
  {#each earlier as event, at (at)}<li><span>{event}</span></li>{/each}
  {#each step.goals.slice(0, view.reachedCount) as { id }, at (id)}
    {const outcome = $derived(view.outcomes[at])}
    <li class="own">
      <span>{goals[id]}</span>
      {#if outcome}<b class="ink-text">{outcomeWords(outcome, text.outcome, step)[2]}</b>{/if}
    </li>
  {/each}
</ol>

<style>
ol {
  grid-template-columns: repeat(var(--count), minmax(0, 1fr));
  height: var(--h-time);
  background: linear-gradient(var(--line-strong) 0 0) center / 100% 1px no-repeat;
}
li {
  display: grid;
  grid-template-rows: 1fr 1fr;
  gap: var(--s-16);
  background:
    radial-gradient(circle, currentColor 4.5px, transparent 5.5px),
    linear-gradient(currentColor 0 0) center / 100% 2px no-repeat;
  color: var(--ink-3);
}
span {
  align-self: end;
}
.own {
  color: var(--accent);
}
</style>
