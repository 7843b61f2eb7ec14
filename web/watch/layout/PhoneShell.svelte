<script lang="ts">
// Below 800 px: the chapter, the headline, the stage, its buttons and the log. A bar of tabs swaps the lower half.
import { workingLeader } from "#core/cluster/frame/reading.ts";
import { getSession } from "../state/session.ts";
import { siteViewFor } from "../drawings/sites/site_view.svelte.ts";
import { type Snippet, untrack } from "svelte";
import Boundary from "#web/kit/Boundary.svelte";
import BottomSheet from "#web/kit/BottomSheet.svelte";
import BrandMark from "#web/kit/BrandMark.svelte";
import FindButton from "#web/shell/FindButton.svelte";
import FirstRunWords from "../parts/intro/FirstRunWords.svelte";
import Icon from "#web/kit/Icon.svelte";
import IconButton from "#web/kit/IconButton.svelte";
import Later from "#web/kit/Later.svelte";
import LanguageSwitch from "#web/shell/LanguageSwitch.svelte";
import Notice from "#web/shell/Notice.svelte";
import QuorumMeter from "../parts/headline/QuorumMeter.svelte";
import PageNav from "#web/shell/PageNav.svelte";
import SameCore from "../parts/intro/SameCore.svelte";
import Stage from "../parts/stage/Stage.svelte";
import WhatHappened from "../parts/account/WhatHappened.svelte";
import ThemeSwitch from "#web/shell/ThemeSwitch.svelte";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import Transport from "../parts/playback/Transport.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import Banners from "./Banners.svelte";
import Lazy from "#web/kit/Lazy.svelte";
import type { Source } from "./source.ts";
import { afterIntro } from "./after_intro.svelte.ts";
import { MediaQuery } from "svelte/reactivity";

let { lesson, source }: { readonly lesson?: Snippet; readonly source?: Source } = $props();
const page = getPage();
const { display, firstRun, monitor, operator, panels, player, recovery, selection, stageLock, stories } =
  getSession();
const {
  ActionBar,
  ActionGrid,
  AllControls,
  BottomTabs,
  ChapterBar,
  EventTrack,
  Headline,
  OtherRuns,
  LazyPanel,
  LazyTiming,
  LegendButton,
  LogCard,
  LogMatrix,
  MemberStepper,
  OpenedRun,
  PhoneTime,
  RulesPicker,
  ShareBox,
  StoryStep,
  UnsavedRun,
} = $derived(afterIntro.parts);
const { router } = page;
const text = $derived(page.text.phone);
/** The lesson's tab is there only with a lesson. */
const tab = $derived(panels.phoneTab === "lesson" && lesson === undefined ? "stage" : panels.phoneTab);
const first = $derived(firstRun.active && lesson === undefined);
const leader = $derived(workingLeader(display.frame));
const stopped = $derived(display.members.find((member) => member.state === "stopped") ?? null);
const member = $derived(selection.inspected);
const { card } = $derived(stageLock.overlay);
let menuOpen = $state(false);
$effect(() => {
  void [router.place, panels.menu];
  // "More" may have been opened while the cluster was starting. Here it is part of this menu.
  menuOpen = untrack(() => page.moreOpen);
});
let memberPanel: "raft" | "disk" | "flags" = $state("raft");

const isWatching = $derived(tab === "stage" && !first);
const hasTiming = $derived(isWatching && panels.timingOpen && display.canSetTiming && !stories.current);
const hasSites = $derived(siteViewFor(display.topology) !== null);
const isCrowded = $derived(display.members.length > 3 || hasSites);
const betweenBrowserBars = new MediaQuery("(min-height: 620px) and (max-height: 819.9px)");
/** The stage and the time bar give way, so that three members' logs fit under the buttons, even in a partition. */
const isShort = $derived(isWatching && !isCrowded && betweenBrowserBars.current);
const hasChapters = $derived(isWatching && !stories.current && !stageLock.overlay.hidesQuorum);
const hasHeadline = $derived(
  (isWatching && !stories.current && !recovery.isOpen) || (tab === "log" && display.step !== null),
);
const hasTabs = $derived(source !== undefined || tab !== "stage" || (page.settings.allControls && !first));

/** The button of the intro. */
const primary = $derived.by(() => {
  if (stopped !== null && firstRun.phase !== "gone") {
    return {
      label: text.bringBack(stopped.name),
      run: () => operator.actOn("restart", stopped.name),
    };
  }
  if (leader !== null) {
    return { label: page.text.firstRun.crash, run: () => operator.actOnLeader("crash") };
  }
  return null;
});
</script>

