<script lang="ts">
// A question that asks for one number, or for one number per cluster size.
import type { Prediction, PredictionAnswer } from "#core/teaching/lessons/mod.ts";
import type { LearnStrings } from "../en.ts";

interface Props {
  readonly prediction: Prediction;
  /** The reader's answer. `prediction.right` is the correct one. */
  readonly said: PredictionAnswer;
  readonly isRevealed: boolean;
  readonly text: LearnStrings;
  readonly onchange: ((said: PredictionAnswer) => void) | null;
}
let { prediction, said, isRevealed, text, onchange }: Props = $props();
const { kind, right } = $derived(prediction);

function setAnswer(at: number, input: string): void {
  // A Chinese keyboard can produce full-width digits.
  const digits = input.normalize("NFKC").trim();
  onchange?.(
    right.map((_, i) => i !== at ? said[i] ?? "" : /^\d+$/.test(digits) ? Number(digits) : input),
  );
}
</script>

{#snippet field(at: number, label: string)}
  <input
  class="field text-center full-width"
  inputmode="numeric"
  maxlength="2"
  autocomplete="off"
  placeholder="?"
  aria-label={label}
  value={said[at] ?? ""}
  oninput={(event) => setAnswer(at, event.currentTarget.value)} />
{/snippet}

{#if kind === "number" && onchange}<div class="single">{@render field(0, text.number)}</div>
{:else if kind === "number"}
  {@const isRight = isRevealed && said[0] === right[0]}
  <div class="hstack gap-6">
    <p class="option mine hstack spread grow" class:right={isRight}>
      <b>{said[0]}</b> <small class="muted">{isRight ? text.yoursRight : text.yours}</small>
    </p>
    {#if isRevealed && !isRight}
      <p class="option right hstack spread grow"><b>{right[0]}</b> <small class="muted">{text.answer}</small></p>
    {/if}
  </div>
{:else if onchange}
  <div class="hstack gap-4 text-center">
    {#each right, at (at)}<div class="grow can-shrink">{@render field(at, text.point(at + 1))}<small class="muted">{at + 1}</small></div>{/each}
  </div>
  <p class="small-label text-center">{text.membersAxis}</p>
{:else}
  <table class="text-center size-md">
  <thead>
    <tr><th scope="row">{text.membersAxis}</th>{#each right, at (at)}<th class="text-center" scope="col">{at + 1}</th>{/each}</tr>
  </thead>
  <tbody>
      <tr class="ruled">
        <th scope="row">{text.yours}</th>
        {#each right as correct, at (at)}<td class:muted={isRevealed && said[at] !== correct}>{said[at]}{#if isRevealed && said[at] !== correct}<sup aria-hidden="true">✕</sup>{/if}</td>{/each}
      </tr>
      {#if isRevealed}
        <tr class="ruled bold"><th scope="row">{text.answer}</th>{#each right as correct, at (at)}<td>{correct}</td>{/each}</tr>
      {/if}
    </tbody>
</table>
{/if}

<style>
.field {
  height: 44px;
  padding: 0;
  font: var(--t-lg) var(--font-ui);
}
.single {
  width: 96px;
}
sup {
  font-size: 0.7em;
  line-height: 0;
}
table {
  table-layout: fixed;
}
th[scope="row"] {
  width: 8em;
}
</style>
