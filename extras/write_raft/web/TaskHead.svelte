<script lang="ts">
// The heading above the editor: step navigation, the exercise's title and its task.
import type { ExerciseText } from "../core/verdict.ts";
import type { WriteStrings } from "./en.ts";

/** An exercise, or a milestone of the whole algorithm. */
interface Step {
  readonly href: string;
  readonly title: string;
  readonly isDone: boolean;
}
interface Props {
  readonly place: string;
  readonly steps: readonly Step[];
  /** The open one, from 0. */
  readonly at: number;
  readonly words: ExerciseText;
  /** The round of "Be a member" that asks the same question. */
  readonly playHref?: string | null;
  readonly text: WriteStrings;
}
let { place, steps, at, words, playHref = null, text }: Props = $props();
</script>

<div class="place hstack gap-12 sub text-sm nowrap">
  <span>{place}</span>
  <nav class="steps step-dots" aria-label={text.steps}>
    {#each steps as { href, title, isDone }, place (href)}<a
        class={{ done: isDone, now: place === at }}
        {href}
        aria-current={place === at ? "page" : undefined}
        aria-label={title}
        {title}></a
      >{/each}
  </nav>
</div>
<h1 class="column-title" id="task">{words.title}</h1>
<p class="text-md mb-16 sub">
  {words.task}
  {#if playHref !== null}<a href={playHref} data-play>{text.byHandFirst}</a>{/if}
</p>

<style>
.steps .now:not(.done)::before {
  background: none;
}
.steps .now::before {
  box-shadow:
    0 0 0 2px var(--panel),
    0 0 0 3.5px var(--accent);
}
h1 {
  margin: var(--s-4) 0 var(--s-6);
}
@media (max-width: 799.9px) {
  .place {
    flex-wrap: wrap;
    row-gap: 0;
  }
  .steps {
    flex-basis: 100%;
    margin-left: -9px;
  }
}
</style>