<TopBarContent variant="none" />
<div
  class={[
    "phone columns clips on-panel",
    {
      strip: tab !== "stage",
      lesson: tab === "lesson",
      first,
      watching: isWatching,
      timed: hasTiming,
      crowded: isCrowded,
      short: isShort,
    },
  ]}>
  <header class="top-bar hstack gap-8">
    <h1 class="brand"><BrandMark />Flotilla</h1>
    <span class="grow"></span>
    {#if source}{@render source.bar()}{:else}<QuorumMeter short />{/if}
    <IconButton
      icon="menu"
      label={page.text.top.menu}
      size={18}
      aria-expanded={menuOpen}
      onclick={() => (menuOpen = true)} />
  </header>
  <div class="under">
    <Boundary><Banners /></Boundary>
  </div>
  {#if hasChapters}<div class="chapter"><Boundary><ChapterBar /></Boundary></div>{/if}
  {#if hasHeadline}<div class={["state", { sited: hasSites }]}>
      <Boundary><Headline /></Boundary>
    </div>{/if}
  <Later>
    <Boundary>
      <Stage
        form={tab === "stage" ? "phone" : "strip"}
        hasLog={tab === "log" || (isWatching && !stories.current)}>
        {#snippet children(layout, { words })}
          {#if source && tab === "stage"}{@render source.overStage(
              layout,
              words.map(({ box }) => box),
            )}{/if}
        {/snippet}
      </Stage>
    </Boundary>
  </Later>
  {#if (monitor.invariants.broken || stageLock.overlay.outcome) && !(lesson && display.frame.plan.broken)}<Lazy
      load={() => import("../parts/playback/ViolationFreeze.svelte")}>
      {#snippet children(ViolationFreeze)}<ViolationFreeze />{/snippet}
    </Lazy>{/if}
  {#if isShort}<div class="corner"><OpenedRun isBrief /></div>{/if}
  <main class={["half scrolls ruled", { say: tab === "stage" }]}>
    {#if tab === "lesson"}
      <Boundary>{@render lesson?.()}</Boundary>
    {:else if isWatching}
      <OtherRuns />
      {#if stories.current}<StoryStep story={stories.current} />
      {:else if recovery.isOpen}<Lazy load={() => import("../parts/intro/ReplayReport.svelte")}>
          {#snippet children(ReplayReport)}<ReplayReport />{/snippet}
        </Lazy>
      {:else if !display.isOnlyWatched}<Boundary><ActionBar /></Boundary>{/if}
      {@render source?.notes()}
      {#if card}<div class="no-shrink mb-8"><card.component {...card.props} /></div>{/if}
      {#if stories.current}<WhatHappened />
      {:else}<div class="log no-shrink">
          <Boundary>
            <LogMatrix compact showsCounts={page.settings.allControls}>
              {#if !card}<LogCard compact />{/if}
            </LogMatrix>
          </Boundary>
        </div>{/if}
      {#if hasChapters}<div class="no-shrink"><WhatHappened isBrief /></div>{/if}
      <div class="views hstack gap-16 no-shrink">
        {#if !hasTabs}<button
            type="button"
            class="accent-text bold size-md"
            onclick={() => panels.showPhoneTab("log")}>
            {page.text.watch.logs}
          </button>
          <button
            type="button"
            class="accent-text bold size-md"
            onclick={() => panels.showDrawer("terminal")}>
            {page.text.drawers.tabs.terminal}
          </button>{/if}
        <LegendButton />
        {#if source}{@render source.footnote()}{:else}<AllControls />{/if}
      </div>
    {:else if tab === "stage"}
      <div class="words"><FirstRunWords /><SameCore /></div>
      {#if firstRun.phase !== "after"}
        <div class="acts columns gap-8">
          <button
            type="button"
            class="btn primary"
            disabled={primary === null}
            onclick={() => primary && page.act(primary.run())}>
            {primary?.label ?? text.waiting}
          </button>
          <button
            type="button"
            class="btn"
            aria-label={page.text.time.step}
            onclick={() => page.act(player.step(1))}>
            <Icon name="step" size={20} />
          </button>
        </div>
      {/if}
    {:else if tab === "log"}
      <Boundary>
        <LogMatrix compact showsCounts><LogCard compact /></LogMatrix>
      </Boundary>
    {:else if source}
      <Boundary>
        {#if tab === "keys"}{@render source.keys()}{:else}{@render source.panel()}{/if}
      </Boundary>
    {:else if tab === "member" && member}
      <h2 class="title">{member.name}</h2>
      <div class="verbs">
        <ActionGrid {member} />
        <button
          type="button"
          class="btn full-width mt-8"
          data-tool="cluster"
          aria-haspopup="menu"
          onclick={() => panels.openMenu({ kind: "cluster", x: 0, y: 0 })}>
          <Icon name="wall" />{page.text.verbs.cluster}
        </button>
      </div>
      <div class="seg panels" role="group" aria-label={page.text.inspector.label}>
        {#each ["raft", "disk", "flags"] as const as name (name)}<button
            type="button"
            aria-pressed={memberPanel === name}
            onclick={() => (memberPanel = name)}>
            {page.text.inspector.tabs[name]}
          </button>{/each}
      </div>
      <LazyPanel name={memberPanel} {member} />
    {:else if tab === "time"}
      <Boundary><PhoneTime /></Boundary>
    {:else}
      <LazyPanel name="keys" {member} />
    {/if}
  </main>
  {#if hasTiming}<LazyTiming />{/if}
  <div class="foot"><UnsavedRun keepsRoom={hasTiming} /><Notice isDocked /></div>
  <footer
    class={["columns middle bottom-bar", { "two-rows": isWatching && !isShort }]}
    aria-label={page.text.time.label}>
    <Transport large hasSteps={(isWatching || tab === "log") && !stories.current} />
    <Later>
      <Boundary><EventTrack /></Boundary>
    </Later>
    {#if isWatching && !source}<div class="ways hstack gap-6">
        {#if !isShort}<OpenedRun isBrief />{/if}<ShareBox isBrief />
      </div>{/if}
  </footer>
  <Later>
    {#if hasTabs}<BottomTabs lesson={lesson !== undefined} />{/if}
  </Later>
</div>

{#if menuOpen}
  <BottomSheet title={page.text.top.menu} onclose={() => (menuOpen = false)}>
    <div class="menu hstack wrap">
      <PageNav />
      {#if !source}<MemberStepper /><RulesPicker />{/if}
      <LanguageSwitch />
      <ThemeSwitch />
      <FindButton />
    </div>
    {#if !source}<p class="sub touch">{text.touch}</p>{/if}
  </BottomSheet>
{/if}

<style>
.phone {
  --stage-height: min(250px, 32dvh);
  grid-template:
    "bar" 52px "under" auto "chapter" auto "state" auto "stage" var(--stage-height) "half" minmax(0, 1fr)
    "notice" auto "time" auto "tabs" auto / minmax(0, 1fr);
  height: 100dvh;
}
.crowded {
  --stage-height: min(340px, 38dvh);
}
.first {
  --stage-height: min(380px, 43dvh);
}
.strip {
  --stage-height: min(204px, 25dvh);
}
.lesson {
  --stage-height: min(190px, 24dvh);
}
.under {
  grid-area: under;
}
.chapter {
  grid-area: chapter;
}
/* A third line would move the stage. The bar opens the list, which has the whole title. */
.chapter :global([data-chapter-bar] b) {
  display: -webkit-box;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
  line-clamp: 2;
  overflow: hidden;
}
/* Its height is fixed, so that the stage and the buttons never move. */
.state {
  --headline-size: var(--t-lead);
  --sides-size: var(--t-lg);
  --detail-size: var(--t-sm);
  --detail-line: 18px;
  grid-area: state;
  height: 70px;
  padding: var(--s-8) 0 0 var(--s-12);
}
@media (max-width: 559.9px), (min-height: 620px) {
  .state.sited {
    height: 106px;
  }
}
.phone > :global(.stage) {
  grid-area: stage;
}
.lesson > footer {
  display: none;
}
.lesson .half {
  display: grid;
  overflow: hidden;
}
.half {
  grid-area: half;
}
/* A sheet under the headline, in the place of the stage and its buttons. */
.phone > :global(.timing-panel) {
  grid-area: stage / 1 / half / 2;
  border-width: 1px 0 0;
  border-radius: var(--r-lg) var(--r-lg) 0 0;
}
.timed > :global(:is(.stage, .corner, .half)) {
  display: none;
}
.foot {
  grid-area: notice;
}
.phone > footer {
  grid-area: time;
}
.phone > :global(.tabs) {
  grid-area: tabs;
}
header {
  grid-area: bar;
  padding: 0 var(--s-4) 0 var(--s-12);
}
header :global(.quorum) {
  flex: none;
  gap: var(--s-8);
}
/* Beside the pips of many members there is room for the mark alone: the name wraps to a second line, which is
     hidden. */
h1 {
  flex-wrap: wrap;
  min-width: 26px;
  height: 24px;
  overflow: hidden;
}
header :global(.ibtn) {
  width: 44px;
  height: 44px;
}
.say {
  display: flex;
  flex-direction: column;
  padding: var(--s-12) var(--s-20) 0;
}
.words {
  flex: 1 0 auto;
}
.watching .half {
  padding: 0 var(--s-12);
  border-top: 0;
}
.half :global(.actions) {
  padding: var(--s-4) 0 0;
}
.half :global(.account) {
  flex: 1 0 80px;
}
/* An open explanation needs more height than the list has, so the buttons scroll away. */
.half :global(.account:has([data-why])) {
  flex-basis: 100%;
}
.log {
  margin-left: calc(-1 * var(--s-8));
}
.views :global(button) {
  min-width: 44px;
  min-height: 44px;
}
/* The buttons stay visible, however long the words above are. */
.acts {
  position: sticky;
  bottom: 0;
  grid-template-columns: 1fr 48px;
  padding: var(--s-8) 0 var(--s-12);
  background: var(--panel);
}
.acts .btn {
  height: 48px;
  border-radius: 10px;
  padding: 0;
  font-size: var(--t-lg);
}
.title {
  padding: var(--s-12) var(--s-16) 0;
  font-size: var(--t-lead);
  line-height: 24px;
}
.verbs {
  padding: var(--s-8) var(--s-16) var(--s-12);
}
.verbs :global(.btn) {
  height: 44px;
}
footer {
  grid-template-columns: auto minmax(0, 1fr) auto;
  padding-right: var(--s-8);
}
footer > :global(.transport) {
  margin-left: var(--s-8);
}
/* The chapters get the whole width. */
.two-rows {
  grid-template-columns: auto minmax(0, 1fr);
  padding-bottom: var(--s-4);
}
.two-rows > :global(.events) {
  grid-area: 1 / 1 / 2 / 3;
  padding-left: var(--s-8);
}
.ways {
  justify-content: flex-end;
}
.menu {
  gap: var(--s-12) var(--s-16);
  padding: var(--s-4) var(--s-8) var(--s-8);
}
.panels {
  margin: var(--s-12) var(--s-16) 0;
}
.touch {
  padding: 0 var(--s-8);
}
.short {
  --stage-height: clamp(160px, 100dvh - 490px, 250px);
}
.corner {
  z-index: 1;
  grid-area: stage;
  place-self: start;
  margin-left: var(--s-12);
}
/* Too short for all parts: the page scrolls. */
@media (max-height: 619.9px) and (max-width: 559.9px) {
  .phone {
    --stage-height: min(290px, 100dvh - 110px);
    height: auto;
    min-height: 100dvh;
    overflow: visible;
  }
  .phone.strip {
    --stage-height: 190px;
  }
  .phone .half {
    min-height: 150px;
    overflow: visible;
  }
  .half :global(.account) {
    flex: none;
    max-height: 70dvh;
  }
  .phone > :global(.tabs) {
    position: sticky;
    bottom: 0;
    z-index: 2;
  }
  .foot:has(> :global(.notice)) {
    position: sticky;
    bottom: 0;
    z-index: 3;
  }
  .phone:has(> :global(.tabs)) > .foot {
    bottom: 54px;
  }
  :global(body:has(.phone)) {
    overflow: auto;
  }
}
/* Short and wide, as a laptop at 200%: the stage has the whole height, beside the rest. */
@media (max-height: 619.9px) and (min-width: 560px) {
  .phone {
    grid-template:
      "bar bar" 44px "under under" auto "stage chapter" auto "stage state" auto "stage half" minmax(0, 1fr)
      "time half" auto "time notice" auto "time tabs" auto / minmax(0, 1fr) 350px;
  }
  .phone .half {
    overflow: auto;
  }
  .phone > :global(.timing-panel) {
    grid-area: stage;
    border-radius: 0;
  }
  .phone.timed .half {
    display: flex;
  }
  /* The time bar stretches the rows beside it, even if they are empty. */
  .phone:not(:has(> .foot > :global(*))) .half {
    grid-row-end: tabs-start;
  }
  .phone:not(:has(> .foot > :global(*), > :global(.tabs))) .half {
    grid-row-end: -1;
  }
  /* A banner would leave the stage too little height. */
  .phone:has(> .under > :global(*)) .two-rows {
    grid-template-columns: auto minmax(0, 1fr) auto;
  }
  .phone:has(> .under > :global(*)) .two-rows > :global(.events) {
    grid-area: auto;
  }
  /* Share's popover is wider than the stage, at whose edge its button is. */
  .ways :global(.float.popover) {
    position: fixed;
    inset: auto auto var(--s-8) var(--s-8);
    max-height: calc(100dvh - var(--s-16));
    overflow-y: auto;
  }
  /* The first chapter leads to the start, too. */
  .ways > :global(p) {
    display: none;
  }
}
</style>
