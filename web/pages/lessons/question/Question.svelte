<script lang="ts">
// One question in its three states: open, predicted, and answered. It keeps its place throughout.
import { withoutYes } from "#core/teaching/lessons/course/lesson_prose.ts";
import type { Prediction, PredictionAnswer, PredictionText, Reveal } from "#core/teaching/lessons/mod.ts";
import InlineText from "#web/kit/prose/InlineText.svelte";
import type { LearnStrings } from "../en.ts";
import { takesFocus } from "../takes_focus.ts";
import NumberField from "./NumberField.svelte";
import Options from "./Options.svelte";
import Order from "./Order.svelte";

interface Props {
  /** With its options in the order in which they are shown. */
  readonly prediction: Prediction;
  readonly words: PredictionText;
  /** The draft, or the prediction once it is made. */
  readonly said: PredictionAnswer;
  readonly reveal: Reveal | undefined;
  /** It takes the place of an answered question, and the focus. */
  readonly isFollowUp: boolean;
  /** Leaves out the options that are neither predicted nor right. */
  readonly isBrief: boolean;
  readonly text: LearnStrings;
  /** Null once the prediction is made. */
  readonly onchange: ((said: PredictionAnswer) => void) | null;
}
let { prediction, words, said, reveal, isFollowUp, isBrief, text, onchange }: Props = $props();
const { id, kind } = $derived(prediction);
const shared = $derived({ prediction, said, isRevealed: reveal !== undefined, text, onchange });
/** The reasons for the right answer and for the first mistake. The step's folded part has the others. */
const reasonKeys = $derived(
  reveal
    ? [...new Set([kind === "choice" ? `${prediction.right[0]}` : "right", reveal.judgement.answers[0]!])]
    : [],
);
const isInOption = (key: string) => kind === "choice" || (kind === "ticks" && key !== "right");
</script>

{#snippet reason(key: string)}<InlineText text={withoutYes(words.answers[key] ?? [])} plain />{/snippet}

<fieldset data-prediction={id} data-verdict={reveal && id} data-right={reveal?.judgement.right}>
  <legend class="bold" tabindex="-1" {@attach isFollowUp && takesFocus}>
    <InlineText text={words.ask} plain />
  </legend>
  {#if kind === "choice" || kind === "ticks"}<Options {...shared} {words} {isBrief} {reasonKeys} {reason} />
  {:else if kind === "order"}<Order {...shared} {words} />
  {:else}<NumberField {...shared} />{/if}
  {#each reasonKeys.filter((key) => !isInOption(key)) as key (key)}<p class="reason sub mt-6">
      {@render reason(key)}
    </p>{/each}
</fieldset>

<style>
fieldset {
  font-size: var(--option-size);
  line-height: 1.35;
}
legend {
  margin-bottom: var(--s-8);
  font-size: var(--question-size, 1.15em);
}
fieldset :global(:is(.reason, small)) {
  font-size: max(0.875em, var(--t-sm));
  font-weight: var(--w-regular);
}
fieldset :global(.option) {
  padding: var(--option-pad) var(--s-12);
  border: 1px solid var(--line-strong);
  border-radius: var(--r-md);
}
fieldset :global(.option.mine) {
  border-color: var(--line);
  background: var(--page);
}
fieldset :global(.option.right) {
  border-color: var(--ink);
  box-shadow: inset 0 0 0 1px var(--ink);
}
</style>
