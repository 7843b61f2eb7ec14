<script lang="ts">
// Below 800 px: the stage on top, one sentence, one primary button, and a bar of tabs that swaps the lower
// half.
import { timingOf, workingLeader } from "#core/cluster/reading.ts";
import { getSession } from "../../state/session.svelte.ts";
import { siteViewFor } from "../site_view.svelte.ts";
import type { Snippet } from "svelte";
import Boundary from "../../kit/Boundary.svelte";
import BottomSheet from "./BottomSheet.svelte";
import BottomTabs from "./BottomTabs.svelte";
import BrandMark from "../../kit/BrandMark.svelte";
import EventTrack from "../time/EventTrack.svelte";
import FindButton from "./FindButton.svelte";
import FirstRunWords from "./FirstRunWords.svelte";
import Icon from "../../kit/Icon.svelte";
import IconButton from "../../kit/IconButton.svelte";
import Later from "./Later.svelte";
import LazyPanel from "../inspector/LazyPanel.svelte";
import LanguageSwitch from "./LanguageSwitch.svelte";
import LogMatrix from "../matrix/LogMatrix.svelte";
import MemberStepper from "./MemberStepper.svelte";
import Notice from "./Notice.svelte";
import PhoneTime from "../time/PhoneTime.svelte";
import QuorumMeter from "./QuorumMeter.svelte";
import RaftPanel from "../inspector/RaftPanel.svelte";
import PageNav from "./PageNav.svelte";
import RulesPicker from "./RulesPicker.svelte";
import Stage from "../stage/Stage.svelte";
import StageWords from "../stage/StageWords.svelte";
import ThemeSwitch from "./ThemeSwitch.svelte";
import Transport from "../time/Transport.svelte";
import ActionGrid from "../stage/ActionGrid.svelte";
import { getPage } from "../../state/page.svelte.ts";
import Banners from "./Banners.svelte";
import Lazy from "./Lazy.svelte";

let { lesson }: { readonly lesson?: Snippet } = $props();
const page = getPage();
const session = getSession();
const { router } = page;
const text = $derived(page.text.phone);
/** The lesson's tab is there only with a lesson. */
const tab = $derived(session.phoneTab === "lesson" && lesson === undefined ? "stage" : session.phoneTab);
const first = $derived(session.firstRun.active && lesson === undefined);
const leader = $derived(workingLeader(session.frame));
const stopped = $derived(session.members.find((member) => member.state === "stopped") ?? null);
const member = $derived(session.inspected);
const spanMs = $derived(timingOf(session.frame).electionTicks * timingOf(session.frame).tickMs * 5);
const { card } = $derived(session.stage.overlay);
let menuOpen = $state(false);
$effect(() => {
  void [router.place, session.menu];
  menuOpen = false;
});
let memberPanel: "raft" | "disk" | "flags" = $state("raft");

/** The primary action: heal the cut links, else start the stopped members, else crash the leader. */
const primary = $derived.by(() => {
  if (session.frame.cuts.length > 0) {
    return { label: text.heal, run: () => session.operator.act({ kind: "heal" }) };
  }
  const row = siteViewFor(session.frame)?.undoAction(session.frame, page);
  if (row) return { label: row.label, run: () => session.operator.perform(row) };
  if (stopped !== null && session.firstRun.phase !== "gone") {
    return {
      label: text.bringBack(stopped.name),
      run: () => session.operator.actOn("restart", stopped.name),
    };
  }
  if (leader !== null) {
    return {
      label: first ? page.text.firstRun.crash : text.crash(leader.name),
      run: () => first ? session.operator.actOnLeader("crash") : session.operator.actOn("crash", leader.name),
    };
  }
  return null;
});
</script>

