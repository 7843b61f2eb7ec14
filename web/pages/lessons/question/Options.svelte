<script lang="ts">
// The options of a question with one right answer, or with several.
import type { Snippet } from "svelte";
import type { Prediction, PredictionAnswer, PredictionText } from "#core/teaching/lessons/mod.ts";
import InlineText from "#web/kit/prose/InlineText.svelte";
import type { LearnStrings } from "../en.ts";

interface Props {
  readonly prediction: Prediction;
  readonly words: PredictionText;
  readonly said: PredictionAnswer;
  readonly isRevealed: boolean;
  readonly isBrief: boolean;
  /** The options whose reasons are shown. */
  readonly reasonKeys: readonly string[];
  readonly reason: Snippet<[option: string]>;
  readonly text: LearnStrings;
  readonly onchange: ((said: PredictionAnswer) => void) | null;
}
let { prediction, words, said, isRevealed, isBrief, reasonKeys, reason, text, onchange }: Props = $props();
const { id, kind, options, right } = $derived(prediction);
const ONE_COLUMN_MAX = 5;

function choose(option: string): void {
  onchange?.(kind === "choice" ? [option] : options.filter((one) => said.includes(one) !== (one === option)));
}

function remark(isRight: boolean, isMine: boolean): string {
  if (!isRight) return text.yours;
  if (isMine) return text.yoursRight;
  return kind === "ticks" ? text.missed : text.answer;
}
</script>

<div class={["vstack gap-6", { many: options.length > ONE_COLUMN_MAX }]}>
  {#each options as option (option)}
    {const isMine = $derived(said.includes(option))}
    {const isRight = $derived(isRevealed && right.includes(option))}
    {#if onchange && kind === "choice"}
      <!-- Not a radio button: an arrow key would give the answer. -->
      <button type="button" class="option open choice" data-option={option} onclick={() => choose(option)}>
        <InlineText text={words.options[option]!} plain />
      </button>
    {:else if onchange || !isBrief || isMine || isRight}
      <svelte:element
        this={isRevealed ? "div" : "label"}
        class={[
          "option columns middle",
          {
            open: onchange,
            chosen: onchange && isMine,
            mine: !onchange && isMine,
            right: isRight,
            muted: !onchange && !isMine && !isRight,
            explained: reasonKeys.includes(option),
          },
        ]}
        data-option={option}>
        {#if isRevealed}<b class="text-center" aria-hidden="true">{isRight ? "✓" : isMine ? "✕" : ""}</b>
        {:else}
          <input
            type={kind === "choice" ? "radio" : "checkbox"}
            name={id}
            value={option}
            checked={isMine}
            disabled={!onchange}
            onchange={() => choose(option)} />
        {/if}
        <span>
          <span class={{ bold: isRight }}><InlineText text={words.options[option]!} plain /></span>
          {#if isRight || (isMine && !onchange)}
            <small class="muted">
              {remark(isRight, isMine)}
            </small>
          {/if}
        </span>
        {#if reasonKeys.includes(option)}<span class="reason sub mt-2">{@render reason(option)}</span>{/if}
      </svelte:element>
    {/if}
  {/each}
</div>

<style>
.many {
  --option-pad: var(--s-4);
  grid: auto-flow dense auto / 1fr 1fr;
  row-gap: var(--s-2);
  font-size: var(--t-sm);
}
.many .open {
  min-height: 44px;
}
.explained {
  grid-column: 1 / -1;
}
small {
  float: right;
  margin: var(--s-2) 0 0 var(--s-8);
}
.option {
  grid-template-columns: 16px minmax(0, 1fr);
  column-gap: var(--s-8);
}
.open {
  cursor: pointer;
}
.choice {
  min-height: 44px;
  color: var(--accent);
  font-weight: var(--w-medium);
  text-align: left;
}
.open:hover {
  background: var(--hover);
}
.option.open.chosen {
  border-color: var(--accent);
  background: var(--accent-wash);
  box-shadow: inset 0 0 0 1px var(--accent);
}
input {
  width: 16px;
  height: 16px;
  margin: 0;
}
.reason {
  grid-column: 2;
}
</style>
