<script lang="ts">
// The sections beneath the sheet. Each has a line of summary, and is only computed once it is unfolded.
import { fitAnswer } from "#core/teaching/sizing/answers/fit.ts";
import { speedAnswer } from "#core/teaching/sizing/answers/speed.ts";
import type { Advice } from "#core/teaching/sizing/model/advice.ts";
import Icon from "#web/kit/Icon.svelte";
import type { SizingStrings } from "./en.ts";
import FitSection from "./fit/FitSection.svelte";
import { type Fold, FOLDS, getSizing, type Sizing } from "./sizing.svelte.ts";
import SpeedSection from "./speed/SpeedSection.svelte";
import SurviveSection from "./survive/SurviveSection.svelte";

interface Props {
  readonly advice: Advice;
  readonly edit: (part: Sizing["edited"]) => void;
  readonly guide: string;
  readonly text: SizingStrings;
}
let { advice, edit, guide, text }: Props = $props();
const sizing = getSizing();
const speed = $derived(speedAnswer(sizing.description, text.answers));
const fit = $derived(fitAnswer(sizing.description, text.answers));
const { notes } = $derived(text.answers.tolerance);
const heads: Readonly<Record<Fold, { title: string; short: string; isBad?: boolean }>> = $derived({
  survive: { title: text.answers.questions.survive, short: text.folds.survive },
  fast: { ...speed, title: text.answers.questions.fast },
  fit: {
    title: text.answers.questions.fit,
    ...(fit.isBad && advice.capacity.verdict === "fits"
      ? { short: text.folds.withFlags }
      : { short: fit.short, isBad: fit.isBad }),
  },
  assumptions: { title: text.table.assumptions, short: text.folds.assumptions },
});
</script>

<div class="folds on-panel mt-24 not-printed">
  {#each FOLDS as fold (fold)}
    {const { title, short, isBad } = $derived(heads[fold])}
    {const isOpen = $derived(sizing.unfolded.has(fold))}
    <button
      type="button"
      class="hstack wrap full-width"
      data-fold={fold}
      aria-expanded={isOpen}
      onclick={() => sizing.unfolded[isOpen ? "delete" : "add"](fold)}>
      <b class="hstack gap-8"><Icon name="down" />{title}</b>
      <span class={["sub", { isBad }]}>{short}</span>
    </button>
    {#if isOpen}
      <div class="content">
        {#if fold === "survive"}<SurviveSection {text} />
        {:else if fold === "fast"}<SpeedSection answer={speed} {edit} {guide} {text} />
        {:else if fold === "fit"}<FitSection answer={fit} {edit} {guide} {text} />
        {:else}
          {#each [notes.latency, notes.writes] as [term, rest] (term)}<p class="sub mb-8">
              <b>{term}</b>{rest}
            </p>{/each}
          <p class="sub">{fit.caveat}</p>
        {/if}
      </div>
    {/if}
  {/each}
</div>

<style>
.folds {
  border: 1px solid var(--line-strong);
  border-radius: var(--r-md);
}
button {
  gap: 0 var(--s-16);
  min-height: 46px;
  padding: var(--s-4) var(--s-16);
  outline-offset: -2px;
}
button:not(:first-child) {
  border-top: 1px solid var(--line);
}
button > b {
  min-width: 14em;
}
button :global(.icon) {
  color: var(--accent);
}
[aria-expanded="false"] :global(.icon) {
  rotate: -90deg;
}
.isBad {
  padding: 0 var(--s-6);
  border-radius: var(--r-sm);
  background: var(--ink);
  color: var(--on-ink);
  font-weight: var(--w-bold);
}
.content {
  padding: var(--s-8) min(var(--sheet-side), var(--s-24)) var(--s-24);
}
</style>
