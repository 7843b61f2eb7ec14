<script lang="ts">
// The whole cluster's timers and network, and an experiment that shows what they cost.
import { onDestroy, tick } from "svelte";
import { longestRoundTripMs } from "#core/teaching/timing/site_distance.ts";
import { etcdTimersOf } from "#core/teaching/timing/etcd_timers.ts";
import { trialClusterOf } from "#core/teaching/timing/trial_cluster.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import { moveFocus, returnFocus } from "#web/kit/focus_keeper.ts";
import Icon from "#web/kit/Icon.svelte";
import IconButton from "#web/kit/IconButton.svelte";
import { shortcutKey } from "#web/kit/shortcuts.ts";
import { getSession } from "#web/watch/state/session.ts";
import { Dials } from "./dials.svelte.ts";
import Failovers from "./Failovers.svelte";
import Presets from "./Presets.svelte";
import { BEYOND_WIDTH, MARKS, rulerMsFor } from "./ruler.ts";
import { distinctSettings, summaryOf } from "./summary.ts";
import { timingText } from "./text.ts";
import TimingDials from "./TimingDials.svelte";
import { CRASH_COUNT, type Experiment, trials } from "./trials.svelte.ts";

const page = getPage();
const session = getSession();
const { panels } = session;
const text = $derived(timingText(page));
const dials = new Dials(session);
const headingId = $props.id();
let showsPresets = $state(false);
let presetsButton: HTMLElement | undefined = $state();
let ruler: HTMLElement | undefined = $state();
let trialsButton: HTMLElement | undefined = $state();

const sitesMs = $derived(longestRoundTripMs(dials.frame.layout));
const { latest, previous, isRunning } = $derived(trials);
const etcd = $derived(etcdTimersOf(dials.shown));
/** It follows the cluster and not the hand, so it never changes during a drag. */
const rulerMs = $derived.by(() => {
  const { roundTripMs, heartbeatMs, electionMs } = dials.settled;
  const finished = [isRunning ? null : latest, previous].filter((one) => one !== null);
  const mediansMs = finished.map(({ failovers }) => summaryOf(failovers).medianMs);
  const fitMs = rulerMsFor([sitesMs ?? roundTripMs, heartbeatMs, ...electionMs], dials.tickMs);
  // A still longer ruler would crowd the handles.
  return Math.min(rulerMsFor([fitMs, ...mediansMs], dials.tickMs), 2 * fitMs);
});

function settingsOf({ cluster }: Experiment, other: Experiment | null = null): readonly string[] {
  return distinctSettings(
    cluster,
    [trialClusterOf(dials.frame), ...(other ? [other.cluster] : [])],
    text.settings,
  );
}

async function runTrials(): Promise<void> {
  await dials.apply();
  await Promise.all([trials.run(trialClusterOf(dials.frame)), tick().then(revealResults)]);
}

/** As much of the results as fits, while Stop stays in sight. */
function revealResults(): void {
  ruler?.lastElementChild?.scrollIntoView({ block: "nearest" });
  trialsButton?.scrollIntoView({ block: "nearest" });
}

/** A shortcut such as X or U must find the change made. */
function applyBeforeShortcut(event: KeyboardEvent): void {
  if (/^\S$/.test(shortcutKey(event))) void dials.apply();
}

function close(): void {
  panels.closeTiming();
  queueMicrotask(() => returnFocus(document.querySelector("[data-tool=timing]")));
}

function closePresets(): void {
  showsPresets = false;
  returnFocus(presetsButton ?? null);
}

/** A press or the focus has gone elsewhere, so no further step is coming. */
function applyIfOutside({ target }: Event): void {
  if (!(target instanceof Element && target.closest("[data-timing]"))) void dials.apply();
}

onDestroy(() => void dials.apply());
</script>

<svelte:window
  onkeydowncapture={applyBeforeShortcut}
  onpointerdowncapture={applyIfOutside}
  onfocusin={applyIfOutside} />

