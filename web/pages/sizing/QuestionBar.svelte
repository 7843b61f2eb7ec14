<script module lang="ts">
export const QUESTIONS = ["survive", "fast", "fit"] as const;
export type Question = (typeof QUESTIONS)[number];
</script>

<script lang="ts">
// The three questions, which scroll to their answers. Bad news shows here too, so that it is never out of
// sight.
import type { SizingAnswer } from "#core/teaching/sizing/answers/answer.ts";
import Icon from "../../kit/Icon.svelte";
import type { SizingStrings } from "./en.ts";
import { getSizing } from "./sizing.svelte.ts";

interface Props {
  readonly current: Question;
  readonly answers: Partial<Record<Question, SizingAnswer>>;
  readonly goTo: (question: Question) => void;
  readonly toggleSizes: () => void;
  readonly text: SizingStrings;
}
let { current, answers, goTo, toggleSizes, text }: Props = $props();
const sizing = getSizing();
</script>

<nav class="hstack stretch on-panel accent-text" aria-label={text.onThisPage}>
  {#each QUESTIONS as question (question)}
    {@const answer = answers[question]}
    <button type="button" aria-current={question === current} onclick={() => goTo(question)}>
      {text.answers.questions[question]}
      {#if answer}<span class:bad={answer.isBad} class:withdrawn={sizing.refusal}>{answer.short}</span>{/if}
    </button>
  {/each}
  <button type="button" class="sizes hstack gap-4" aria-expanded={sizing.showsSizes} onclick={toggleSizes}>
    {text.bySize.toggle}<Icon name="down" />
  </button>
</nav>

<style>
nav {
  position: sticky;
  top: 0;
  z-index: 1;
  gap: var(--s-32);
  height: var(--h-questions);
  border-bottom: 1px solid var(--line);
  box-shadow:
    4px 0 var(--panel),
    -4px 0 var(--panel);
  white-space: nowrap;
}
button {
  outline-offset: -2px;
}
[aria-current="true"] {
  box-shadow: 0 2px var(--accent);
  color: var(--ink);
  font-weight: var(--w-bold);
}
span {
  margin-left: var(--s-4);
  color: var(--ink-3);
  font-weight: var(--w-regular);
}
.bad {
  padding: 0 var(--s-6);
  border-radius: var(--r-sm);
  background: var(--ink);
  color: var(--on-ink);
  font-size: var(--t-xs);
  font-weight: var(--w-bold);
}
.sizes {
  margin-left: auto;
}
[aria-expanded="true"] :global(.icon) {
  rotate: 180deg;
}
@container answers (max-width: 859.9px) {
  .sizes {
    display: none;
  }
}
@container answers (max-width: 639.9px) {
  nav {
    justify-content: space-between;
    gap: var(--s-8);
    line-height: var(--lh-xs);
    white-space: normal;
  }
  span {
    display: none;
  }
  .bad {
    display: block;
    margin: var(--s-2) 0 0;
  }
}
</style>
