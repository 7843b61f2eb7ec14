<script lang="ts">
// The round trip, the heartbeat and the election timeout on one ruler, and the loss below them.
import {
  LOSS_PER_MILLE_MAX,
  TIMER_TICKS_MAX,
  TIMING_ROUND_TRIP_MS_MAX,
  type TimingInMs,
} from "#core/cluster/actions/timing_changes.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";
import IconButton from "#web/kit/IconButton.svelte";
import { getSession } from "#web/watch/state/session.ts";
import AmountField from "./AmountField.svelte";
import type { Dials } from "./dials.svelte.ts";
import Slider from "./Slider.svelte";
import { timingText } from "./text.ts";
import { type DialRange, nearestIn, rangeWith } from "./typed_amount.ts";

interface Props {
  readonly dials: Dials;
  readonly rulerMs: number;
  /** The longest round trip between sites; null without sites. */
  readonly sitesMs: number | null;
}
let { dials, rulerMs, sitesMs }: Props = $props();

const ROUND_TRIPS = { min: 0, max: TIMING_ROUND_TRIP_MS_MAX, grain: 1 };
const ROUND_TRIP_STEP_MS = 10;
const LOSSES = { min: 0, max: LOSS_PER_MILLE_MAX / 10, grain: 0.1 };
const LOSS_STEP_PERCENT = 5;

const page = getPage();
const { panels } = getSession();
const text = $derived(timingText(page));
const { shown, tickMs } = $derived(dials);
const timers = $derived({ min: tickMs, max: TIMER_TICKS_MAX * tickMs, grain: tickMs });
const hasRandomTimeouts = $derived(dials.frame.plan.broken !== "randomTimeouts");
let remark: (() => string) | null = $state.raw(null);
/** A slider also reports a change after each key, and those are gathered. */
let isDragging = false;

interface Dial {
  readonly name: string;
  /** One for each handle. */
  readonly labels: readonly string[];
  readonly values: readonly number[];
  readonly limits: DialRange;
  readonly stepMs: number;
  changeTo(values: readonly number[]): Partial<TimingInMs>;
}

const roundTrip: Dial = $derived({
  name: text.roundTrip,
  labels: [text.roundTrip],
  values: [shown.roundTripMs],
  limits: ROUND_TRIPS,
  stepMs: ROUND_TRIP_STEP_MS,
  changeTo: ([ms]) => ({ roundTripMs: ms! }),
});
const heartbeat: Dial = $derived({
  name: text.heartbeat,
  labels: [text.heartbeat],
  values: [shown.heartbeatMs],
  limits: timers,
  stepMs: tickMs,
  changeTo: ([ms]) => ({ heartbeatMs: ms! }),
});
const timeout: Dial = $derived({
  name: text.timeout,
  labels: hasRandomTimeouts ? text.timeoutEnds : [text.timeout],
  values: shown.electionMs.slice(0, hasRandomTimeouts ? 2 : 1),
  limits: timers,
  stepMs: tickMs,
  changeTo: ([min, max = min]) => ({ electionMs: [min!, max!] }),
});

function move(change: Partial<TimingInMs>): void {
  remark = null;
  dials.move(change);
}

function release(): void {
  if (isDragging) void dials.apply();
  isDragging = false;
}

function enter({ values, limits, changeTo }: Dial, end: number, value: number): void {
  void dials.apply(
    changeTo(values.length === 2 ? rangeWith(shown.electionMs, { end, value, limits }) : [value]),
  );
}

function stepLoss(direction: number): void {
  move({ lossPerMille: 10 * nearestIn(LOSSES, shown.lossPerMille / 10 + direction * LOSS_STEP_PERCENT) });
  dials.applyAfterPause();
}

function openSites({ currentTarget }: { currentTarget: Element }): void {
  const { left, bottom } = currentTarget.getBoundingClientRect();
  panels.openMenu({ kind: "placement", x: left, y: bottom });
}
</script>

<svelte:window onpointerup={release} onpointercancel={release} />

{#snippet row(dial: Dial)}
  <div class="row hstack gap-6">
    <span class="grow sub">{dial.name}</span>
    {#each dial.labels as label, end (end)}
      {#if end > 0}{text.to}{/if}
      <AmountField
        {label}
        value={dial.values[end]!}
        unit="ms"
        limits={dial.limits}
        onenter={(value) => enter(dial, end, value)}
        onremark={(said) => (remark = said)} />
    {/each}
    <span class="unit">{text.units.ms}</span>
  </div>
  <div role="presentation" onpointerdown={() => (isDragging = true)}>
    <Slider
      {...dial}
      {rulerMs}
      spoken={text.ms}
      onmove={(values) => move(dial.changeTo(values))}
      onchange={() => isDragging || dials.applyAfterPause()} />
  </div>
{/snippet}

{#if sitesMs === null}{@render row(roundTrip)}
{:else}
  <div class="row hstack gap-6">
    <span class="grow sub">{text.longestRoundTrip}</span>
    <button type="button" class="in-text" aria-haspopup="dialog" onclick={openSites}>{text.setSites}</button>
    <b>{text.ms(sitesMs)}</b>
  </div>
  <div class="fixed" style:width="{100 * Math.min(sitesMs / rulerMs, 1)}%"></div>
{/if}
{@render row(heartbeat)}
{@render row(timeout)}
<div class="row hstack gap-6">
  <span class="grow sub">{text.loss}</span>
  <IconButton icon="minus" label={text.lessLoss} onclick={() => stepLoss(-1)} />
  <IconButton icon="plus" label={text.moreLoss} onclick={() => stepLoss(1)} />
  <AmountField
    label={text.loss}
    value={shown.lossPerMille / 10}
    unit="%"
    limits={LOSSES}
    onenter={(percent) => dials.apply({ lossPerMille: Math.round(10 * percent) })}
    onremark={(said) => (remark = said)} />
  <span class="unit">%</span>
</div>
{#if remark}<p class="warn row" {@attach announced}>{remark()}</p>{/if}

<style>
.row {
  margin-right: calc(-1 * var(--beyond));
  font-size: var(--t-md);
}
.unit {
  width: 2em;
}
.in-text {
  min-height: calc(var(--hit) - 6px);
}
.fixed {
  margin-block: 9px;
  border-top: 6px solid var(--ink-4);
}
</style>
