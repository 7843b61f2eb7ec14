<script lang="ts">
// The column beside the stage: what happened and, as a second tab, the selected member.
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../state/session.ts";
import LogCard from "./LogCard.svelte";
import Lazy from "#web/kit/Lazy.svelte";
import Boundary from "#web/kit/Boundary.svelte";
import IconButton from "#web/kit/IconButton.svelte";
import Tabs from "#web/kit/Tabs.svelte";
import Inspector from "../parts/inspector/Inspector.svelte";
import { accountAt } from "../model/account_feed.ts";
import OtherRuns from "../parts/share/OtherRuns.svelte";
import OpenedRun from "../parts/share/OpenedRun.svelte";
import StoryStep from "../parts/story/StoryStep.svelte";
import EtcdLinks from "./EtcdLinks.svelte";
import type { Source } from "./source.ts";
import WhatHappened from "../parts/account/WhatHappened.svelte";

let { source }: { readonly source?: Source | undefined } = $props();

const page = getPage();
const { display, panels, player, recovery, selection, sharing, stageLock, stories } = getSession();
const hasMemberTab = $derived(!source && (panels.inspectorOpen || selection.name !== null));
const tabs = $derived.by(() => {
  const account = { name: "account", label: page.text.watch.account };
  const label = source ? page.text.watch.details : (selection.inspected?.name ?? "");
  return source || hasMemberTab ? [account, { name: "inspector", label }] : [account];
});
const currentTab = $derived(panels.inspectorOpen ? "inspector" : "account");
/** Until the visitor takes over. */
const isRecording = $derived(
  sharing.opened === player.lane &&
    accountAt(display.moment).sections.every(
      ({ isScripted, heading }) => isScripted || heading.kind === "start",
    ),
);
</script>

<div class="words flex-column scrolls">
  {#if stories.current}<div class="state no-shrink"><StoryStep story={stories.current} /></div>
  {:else if recovery.isOpen && !panels.inspectorOpen}<div class="state no-shrink">
      <Lazy load={() => import("../parts/intro/ReplayReport.svelte")}>
        {#snippet children(ReplayReport)}<ReplayReport />{/snippet}
      </Lazy>
    </div>{/if}
  {@render source?.notes()}
  <LogCard compact />
  <div class="inset hstack no-shrink size-md mt-4">
    <Tabs
      label={page.text.watch.column}
      {tabs}
      controls="column-panel"
      bind:current={
        () => currentTab, (name) => (name === "inspector" ? panels.showInspector() : panels.showAccount())
      } />
    {#if hasMemberTab}
      <IconButton
        icon="close"
        size={14}
        label={page.text.inspector.close}
        onclick={() => panels.closeInspector()} />
    {/if}
  </div>
  <div class="tab-body flex-column" role="tabpanel" id="column-panel" aria-labelledby="tab-{currentTab}">
    {#if panels.inspectorOpen}
      <div class="details region">
        <Boundary>
          {#if source}{@render source.panel()}{:else}<Inspector />{/if}
        </Boundary>
      </div>
    {:else}
      <h2 class="visually-hidden">{page.text.watch.account}</h2>
      <div class="inset vstack gap-4 mt-4 mb-4">
        {#if isRecording}<p class="small-label">{page.text.runs.inRecording}</p>{/if}
        <OpenedRun />
        <OtherRuns />
      </div>
      {#if !stageLock.overlay.hidesQuorum}<WhatHappened />{/if}
      {#if source}{@render source.footnote()}{:else if !page.settings.allControls && !stories.current}<EtcdLinks />{/if}
    {/if}
  </div>
</div>

<style>
.words {
  padding: 0 var(--s-8);
}
.inset {
  padding: 0 var(--s-6);
}
/* The list keeps its place while a story's text changes. */
.state {
  min-height: 136px;
  padding: var(--s-16) var(--s-6) var(--s-12);
  border-bottom: 1px solid var(--line);
}
.words > :global(.story.compact) {
  max-width: none;
  margin: var(--s-8) 0 0;
}
.tab-body,
.details,
.words :global(.account) {
  flex: 1 0 90px;
  min-height: 0;
}
.details {
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  margin: 0 calc(-1 * var(--s-8));
}
/* On a phone in landscape, the notes above it would leave the account a single line. */
@media (max-height: 419.9px) {
  .words :global(.account) {
    order: -1;
  }
}
</style>
