<script lang="ts">
// Above the two stages: the rule that is switched off, and the visitor's guess.
import { BROKEN_RULES, type BrokenRuleKey, brokenRuleOf } from "#core/cluster/broken_rules.ts";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { galleryEn } from "./en.ts";
import { galleryZh } from "./zh.ts";

let { key }: { readonly key: BrokenRuleKey } = $props();
const page = getPage();
const text = $derived(page.language === "zh" ? galleryZh : galleryEn);
const rule = $derived(brokenRuleOf(key));
</script>

{#if rule}
  <aside class="band hstack spread gap-16 text-sm banner" data-rule-band={rule.key} aria-label={text.title}>
    <p>
      <span class="n not-on-phone sub">{text.rule(rule.number, BROKEN_RULES.length)}</span>
      <b>{text.rules[rule.key].title}</b><span class="sub not-on-phone">
        {page.language === "zh" ? "，" : ", "}{text.rules[rule.key].otherwise}
      </span>
    </p>
    <a class="nowrap touch-target" href={hashOf("gallery", undefined, [rule.key])}>{text.back}</a>
  </aside>
{/if}

<style>
.n {
  margin-right: var(--s-8);
}
@media (max-width: 799.9px) {
  a {
    display: inline-flex;
    align-items: center;
  }
}
</style>
