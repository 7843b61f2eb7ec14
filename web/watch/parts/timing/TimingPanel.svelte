<script lang="ts">
// The whole cluster's timers and network, and an experiment that shows what they cost.
import { onDestroy } from "svelte";
import { timingChangeOf } from "#core/cluster/frame/reading.ts";
import { etcdTimersOf } from "#core/teaching/timing/etcd_timers.ts";
import { CRASH_COUNT, experimentOn, replacedParts } from "#core/teaching/timing/experiment.ts";
import { keyOf } from "#core/teaching/timing/experiment_address.ts";
import { longestRoundTripMs } from "#core/cluster/sites/sites.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import { moveFocus, returnFocus } from "#web/kit/focus_keeper.ts";
import Icon from "#web/kit/Icon.svelte";
import IconButton from "#web/kit/IconButton.svelte";
import { shortcutKey } from "#web/kit/shortcuts.ts";
import { getSession } from "#web/watch/state/session.ts";
import { dialsOf } from "./dial_table.ts";
import DialRemarks from "./DialRemarks.svelte";
import { Dials } from "./dials.svelte.ts";
import Presets from "./Presets.svelte";
import { MARKS, rulerMsFor } from "./ruler.ts";
import { timingText } from "./text.ts";
import TimingDials from "./TimingDials.svelte";
import { resultsHash, trials } from "./trials.svelte.ts";

const page = getPage();
const session = getSession();
const { panels } = session;
const text = $derived(timingText(page));
const dials = new Dials(session);
const headingId = $props.id();
let showsPresets = $state(false);
let presetsButton: HTMLElement | undefined = $state();

const sitesMs = $derived(longestRoundTripMs(dials.frame.layout));
const hasRandomTimeouts = $derived(dials.frame.plan.broken !== "randomTimeouts");
const table = $derived(dialsOf(dials.shown, { tickMs: dials.tickMs, hasRandomTimeouts, text }));
const etcd = $derived(etcdTimersOf(dials.shown));
const hasOwnTimers = $derived.by(() => {
  const { heartbeatTicks, electionTicks } = timingChangeOf(dials.frame) ?? {};
  return heartbeatTicks === undefined && electionTicks === undefined;
});
/** It follows the cluster and not the hand, so it never changes during a drag. */
const rulerMs = $derived.by(() => {
  const { roundTripMs, heartbeatMs, electionMs } = dials.settled;
  return rulerMsFor([sitesMs ?? roundTripMs, heartbeatMs, ...electionMs], dials.tickMs);
});
const replaced = $derived(replacedParts(dials.frame));
/** Of the latest experiment on this very cluster, with the settings on the dials. */
const quietMinute = $derived.by(() => {
  if (trials.finished.length === 0 || replaced.length > 0) return undefined;
  const shown = { ...experimentOn(dials.frame), ...dials.shown };
  const same = trials.finished.findLast((one) => keyOf(one) === keyOf({ ...shown, seed: one.seed }));
  return same && trials.resultsOf(same).quietMinute;
});

/** New settings keep the seeds of the latest experiment, so only the settings differ. */
async function startExperiment(): Promise<void> {
  const { scope } = page.router;
  await dials.apply();
  const seed = trials.finished.at(-1)?.seed ?? 1;
  scope.go(resultsHash(trials.with({ ...experimentOn(dials.frame), seed })));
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
  <div class="ruler relative">
    {#each MARKS as share (share)}<i class="mark" style:left="{100 * share}%"></i>{/each}
    <TimingDials {dials} {table} {rulerMs} {sitesMs} />
  </div>
  <div class="axis relative small-label nowrap" aria-hidden="true">
    {#each MARKS as share (share)}
      <span style:left="{100 * share}%">{share === 0 ? text.ms(0) : share * rulerMs}</span>
    {/each}
  </div>
  <div class="start hstack wrap gap-12 mt-4">
    <button type="button" class="btn primary no-shrink" data-once onclick={() => page.act(startExperiment())}>
      {text.start(CRASH_COUNT)}
    </button>
    <p class="small-label">{replaced.length > 0 ? text.withReplaced(replaced) : text.fromHealthy}</p>
  </div>
  <div class="remarks on-panel mt-4"><DialRemarks {table} /></div>
  <div class="small-label vstack gap-4 mb-8">
    {#if etcd.kind === "flags"}<p>{text.etcd.flags} <code class="mono">{etcd.flags}</code></p>
    {:else if !hasOwnTimers}<p>{text.etcd[etcd.kind]}</p>{/if}
    {#if trials.finished.length > 0}
      <p>
        {quietMinute ? text.quietMinute(quietMinute) : ""}
        <a href={resultsHash(trials.finished)}>{text.lastResults}</a>
      </p>
    {/if}
  </div>
</section>

<style>
.timing-panel {
  padding: 0 var(--s-20);
  border: 1px solid var(--line-strong);
  border-radius: var(--r-lg);
  overflow-x: hidden;
  scroll-padding-block: calc(var(--hit) + var(--s-12)) var(--s-24);
}
header {
  position: sticky;
  top: 0;
  z-index: 3;
  margin-inline: calc(-1 * var(--s-20));
  padding: var(--s-4) var(--s-12) var(--s-4) var(--s-20);
}
.ruler {
  isolation: isolate;
  /* Room for the first field's focus ring, under the header. */
  margin-top: var(--s-4);
}
.mark {
  position: absolute;
  z-index: -1;
  inset-block: var(--hit) 0;
  border-left: 1px solid var(--line);
}
.start {
  row-gap: var(--s-2);
}
.start > :not(.btn) {
  flex: 1 1 140px;
}
/* Under the button, which must not move as a field loses the focus to it. A short panel keeps them in sight. */
.remarks {
  position: sticky;
  bottom: 0;
  z-index: 3;
}
.axis {
  height: var(--lh-sm);
}
.axis span {
  position: absolute;
  top: var(--s-2);
  translate: -50%;
}
.axis span:first-child {
  translate: none;
}
.axis span:last-child {
  translate: -100%;
}
/* A phone in landscape has no room for a bar that stays. */
@media (max-height: 619.9px) {
  header {
    position: static;
  }
  .timing-panel {
    scroll-padding-top: 0;
  }
  .start .btn {
    max-width: 100%;
    white-space: normal;
  }
}
</style>
