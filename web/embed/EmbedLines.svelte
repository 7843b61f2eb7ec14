<script lang="ts">
// A popover with the HTML snippets that embed the current moment in another page.
import { untrack } from "svelte";
import { getSession } from "../watch/session.svelte.ts";
import { embedEn } from "./en.ts";
import { embedZh } from "./zh.ts";
import { panelStrings } from "../text/panels.ts";
import CopyBlock from "../kit/CopyBlock.svelte";
import { closedByEscape } from "../kit/escape.ts";
import IconButton from "../kit/IconButton.svelte";
import { stillOfFrame } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import { embedLines } from "./addresses.ts";
import { stillSvg } from "./still_svg.ts";
import { getPage } from "../app/page.svelte.ts";

let { onclose }: { readonly onclose: () => void } = $props();
const page = getPage();
const session = getSession();
const text = $derived(page.language === "zh" ? embedZh : embedEn);
const copy = $derived(panelStrings(page.language).copy);
/** Captured once, when the popover opens. */
const link = untrack(() => session.sharing.offer());
const hasLater = untrack(() => session.sharing.hasLater);
const picture = untrack(() => stillSvg(stillOfFrame(session.frame)));
</script>

<div
  class="float box popover overflows"
  role="dialog"
  aria-label={text.lede}
  {@attach closedByEscape(onclose)}>
  <p class="head hstack spread gap-8">
    <b>{text.lede}</b><IconButton icon="close" label={text.close} size={14} onclick={onclose} />
  </p>
  {#await link then { link: found, limit }}
    {#if found === null}<p>{text.tooLong}</p>{:else}
      {@const lines = embedLines(found.url, picture, text)}
      <p class={limit ? "warn" : "sub"}>
        {limit && page.text.runs.limits[limit]}
        {page.text.runs.linkHolds[found.holds]}
        {hasLater && found.holds === "run" ? page.text.runs.later.included : ""}
      </p>
      <h3 class="text-sm sub">{text.element}</h3>
      <div data-embed-lines="element"><CopyBlock command={lines.element} text={copy} /></div>
      <h3 class="text-sm sub">{text.frame}</h3>
      <div data-embed-lines="frame"><CopyBlock command={lines.frame} text={copy} /></div>
      <p class="sub mt-8">{text.more}</p>
    {/if}
  {:catch error}<p class="warn">{error instanceof Error ? error.message : String(error)}</p>{/await}
</div>

<style>
.box {
  width: 460px;
  max-height: min(520px, 70dvh);
}
h3 {
  margin: var(--s-8) 0 var(--s-6);
}
/* A long run has a long address: its beginning tells which lines these are. */
.box :global(pre) {
  max-height: 112px;
  overflow: auto;
}
/* A phone's panel would cut off what opens above it. */
@media (max-width: 799.9px) {
  .box {
    position: fixed;
    z-index: 6;
    inset: auto 0 0;
    width: auto;
    max-width: none;
    max-height: 80dvh;
  }
}
</style>
