<script lang="ts">
// The page from 800 px on: top bar, the account beside the stage and the logs, inspector, time bar. A first
// visit shows the stage alone.
import type { Snippet } from "svelte";
import { innerWidth } from "svelte/reactivity/window";
import { areasOf, roomAtLeft, wordsWidth } from "#web/kit/geometry/ring_layout.ts";
import { getSession } from "../session.svelte.ts";
import { getPanels } from "../panels.svelte.ts";
import Boundary from "#web/kit/Boundary.svelte";
import FirstRun from "../intro/FirstRun.svelte";
import FirstRunFoot from "../intro/FirstRunFoot.svelte";
import Notice from "#web/app/shell/Notice.svelte";
import TopBarContent from "#web/app/shell/TopBarContent.svelte";
import Stage from "../stage/Stage.svelte";
import StageKey, { KEY_HEIGHT } from "../stage/StageKey.svelte";
import { siteViewFor } from "../sites/site_view.svelte.ts";
import WhatHappened from "../account/WhatHappened.svelte";
import ClusterBar from "./ClusterBar.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import Banners from "./Banners.svelte";
import Lazy from "#web/kit/Lazy.svelte";
import type { Source } from "./source.ts";
import { afterIntro } from "./after_intro.svelte.ts";

/** The column beside the stage, where a lesson is open. */
let { lesson, source }: { readonly lesson?: Snippet; readonly source?: Source } = $props();

/** In CSS pixels: what the column, the stage and the log need side by side, and what a side panel takes. */
const WIDE_WIDTH_MIN = 1200;
const PANEL_WIDTH = 320;

const page = getPage();
const session = getSession();
const { ActionBar, Drawer, DrawerTabs, Headline, Inspector, LogMatrix, TimeBar, WatchColumn } = $derived(
  afterIntro.parts,
);
const panels = getPanels();
const first = $derived(session.firstRun.active && lesson === undefined);
const drawer = $derived(!first && session.drawers.open.length > 0);
const allControls = $derived(page.settings.allControls && !source);
/** A lesson takes the column, so the headline and the account move onto the stage. A drawer leaves no room for them. */
const hasColumn = $derived(!first && !drawer && lesson === undefined);
/** A lesson that leaves out a rule explains what breaks. */
const isFrozen = $derived(
  (session.monitor.invariants.broken ?? session.stage.overlay.outcome) != null &&
    !(lesson && session.frame.plan.broken),
);
/** The headline stands above the stage, and the log beside it. */
const isWide = $derived(
  hasColumn &&
    innerWidth.current! - (Number(panels.inspectorOpen) + Number(isFrozen)) * PANEL_WIDTH >= WIDE_WIDTH_MIN,
);
const form = $derived(
  first ? "hero" : drawer ? "strip" : isWide ? "large" : hasColumn || page.narrow ? "tablet" : "desktop",
);
</script>

