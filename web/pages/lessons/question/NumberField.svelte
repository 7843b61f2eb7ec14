<script lang="ts">
// A question that asks for a number.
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
const { right } = $derived(prediction);

function setAnswer(input: string): void {
  // A Chinese keyboard can produce full-width digits.
  const digits = input.normalize("NFKC").trim();
  onchange?.([/^\d+$/.test(digits) ? Number(digits) : input]);
}
</script>

{#if onchange}
  <input
    class="field text-center"
    inputmode="numeric"
    maxlength="2"
    autocomplete="off"
    placeholder="?"
    aria-label={text.number}
    value={said[0] ?? ""}
    oninput={(event) => setAnswer(event.currentTarget.value)} />
{:else}
  {const isRight = $derived(isRevealed && said[0] === right[0])}
  <div class="hstack gap-6">
    <p class={["option mine hstack spread grow", { right: isRight }]}>
      <b>{said[0]}</b> <small class="muted">{isRight ? text.yoursRight : text.yours}</small>
    </p>
    {#if isRevealed && !isRight}
      <p class="option right hstack spread grow">
        <b>{right[0]}</b> <small class="muted">{text.answer}</small>
      </p>
    {/if}
  </div>
{/if}

<style>
.field {
  width: 96px;
  height: 44px;
  padding: 0;
  font: var(--t-lg) var(--font-ui);
}
</style>
