<script lang="ts">
// The HTML snippets that embed the current moment in another page.
import { shareEn } from "../en.ts";
import { shareZh } from "../zh.ts";
import { untrack } from "svelte";
import { getSession } from "#web/watch/state/session.ts";
import { embedLinesEn } from "./en.ts";
import { embedLinesZh } from "./zh.ts";
import { panelStrings } from "#web/text/panels.ts";
import CopyBlock from "#web/kit/CopyBlock.svelte";
import { stillOfFrame } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import SharedContent from "../SharedContent.svelte";
import { embedLines } from "./embed_lines.ts";
import { stillSvg } from "./still_svg.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { display, sharing } = getSession();
const words = $derived(page.language === "zh" ? shareZh : shareEn);
const text = $derived(page.language === "zh" ? embedLinesZh : embedLinesEn);
const copy = $derived(panelStrings(page.language).copy);
/** Captured when they are first shown, and at each choice. */
let choices = $state.raw(untrack(() => sharing.defaults));
const link = $derived.by(() => {
  const chosen = choices;
  return untrack(() => sharing.offer(chosen));
});
const hasLater = untrack(() => sharing.hasLater);
const picture = untrack(() => stillSvg(stillOfFrame(display.frame)));
</script>

<div class="lines overflows">
  <p class="mb-4"><b>{text.lede}</b></p>
  {#await link then offer}
    {const { link: found, limit } = $derived(offer)}
    <SharedContent
      {offer}
      {choices}
      later={!hasLater ? null : choices.endsAtPlayhead ? "leftOut" : "included"}
      way="embed"
      onchoose={(chosen) => (choices = chosen)} />
    {#if found === null}{#if offer.typed?.verdict !== "ask"}<p>{text.tooLong}</p>{/if}{:else}
      {const lines = $derived(embedLines(found.url, picture, text))}
      <p class={limit ? "warn" : "sub"}>
        {limit && words.limits[limit]}
        {words.linkHolds[found.holds]}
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
.lines {
  max-height: min(520px, 60dvh);
}
h3 {
  margin: var(--s-8) 0 var(--s-6);
}
/* A long run has a long address: its beginning tells which lines these are. */
.lines :global(pre) {
  max-height: 112px;
  overflow: auto;
}
</style>
