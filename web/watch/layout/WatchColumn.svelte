<script lang="ts">
// The column beside the stage: the state of the cluster, and what happened.
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";
import { getPanels } from "../panels.svelte.ts";
import LogCard from "../log/LogCard.svelte";
import Lazy from "#web/kit/Lazy.svelte";
import Headline from "../headline/Headline.svelte";
import StoryStep from "../story/StoryStep.svelte";
import WhatHappened from "../account/WhatHappened.svelte";

const page = getPage();
const session = getSession();
const panels = getPanels();
</script>

<div class="words flex-column no-shrink scrolls">
  <div class="state no-shrink">
    {#if session.story}<StoryStep story={session.story} />
    {:else if panels.reportOpen}
      <Lazy load={() => import("../intro/ReplayReport.svelte")}>
        {#snippet children(ReplayReport)}<ReplayReport />{/snippet}
      </Lazy>
    {:else}<Headline />{/if}
  </div>
  <LogCard compact />
  <h2 class="title ruled size-md muted mt-12 mb-4">{page.text.watch.account}</h2>
  <WhatHappened />
</div>

<style>
.words {
  width: clamp(290px, 31vw, 440px);
  padding: var(--s-20) var(--s-16) var(--s-4) var(--s-20);
  border-right: 1px solid var(--line);
}
.title {
  padding-top: var(--s-8);
}
.words > :global(.story.compact) {
  max-width: none;
  margin-inline: 0;
}
.words :global(.account) {
  flex: 1 0 140px;
}
@media (min-width: 1200px) {
  .words {
    --headline-size: var(--t-head);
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