<div class="phone columns clips on-panel" class:strip={tab !== "stage"} class:lesson={tab === "lesson"}
  class:first
  class:sited={siteViewFor(session.topology) !== null}>
  <header class="top-bar hstack gap-8">
    <h1 class="brand"><BrandMark />Flotilla</h1>
    <span class="grow"></span>
    <QuorumMeter short />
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
  <Later>
    <Boundary><Stage form={tab === "stage" ? "phone" : "strip"}>
      {#snippet children(_)}
        {#if tab === "stage" && !first}
          {@const tools = page.text.stage.tools}
          <button
            type="button"
            class="corner centered on-panel"
            class:on={session.tool === "knife"}
            aria-pressed={session.tool === "knife"}
            aria-label={tools.knife}
            onclick={() => (session.tool = session.tool === "knife" ? "select" : "knife")}>
            <Icon name="knife" size={18} />
          </button>
          <button
            type="button"
            class="corner right centered on-panel"
            aria-disabled={session.operator.undoable.length === 0}
            aria-label={tools.undo}
            onclick={() => page.act(session.operator.undo())}>
            <Icon name="undo" size={18} />
          </button>
        {/if}
        <Notice />
      {/snippet}
    </Stage></Boundary>
  </Later>
  {#if (session.time.proof.broken || session.stage.overlay.outcome) && !(lesson && session.frame.plan.broken)}<Lazy load={() => import("./ViolationFreeze.svelte")}>{#snippet children(ViolationFreeze)}<ViolationFreeze />{/snippet}</Lazy>{/if}
  <main class="half scrolls ruled" class:say={tab === "stage"}>
    {#if tab === "lesson"}
      <Boundary>{@render lesson?.()}</Boundary>
    {:else if tab === "stage"}
      <div class="words">
        {#if first}<FirstRunWords />{:else if session.reportOpen}<Lazy load={() => import("./ReplayReport.svelte")}>{#snippet children(ReplayReport)}<ReplayReport />{/snippet}</Lazy>{:else if card}<card.component {...card.props} />{:else}<Boundary><StageWords /></Boundary>{/if}
      </div>
      <!-- The first visit and the report of a return have their own buttons. -->
      {#if !(first && session.firstRun.phase === "after") && !session.reportOpen}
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
            onclick={() => session.step()}>
            <Icon name="step" size={20} />
          </button>
        </div>
      {/if}
    {:else if tab === "log"}
      <Boundary><LogMatrix compact /></Boundary>
    {:else if tab === "member" && member}
      <h2 class="title">{member.name}</h2>
      <div class="verbs">
        <ActionGrid {member} />
        <button
          type="button"
          class="btn full-width mt-8"
          data-tool="cluster"
          aria-haspopup="menu"
          onclick={() => session.openMenu({ kind: "cluster", x: 0, y: 0 })}>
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
      {#if memberPanel === "raft"}<Boundary><RaftPanel {member} /></Boundary>{:else}<LazyPanel name={memberPanel} {member} />{/if}
    {:else if tab === "time"}
      <Boundary><PhoneTime /></Boundary>
    {:else}
      <LazyPanel name="keys" {member} />
    {/if}
  </main>
  <footer class="columns middle bottom-bar" aria-label={page.text.time.label}>
    <Transport large />
    <Later>
      <Boundary><EventTrack height={76} {spanMs} /></Boundary>
    </Later>
  </footer>
  <Later>
    <BottomTabs lesson={lesson !== undefined} />
  </Later>
</div>

{#if menuOpen}
  <BottomSheet title={page.text.top.menu} onclose={() => (menuOpen = false)}>
  <div class="menu hstack wrap">
    <PageNav />
    <MemberStepper />
    <RulesPicker />
    <LanguageSwitch />
    <ThemeSwitch />
    <FindButton />
  </div>
  <p class="sub touch">{text.touch}</p>
</BottomSheet>
{/if}

<style>
.phone {
  grid-template: 52px auto min(408px, 48dvh) minmax(0, 1fr) 76px auto / minmax(0, 1fr);
  height: 100dvh;
}
.phone.strip {
  grid-template-rows: 52px auto min(204px, 25dvh) minmax(0, 1fr) 76px auto;
}
.phone.first:not(.strip) {
  grid-template-rows: 52px auto min(380px, 43dvh) minmax(0, 1fr) 76px auto;
}
.under {
  grid-row: 2;
}
.phone > :global(.stage) {
  grid-row: 3;
}
.phone.lesson {
  grid-template-rows: 52px auto min(190px, 24dvh) minmax(0, 1fr) 0 auto;
}
.lesson > footer {
  display: none;
}
.lesson .half {
  display: grid;
  overflow: hidden;
}
.corner {
  position: absolute;
  left: 12px;
  top: 12px;
  width: 44px;
  height: 44px;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-md);
}
/* Sites fill the upper corners. */
.sited .corner {
  top: auto;
  bottom: var(--s-8);
}
.corner.right {
  left: auto;
  right: 12px;
}
.corner.on {
  background: var(--ink);
  color: var(--on-ink);
}
.corner[aria-disabled="true"] {
  color: var(--ink-3);
}
.half {
  grid-row: 4;
}
.phone > footer {
  grid-row: 5;
}
.phone > :global(.tabs) {
  grid-row: 6;
}
header {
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
.words :global(.caption) {
  line-height: 27px;
}
.words :global(.second) {
  margin-top: var(--s-8);
}
/* Why a member does not run matters more than the state, and there is room for one of them. */
.words:has(:global(.warn)) :global(.second) {
  display: none;
}
/* Under the gauge of a paused write, the buttons would cut the command in half. */
.words:has(:global(.state)):has(:global(.gauge)) :global(.twin) {
  display: none;
}
/* A long wait and its button are complete above the buttons at the bottom. */
.say:has(:global(.wait .btn)) {
  padding-top: var(--s-8);
}
.words:has(:global(.wait .btn)) :global(.second),
.words :global(.wait:has(.btn)) {
  margin-top: var(--s-2);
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
  grid-template-columns: 64px minmax(0, 1fr);
}
footer > :global(.transport) {
  margin-left: var(--s-8);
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
/* Too low for the stage and its words, as a laptop at 200%: the page scrolls, and every part is complete. */
@media (max-height: 619.9px) {
  .phone {
    height: auto;
    min-height: 100dvh;
    overflow: visible;
  }
  .phone:not(.strip),
  .phone.first:not(.strip) {
    grid-template-rows: 52px auto 372px minmax(150px, auto) 76px auto;
  }
  .phone.strip {
    grid-template-rows: 52px auto 204px minmax(150px, auto) 76px auto;
  }
  .phone.strip.lesson {
    grid-template-rows: 52px auto 190px minmax(150px, auto) 0 auto;
  }
  .phone .half {
    overflow: visible;
  }
  .phone > :global(.tabs) {
    position: sticky;
    bottom: 0;
    z-index: 2;
  }
  :global(body:has(.phone)) {
    overflow: auto;
  }
}
</style>