<section
  class="timing-panel scrolls relative on-panel"
  style:--beyond="{BEYOND_WIDTH}px"
  aria-labelledby={headingId}
  data-timing
  {@attach closedByEscape(() => (showsPresets ? closePresets() : close()))}>
  <header class="hstack gap-8 on-panel">
    <h2 id={headingId} class="grow" tabindex="-1" {@attach moveFocus}>{page.text.watch.timing}</h2>
    <button
      type="button"
      class="btn ghost"
      aria-expanded={showsPresets}
      bind:this={presetsButton}
      onclick={() => (showsPresets = !showsPresets)}>
      {text.presets}<Icon name="down" size={14} />
    </button>
    <IconButton icon="close" label={text.close} onclick={close} />
  </header>
  {#if showsPresets}<Presets {dials} onchoose={closePresets} />{/if}
  <div class="ruler relative" bind:this={ruler}>
    {#each MARKS as share (share)}<i class="mark" style:left="{100 * share}%"></i>{/each}
    <TimingDials {dials} {rulerMs} {sitesMs} />
    <div class="start hstack wrap gap-12 mt-4">
      <button
        type="button"
        class="btn no-shrink"
        class:primary={!isRunning}
        bind:this={trialsButton}
        onclick={() => (isRunning ? trials.stop() : page.act(runTrials()))}>
        {isRunning ? text.stop : text.start(CRASH_COUNT)}
      </button>
      {#if isRunning}
        <progress
          class="grow"
          value={latest?.failovers.length}
          max={CRASH_COUNT}
          aria-label={text.start(CRASH_COUNT)}></progress>
      {:else}<p class="small-label">{text.fromHealthy}</p>{/if}
    </div>
    {#if latest}
      <Failovers
        experiment={latest}
        {rulerMs}
        settings={settingsOf(latest)}
        state={isRunning ? "running" : "latest"} />
    {/if}
    {#if previous}
      <Failovers experiment={previous} {rulerMs} settings={settingsOf(previous, latest)} state="previous" />
    {/if}
  </div>
  <div class="axis small-label nowrap on-panel" aria-hidden="true">
    {#each MARKS as share (share)}
      <span class:last={share === 1} style:left="{100 * share}%">
        {share === 0 ? text.ms(0) : share * rulerMs}
      </span>
    {/each}
    {#if latest}<span class="later">{text.later}</span>{/if}
  </div>
  <p class="small-label mt-4 mb-8">
    {#if etcd.kind === "flags"}{text.etcd.flags} <code class="mono">{etcd.flags}</code>
    {:else}{text.etcd[etcd.kind]}{/if}
  </p>
</section>

<style>
.timing-panel {
  padding: 0 var(--s-12) 0 var(--s-20);
  border: 1px solid var(--line-strong);
  border-radius: var(--r-lg);
  overflow-x: hidden;
  scroll-padding-block: calc(var(--hit) + var(--s-12)) var(--s-24);
}
header {
  position: sticky;
  top: 0;
  z-index: 3;
  margin-left: calc(-1 * var(--s-20));
  padding: var(--s-4) 0 var(--s-4) var(--s-20);
}
.ruler {
  isolation: isolate;
  margin-right: var(--beyond);
}
.mark {
  position: absolute;
  z-index: -1;
  inset-block: var(--hit) 0;
  border-left: 1px solid var(--line);
}
.start {
  margin-right: calc(-1 * var(--beyond));
  row-gap: var(--s-2);
}
.start .btn {
  min-width: 120px;
}
.start > :not(.btn) {
  flex: 1 1 140px;
}
.axis {
  position: sticky;
  bottom: 0;
  z-index: 3;
  height: var(--lh-sm);
  margin-right: var(--beyond);
  box-shadow: var(--beyond) 0 var(--panel);
}
.axis span {
  position: absolute;
  top: var(--s-2);
  translate: -50%;
}
.axis span:first-child {
  translate: none;
}
.axis .last {
  translate: -100%;
}
.axis .later {
  right: calc(-1 * var(--beyond));
  translate: none;
}
/* A phone in landscape has no room for a bar that stays. */
@media (max-height: 619.9px) {
  header {
    position: static;
  }
  .timing-panel {
    scroll-padding-top: 0;
  }
}
</style>
