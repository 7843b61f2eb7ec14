<script lang="ts">
// The page from 800 px on: the top bar, a column of words beside the picture, the time bar and the drawers.
import type { Snippet } from "svelte";
import { MediaQuery } from "svelte/reactivity";
import { getPage } from "#web/app/page.svelte.ts";
import { isZoomedIn } from "#web/base/zoom.ts";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import Notice from "#web/shell/Notice.svelte";
import Boundary from "#web/kit/Boundary.svelte";
import Lazy from "#web/kit/Lazy.svelte";
import FirstRunFoot from "./FirstRunFoot.svelte";
import { getSession } from "../state/session.ts";
import { afterIntro } from "./after_intro.svelte.ts";
import Banners from "./Banners.svelte";
import ClusterBar from "./ClusterBar.svelte";
import type { Source } from "./source.ts";
import WatchCentre from "./WatchCentre.svelte";

/** An open lesson takes the upper part of the column. */
let { lesson, source }: { readonly lesson?: Snippet; readonly source?: Source } = $props();

const page = getPage();
const { display, firstRun, monitor, panels, player, stageLock, stories } = getSession();
const { Drawer, DrawerTabs, TimeBar, UnsavedRun, WatchColumn } = $derived(afterIntro.parts);
const isIntro = $derived(firstRun.active && lesson === undefined);
const hasDrawer = $derived(!isIntro && panels.drawers.length > 0);
/** Two runs side by side need the column's width. */
const isComparing = $derived(player.runs.beside !== null && !isIntro);
/** Too small for the column beside the stage and the log, as a laptop at 150%. A phone in landscape is lower still. */
const small = new MediaQuery("(max-width: 1099.9px) and (min-height: 420px) and (max-height: 619.9px)");
/** A laptop of this height keeps its column. But after a zoom, the cluster would be smaller than before. */
const low = new MediaQuery("(pointer: fine) and (min-height: 420px) and (max-height: 819.9px)");
const isCramped = $derived(small.current || (low.current && isZoomedIn()));
/** A lesson, a story and a live view need their words beside the stage and the log. */
const needsWords = $derived(Boolean(lesson ?? source ?? stories.current ?? stageLock.overlay.card));
const isFolded = $derived(isCramped && !isIntro && !isComparing && !needsWords);
const hasWatchColumn = $derived(!isIntro && !isFolded && (!isComparing || panels.inspectorOpen));
/** A lesson that leaves out a rule explains what breaks. */
const isFrozen = $derived(
  (monitor.invariants.broken ?? stageLock.overlay.outcome) != null && !(lesson && display.frame.plan.broken),
);
</script>

{#if source}<TopBarContent variant="playground">
    <span class="vr no-shrink"></span>{@render source.bar()}
  </TopBarContent>
{:else}<ClusterBar hasSwitch={lesson === undefined} />{/if}
<div class={["app columns", { drawer: hasDrawer, taught: lesson !== undefined }]}>
  <div class="under">
    <Boundary>
      <Banners />{#if isComparing}<UnsavedRun />{/if}
    </Boundary>
  </div>
  <main class="main relative on-panel">
    {#if lesson || hasWatchColumn}
      <div class="side flex-column no-shrink">
        <div class="texts region grow">
          {#if lesson}<div class="lesson-column region"><Boundary>{@render lesson()}</Boundary></div>{/if}
          {#if hasWatchColumn}<Boundary><WatchColumn {source} /></Boundary>{/if}
        </div>
        {#if !isComparing}<UnsavedRun /><Notice isDocked />{/if}
      </div>
    {/if}
    {#if isComparing}<Lazy load={() => import("./ComparedStages.svelte")}>
        {#snippet children(ComparedStages)}<ComparedStages />{/snippet}
      </Lazy>
    {:else}<WatchCentre {isIntro} {isFolded} {source} />{/if}
    {#if isFrozen}<Lazy load={() => import("../parts/playback/ViolationFreeze.svelte")}>
        {#snippet children(ViolationFreeze)}<ViolationFreeze />{/snippet}
      </Lazy>{/if}
  </main>
  {#if isIntro}<FirstRunFoot /><Notice isDocked />{:else}
    <Boundary><TimeBar /></Boundary>
    {#if hasDrawer}<Drawer />{/if}
    {#if hasDrawer || (page.settings.allControls && !source)}<Boundary><DrawerTabs /></Boundary>{/if}
  {/if}
</div>

<style>
/* Popovers may reach over the top bar, so the parent clips. */
:global(#app:has(> .app)) {
  overflow: hidden;
}
.app {
  grid-template: auto minmax(0, 1fr) auto auto auto / minmax(0, 1fr);
  height: calc(100dvh - var(--h-top));
}
.main {
  display: flex;
  min-height: 0;
}
.side {
  width: clamp(296px, 21vw, 400px);
  border-right: 1px solid var(--line);
  /* A notice moves its texts, which must not scroll a short window. */
  overflow-anchor: none;
}
.taught .side {
  width: clamp(320px, 30vw, 460px);
}
.texts {
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
}
.taught .texts {
  grid-auto-rows: 24%;
}
.taught .texts:has(:global(:is(.inspector, .story, [data-why]))) {
  grid-auto-rows: 50%;
}
/* Beside a drawer, the lesson needs the whole column. */
.taught.drawer .texts:not(:has(:global(:is(.inspector, .story)))) {
  grid-auto-rows: 0;
}
.lesson-column {
  border-bottom: 1px solid var(--line-strong);
}
/* On a phone in landscape, the stage and the buttons are side by side, and need most of the width. */
@media (max-height: 619.9px) and (max-width: 959.9px) {
  .app:not(.taught) .side:not(:has(:global(:is(.inspector, .story)))) {
    width: 236px;
  }
}
/* A drawer gives way to the headline, the smallest stage and its buttons. */
.app.drawer {
  --main-height-min: 264px;
  grid-template-rows: auto minmax(var(--main-height-min), 1fr) auto minmax(0, max-content) auto;
}
/* The buttons can take two rows. */
@media (max-width: 1099.9px) {
  .app.drawer {
    --main-height-min: 316px;
  }
}
/* In a short window, a drawer is below the rest. */
@media (max-height: 619.9px) {
  .app.drawer {
    grid-template-rows: auto minmax(316px, 1fr) repeat(3, max-content);
  }
  :global(#app:has(> .app.drawer)) {
    overflow-y: auto;
  }
}
</style>
