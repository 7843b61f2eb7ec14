<script lang="ts">
// The result of the run, beside the point where it stopped: the guess, the right answer and the missing line.
import { visitorsGuesses } from "./guesses.svelte.ts";
import RuleCode from "./RuleCode.svelte";
import { GUESSES, RULE_FACTS } from "./rule_facts.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { galleryEn } from "./en.ts";
import { galleryZh } from "./zh.ts";
import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";

let { key }: { readonly key: BrokenRuleKey } = $props();
const page = getPage();
const text = $derived(page.language === "zh" ? galleryZh : galleryEn);
const facts = $derived(RULE_FACTS[key]);
const guess = $derived(visitorsGuesses().of(key));
</script>

<section class="outcome vstack gap-8 ruled" data-rule-outcome={key}>
  {#if guess}<p>
      <b>{text.verdict(GUESSES[guess.said]!, GUESSES[facts.right]!, guess.said === facts.right)}</b>
    </p>{/if}
  <p>{text.rules[key].outcome}</p>
  <RuleCode {facts} {text} />
</section>

<style>
.outcome {
  padding: var(--s-12) 0;
  line-height: 22px;
}
</style>