{#if source}<TopBarContent variant="playground">
    <span class="vr no-shrink"></span>{@render source.bar()}
  </TopBarContent>
{:else}<ClusterBar hasSwitch={lesson === undefined} />{/if}
<!-- Nine rows need more room than three. -->
<div
  class="app columns"
  class:drawer
  class:taught={lesson !== undefined}
  style:--matrix-rows="{70 + session.members.length * 24}px">
  <div class="under">
    <Boundary><Banners /></Boundary>
  </div>
  {#if lesson}<div class="lesson-column region"><Boundary>{@render lesson()}</Boundary></div>{/if}
  <main class="main relative on-panel" class:first class:inspected={!first && panels.inspectorOpen}>
    {#if session.player.runs.beside && !first}<Lazy load={() => import("../stage/ComparedStages.svelte")}>
        {#snippet children(ComparedStages)}<ComparedStages />{/snippet}
      </Lazy>{:else}
      {#if hasColumn}<Boundary><WatchColumn hasHeadline={!isWide} {source} /></Boundary>{/if}
      <div class="centre region" class:first class:wide={isWide}>
        {#if isWide && !session.story}<div class="state" class:sited={siteViewFor(session.topology) !== null}>
            <Boundary><Headline isWide /></Boundary>
          </div>{/if}
        <Boundary>
          <Stage {form} reserve={form === "tablet" && !hasColumn ? 104 : 0}>
            {#snippet children(layout, box)}
              {#if first}
                <FirstRun {layout} width={box.width} height={box.height} />
              {:else if !drawer}
                {#if !hasColumn}
                  <div class="words flex-column gap-8" style:--words-width="{wordsWidth(box.width)}px">
                    <Headline />
                    {#if !session.stage.overlay.hidesQuorum}<WhatHappened isBrief={page.narrow} />{/if}
                  </div>
                {/if}
                {#if allControls}<div class="key">
                    <StageKey
                      room={hasColumn ? roomAtLeft(areasOf(layout, form), box.height - KEY_HEIGHT) : 0} />
                  </div>{/if}
              {/if}
              {#if source}{@render source.overStage(layout)}{:else}<Notice />{/if}
            {/snippet}
          </Stage>
        </Boundary>
        {#if !first && !drawer && !session.story && !session.isOnlyWatched}<Boundary>
            <ActionBar />
          </Boundary>{/if}
        {#if !first}<Boundary>
            <LogMatrix
              isExplained={hasColumn && !source}
              hasCard={!hasColumn}
              form={isWide ? "beside" : undefined}
              showsCounts={allControls} />
          </Boundary>{/if}
      </div>
    {/if}
    {#if !first && panels.inspectorOpen}<div class="dock region no-shrink">
        <Boundary>
          {#if source}{@render source.panel()}{:else}<Inspector />{/if}
        </Boundary>
      </div>{/if}
    {#if isFrozen}<Lazy load={() => import("../player/ViolationFreeze.svelte")}>
        {#snippet children(ViolationFreeze)}<ViolationFreeze />{/snippet}
      </Lazy>{/if}
  </main>
  {#if first}<FirstRunFoot />{:else}
    <Boundary><TimeBar /></Boundary>
    {#if drawer}<Drawer />{/if}
    {#if allControls || drawer}<Boundary><DrawerTabs /></Boundary>{/if}
  {/if}
</div>

<style>
/* Popovers may reach over the top bar, so the parent clips. */
:global(#app:has(> .app)) {
  overflow: hidden;
}
.app {
  --log-height: max(clamp(150px, 24.2dvh, 260px), min(var(--matrix-rows), 37dvh));
  grid-template: auto minmax(0, 1fr) auto auto auto / minmax(0, 1fr);
  height: calc(100dvh - var(--h-top));
}
.app > :global(*) {
  grid-column: 1 / -1;
}
.under {
  grid-row: 1;
}
.main {
  grid-row: 2;
  display: flex;
  min-height: 0;
}
.app > :global(footer) {
  grid-row: 3;
}
.app > :global(.drawer) {
  grid-row: 4;
}
.app > :global(.drawer-tabs) {
  grid-row: 5;
}
.centre {
  flex: 1;
  grid-template: minmax(0, 1fr) auto var(--log-height) / minmax(0, 1fr);
}
.app:not(.drawer) .centre:not(.wide) > :global(.matrix) {
  grid-row: -2;
}
.centre.wide {
  grid-template:
    "state state" auto "stage log" minmax(0, 1fr) "actions actions" auto /
    minmax(0, 1fr) clamp(340px, 38.5%, 720px);
}
/* It has room for two lines. What is longer reaches over the stage, which therefore never moves. */
.state {
  --headline-size: var(--t-2xl);
  position: relative;
  z-index: 1;
  grid-area: state;
  height: 92px;
  padding: var(--s-12) var(--s-24) 0;
  pointer-events: none;
}
.state.sited {
  height: 136px;
}
.state :global(:is(h2, p)) {
  width: fit-content;
  pointer-events: auto;
}
.state :global(h2[data-step]) {
  font-size: var(--t-3xl);
}
.wide > :global(.stage) {
  grid-area: stage;
}
.wide > :global(.matrix) {
  grid-area: log;
}
.wide > :global(.actions) {
  grid-area: actions;
}
.centre.first {
  grid-template-rows: minmax(0, 1fr);
}
/* An open drawer leaves little height: stage and matrix are side by side in it. */
.drawer .centre {
  grid-template: minmax(0, 1fr) / minmax(220px, 2fr) minmax(0, 3fr);
}
.drawer .centre :global(.matrix) {
  border-top: 0;
  border-left: 1px solid var(--line);
}
.dock {
  container: dock / inline-size;
  width: var(--w-inspector);
}
.taught {
  grid-template-columns: clamp(320px, 32vw, 460px) minmax(0, 1fr);
}
.app > .lesson-column {
  grid-area: 2 / 1;
  border-right: 1px solid var(--line-strong);
}
.taught > .main {
  grid-column: 2;
}
/* The lesson is read while a drawer is open: it keeps its height, and the drawer opens beside it. */
.taught.drawer > .lesson-column {
  grid-row: 2 / 5;
}
.taught.drawer > :global(footer),
.taught.drawer > :global(.drawer) {
  grid-column: 2;
}
.taught > :global(.drawer) {
  height: clamp(200px, 40dvh, 400px);
}
.words {
  position: absolute;
  left: 28px;
  top: 16px;
  --headline-size: var(--t-lg);
  bottom: 48px;
  width: var(--words-width);
}
.centre:has(:global(.story)) :is(.words, .key) {
  display: none;
}
/* Beside a lesson a selected member takes the log's place: the stage stays as it is. */
@media (min-width: 800px) and (max-width: 1699.9px) {
  .taught .dock {
    position: absolute;
    inset: auto 0 0;
    width: auto;
    height: var(--log-height);
    border-top: 1px solid var(--line);
  }
  .taught.drawer .dock {
    inset: 0 0 0 max(220px, 40%);
    height: auto;
    border-top: 0;
  }
  .taught .inspected :global(.matrix) {
    visibility: hidden;
  }
  .taught .inspected :global(.story) {
    visibility: visible;
  }
}
@media (max-width: 1199.9px) {
  .app:not(.taught) .dock {
    position: absolute;
    z-index: 2;
    right: 0;
    top: 0;
    bottom: 0;
    box-shadow: var(--shadow-2);
  }
}
@media (max-width: 959.9px) {
  .words {
    top: auto;
    bottom: 12px;
    left: 16px;
    right: 16px;
    width: auto;
  }
  .key {
    display: none;
  }
}
/* In a short window, the stage and its buttons get the whole height. The logs and a drawer are below them. */
@media (max-height: 619.9px) {
  .app:not(.drawer) .centre:not(.first, .wide) {
    grid-template-rows: calc(100% - 50px) auto max(180px, var(--matrix-rows));
    overflow-y: auto;
  }
  .state {
    height: 60px;
    padding-top: var(--s-6);
  }
  .state :global(h2.caption) {
    font-size: var(--t-xl);
  }
  .app.drawer {
    grid-template-rows: auto minmax(170px, 1fr) repeat(3, max-content);
  }
  :global(#app:has(> .app.drawer)) {
    overflow-y: auto;
  }
}
</style>
