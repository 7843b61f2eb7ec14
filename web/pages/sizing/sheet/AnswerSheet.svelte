<script lang="ts">
// Sizing's answer. It prints on one page.
import type { Section } from "#core/teaching/sizing/answers/answer.ts";
import type { Sheet } from "#core/teaching/sizing/answers/sheet.ts";
import type { Recommendation } from "#core/teaching/sizing/model/result.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { hashOf } from "#web/addresses/place.ts";
import { IS_INSTALLED } from "#web/app/program.ts";
import CodeText from "#web/kit/CodeText.svelte";
import CommandText from "#web/kit/CommandText.svelte";
import type { SizingStrings } from "../en.ts";
import OtherSheetLink from "./OtherSheetLink.svelte";
import SheetLosses from "./SheetLosses.svelte";
import SitesPicture from "./SitesPicture.svelte";

let { result, sheet, text }: { result: Recommendation; sheet: Sheet; text: SizingStrings } = $props();
const { whyNot } = $derived(sheet);
const longestBar = $derived(Math.max(...(whyNot?.figure.bars ?? []).map(({ value }) => value)) || 1);
/** Many sites, long names and notices make a longer sheet, which is printed smaller. */
const printScale = $derived.by(() => {
  const words = [
    sheet.headline,
    sheet.missed,
    ...sheet.notices,
    sheet.endpoints.text,
    sheet.endpoints.code,
    sheet.risk.text,
    sheet.risk.code,
    sheet.proof.code,
    sheet.assumptions,
  ];
  const lineCount =
    sheet.rows.length +
    sheet.siteCount +
    (sheet.application ? 6 : 0) +
    printPlacement(result.description.placement).length / 15 +
    words.join().length / 70;
  return Math.min(1, Math.sqrt(26 / lineCount));
});
</script>

{#snippet section({ title, text: words, code }: Section)}
  <h3 class="size-lg">{title}</h3>
  {#if words}<p class="sub"><CodeText text={words} /></p>{/if}
  <pre class="well text-code mt-6"><CommandText text={code} /></pre>
{/snippet}

{#snippet flags()}
  <section data-flags>
    <h3 class="size-lg">{sheet.flags.title}</h3>
    <pre class="well text-code mt-6">{sheet.flags.code}</pre>
    <p class="sub mt-6">{sheet.flags.text}</p>
    {#if sheet.machines}<p class="mt-6">{sheet.machines}</p>{/if}
  </section>
{/snippet}

{#snippet endpoints()}
  <section data-endpoints>{@render section(sheet.endpoints)}</section>
{/snippet}

{#snippet risk()}
  <section class="risk" data-risk>
    {@render section(sheet.risk)}
    {#if result.missed}<OtherSheetLink description={result.missed.instead.description} {text} />{/if}
  </section>
{/snippet}

<article class="vstack break-anywhere" data-sheet style:--print-scale={printScale}>
  <header>
    <p class="text-sm muted">{sheet.load}</p>
    <h2 tabindex="-1">{sheet.headline}</h2>
    <p class="text-lg sub">{sheet.lead}</p>
    {#if sheet.missed}<p class="warn bold mt-8">{sheet.missed}</p>{/if}
    {#each sheet.notices as notice (notice)}<p class="warn mt-8"><CodeText text={notice} /></p>{/each}
  </header>
  <div class="pair">
    <SitesPicture description={result.description} />
    {#if whyNot && result.smaller}
      <section>
        <h3 class="size-lg">{whyNot.title}</h3>
        <p class="sub">{whyNot.text}</p>
        <p class="small-label mt-6">{whyNot.figure.name}</p>
        {#each whyNot.figure.bars as { label, value, text: figure }, at (at)}
          <p class="hstack gap-6 nowrap text-sm">
            <span class="size">{label}</span>
            <i class={{ isOwn: at > 0 }} style:width="{(50 * value) / longestBar}%"></i>
            <b>{figure}</b>
          </p>
        {/each}
        <OtherSheetLink description={result.smaller.description} {text} />
      </section>
    {/if}
  </div>
  {#if sheet.application}
    <SheetLosses {sheet} {text} />
    <div class="pair">
      <div class="stack vstack">{@render risk()}{@render endpoints()}</div>
      {@render flags()}
    </div>
  {:else}
    <div class="pair"><SheetLosses {sheet} {text} />{@render flags()}</div>
    {@render endpoints()}
    {@render risk()}
  {/if}
  <section data-proof>
    {@render section(sheet.proof)}
    {#if !IS_INSTALLED}<p class="text-sm mt-4 not-printed">
        <a href={hashOf("setup")}>{text.verify.install}</a>
      </p>{/if}
  </section>
  <footer class="ruled-row small-label">{sheet.assumptions}</footer>
</article>

<style>
article {
  --cell-space: 5px;
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-24);
  padding: var(--s-32) var(--sheet-side) var(--s-16);
  border: 1px solid var(--line-strong);
  background: var(--panel);
}
h2 {
  font-size: var(--t-3xl);
  line-height: 1.27;
  letter-spacing: -0.02em;
  scroll-margin-top: 120px;
}
h2:lang(zh) {
  letter-spacing: 0;
}
.pair {
  display: grid;
  grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  align-items: start;
  gap: var(--s-20) var(--s-24);
}
.stack {
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-16);
}
.size {
  width: 3em;
}
i {
  height: 14px;
  border-radius: 3px;
  background: var(--ink-4);
}
.isOwn {
  background: var(--ink);
}
.risk {
  padding-left: var(--s-12);
  border-left: 3px solid var(--ink);
}
@media screen {
  @container answers (max-width: 679.9px) {
    article {
      padding-top: var(--s-16);
    }
    h2 {
      font-size: var(--t-head);
    }
    .pair {
      grid-template-columns: minmax(0, 1fr);
    }
  }
}
@media print {
  article {
    --cell-space: 2px;
    --lh-md: 19px;
    --lh-lg: 22px;
    gap: var(--s-12);
    padding: 0;
    border: 0;
    line-height: var(--lh-md);
    zoom: var(--print-scale);
    print-color-adjust: exact;
    -webkit-print-color-adjust: exact;
  }
  h2 {
    font-size: var(--t-head);
  }
}
</style>
