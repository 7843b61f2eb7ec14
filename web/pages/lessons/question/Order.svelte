<script lang="ts">
// Steps to put in order. A predicted order is always labelled, so that it never reads as instructions.
import { tick } from "svelte";
import {
  plainText,
  type Prediction,
  type PredictionAnswer,
  type PredictionText,
} from "#core/teaching/lessons/mod.ts";
import type { LearnStrings } from "../en.ts";
import { createVoice } from "#web/kit/voice.ts";

interface Props {
  readonly prediction: Prediction;
  readonly words: PredictionText;
  readonly said: PredictionAnswer;
  readonly isRevealed: boolean;
  readonly text: LearnStrings;
  readonly onchange: ((said: PredictionAnswer) => void) | null;
}
let { prediction, words, said, isRevealed, text, onchange }: Props = $props();
const say = createVoice();
const isRight = $derived(isRevealed && said.join() === prediction.right.join());
const labelOf = (option: string | number) => plainText(words.options[option]!);

async function swap(from: number, to: number, button: HTMLElement): Promise<void> {
  if (said[to] === undefined) return;
  say(text.orderPlace(to + 1, said.length));
  onchange?.(said.with(from, said[to]).with(to, said[from]!));
  // An element loses the focus when it moves in the document.
  await tick();
  button.focus();
}
</script>

{#snippet list(order: PredictionAnswer, label: string, look: string)}
  <div class="option grow {look}">
    <small class="muted">{label}</small>
    <ol class="reason">
      {#each order as option (option)}<li>{labelOf(option)}</li>{/each}
    </ol>
  </div>
{/snippet}

{#if onchange}
  <ol class="sorter plain-list vstack gap-6">
    {#each said as option, at (option)}
      <li class="option hstack gap-4" data-option={option}>
        <span class="muted">{at + 1}.</span><span class="grow">{labelOf(option)}</span>
        {#each [-1, 1] as by (by)}
          <button
            type="button"
            class="ibtn"
            aria-disabled={said[at + by] === undefined}
            aria-label={(by < 0 ? text.orderUp : text.orderDown)(labelOf(option))}
            onclick={(event) => swap(at, at + by, event.currentTarget)}>
            {by < 0 ? "↑" : "↓"}
          </button>
        {/each}
      </li>
    {/each}
  </ol>
{:else}
  <div class="hstack stretch gap-6">
    {#if isRight}{@render list(said, `✓ ${text.yoursRight}`, "right")}
    {:else if isRevealed}
      {@render list(said, `✕ ${text.yours}`, "mine muted")}
      {@render list(prediction.right, `✓ ${text.answer}`, "right")}
    {:else}{@render list(said, text.yoursUntested, "mine muted")}{/if}
  </div>
{/if}

<style>
.sorter {
  --option-pad: 0;
}
.sorter li {
  min-height: 44px;
}
[aria-disabled="true"] {
  opacity: 0.3;
}
.reason {
  margin: var(--s-2) 0 0;
  padding-left: var(--s-16);
}
</style>
