<script lang="ts">
// The column beside the stage: what happened, under the headline if the stage has no room for that.
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";
import { getPanels } from "../panels.svelte.ts";
import LogCard from "../log/LogCard.svelte";
import Lazy from "#web/kit/Lazy.svelte";
import Headline from "../headline/Headline.svelte";
import { accountOf } from "../account/feed.ts";
import LastRunOffer from "../share/LastRunOffer.svelte";
import OpenedRun from "../share/OpenedRun.svelte";
import StoryStep from "../story/StoryStep.svelte";
import EtcdLinks from "./EtcdLinks.svelte";
import type { Source } from "./source.ts";
import WhatHappened from "../account/WhatHappened.svelte";

let { hasHeadline, source }: { readonly hasHeadline: boolean; readonly source?: Source | undefined } =
  $props();

const page = getPage();
const session = getSession();
const panels = getPanels();
const hasState = $derived(hasHeadline || session.story !== null || panels.reportOpen);
/** Until the visitor takes over. */
const isRecording = $derived(
  session.sharing.opened === session.player.lane &&
    accountOf((void session.logFrame, session.player.lane)).sections.every(
      ({ isScripted, heading }) => isScripted || heading.kind === "start",
    ),
);
</script>

<div class="words flex-column no-shrink scrolls">
  {#if hasState}<div class="state no-shrink mb-12">
      {#if session.story}<StoryStep story={session.story} />
      {:else if panels.reportOpen}
        <Lazy load={() => import("../intro/ReplayReport.svelte")}>
          {#snippet children(ReplayReport)}<ReplayReport />{/snippet}
        </Lazy>
      {:else}<Headline />{/if}
    </div>{/if}
  {@render source?.notes()}
  <LogCard compact />
  <div class="title vstack gap-4 mb-6" class:ruled={hasState}>
    <h2 class="size-md muted">
      {page.text.watch.account}
      {#if isRecording}<span>{page.text.runs.inRecording}</span>{/if}
    </h2>
    <OpenedRun />
    <LastRunOffer />
  </div>
  <WhatHappened />
  {#if source}{@render source.footnote()}{:else if !page.settings.allControls && !session.story}<EtcdLinks />{/if}
</div>

<style>
.words {
  width: clamp(290px, 31vw, 440px);
  padding: var(--s-12) var(--s-8) var(--s-4);
  border-right: 1px solid var(--line);
}
.title {
  padding: var(--s-8) var(--s-6) 0;
}
.title span {
  font-weight: var(--w-regular);
}
.state {
  padding: var(--s-4) var(--s-6) 0;
}
.words > :global(.story.compact) {
  max-width: none;
  margin: 0 0 var(--s-8);
}
.words :global(.account) {
  flex: 1 0 140px;
}
@media (min-width: 1200px) {
  .words {
    width: clamp(272px, 21vw, 400px);
  }
}
@media (max-height: 619.9px) {
  .words {
    --headline-size: var(--t-lg);
    padding-top: var(--s-8);
  }
}
/* The list keeps its place while the headline changes. */
@media (min-height: 620px) {
  .state {
    min-height: 112px;
  }
}
</style>
