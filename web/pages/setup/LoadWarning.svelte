<script lang="ts">
// Says when the load from Sizing does not fit a cluster with this form's flags.
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { fitAnswer } from "#core/teaching/sizing/answers/fit.ts";
import { rateFact } from "#core/teaching/sizing/answers/speed.ts";
import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import { heaviestOf } from "#core/teaching/sizing/model/advice.ts";
import { capacityOf } from "#core/teaching/sizing/model/capacity.ts";
import { isRateRuledOut } from "#core/teaching/sizing/model/write_rate.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { SetupStrings } from "./en.ts";
import { getSetup } from "./setup.svelte.ts";
import WarningBar from "./WarningBar.svelte";

let { text }: { text: SetupStrings } = $props();
const setup = getSetup();
const { description } = $derived(setup);
const page = getPage();
const words = $derived(page.language === "zh" ? ANSWER_ZH : ANSWER_EN);
const problems = $derived.by(() => {
  const { verdict } = capacityOf(heaviestOf(description));
  const fit = fitAnswer(description, words);
  const rate = rateFact(description, words);
  return [
    ...(verdict === "fits" ? [] : [[text.load[verdict], fit.title, fit.facts.settings.title]]),
    ...(isRateRuledOut(description) ? [[rate.title, rate.text]] : []),
  ].map(words.sentences);
});
</script>

{#each problems as sentence (sentence)}<div class="mb-12" data-overload><WarningBar {sentence} /></div>{/each}
