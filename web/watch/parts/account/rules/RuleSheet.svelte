<script lang="ts">
// The rules behind an outcome, each with its source in the literature and the code that the members run.
import code from "virtual:rule-code";
import Dialog from "#web/kit/Dialog.svelte";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import { rulesEn } from "./en.ts";
import { type Rule, type RuleName, RULES } from "./rules.ts";
import { rulesZh } from "./zh.ts";

let { rules, title, onclose }: { rules: readonly RuleName[]; title: string; onclose: () => void } = $props();

const page = getPage();
const { plan, reported } = getSession().display.frame;
const text = $derived(page.language === "zh" ? rulesZh : rulesEn);
</script>

<Dialog {title} close={onclose} text={page.text.inspector} isWide>
  <div>
    {#if reported || plan.broken || plan.learner}<p class="sub">{text.otherCode}</p>{/if}
    {#each rules as name (name)}
      {const rule: Rule = $derived(RULES[name])}
      <div class="section mt-12 hstack wrap baseline gap-8">
        <h3 class="text-lg ink-text">{text.rules[name][0]}</h3>
        <span class="small-label">{rule.source ? text[rule.source[0]](rule.source[1]) : text.etcd}</span>
      </div>
      <p>{text.rules[name][1]}</p>
      {#each rule.code as place (place)}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
        <pre class="text-code scrolls-x mt-8" tabindex="0" translate="no"><span class="muted"
            >// core/member/{place.split(" ")[0]}</span
          >{"\n"}<code>{code[place]}</code></pre>
      {/each}
      {#if rule.without}<p class="mt-6">
          <a href={hashOf("gallery", undefined, [rule.without])}>{text.without}</a>
        </p>{/if}
    {/each}
  </div>
</Dialog>

<style>
pre {
  padding: var(--s-8) var(--s-12);
  border-radius: var(--r-md);
  background: var(--sunken);
}
code {
  padding: 0;
  font: inherit;
}
</style>
