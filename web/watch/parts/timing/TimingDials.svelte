<script lang="ts">
// The round trip, the heartbeat and the election timeout on one ruler, and the loss below them.
import { nearestIn } from "#core/teaching/timing/typed_amount.ts";
import { getPage } from "#web/app/page.svelte.ts";
import IconButton from "#web/kit/IconButton.svelte";
import { getSession } from "#web/watch/state/session.ts";
import type { Dial, DialName } from "./dial_table.ts";
import DialFields from "./DialFields.svelte";
import type { Dials } from "./dials.svelte.ts";
import { remarks } from "./remarks.svelte.ts";
import Slider from "./Slider.svelte";
import { timingText } from "./text.ts";

interface Props {
  readonly dials: Dials;
  readonly table: Readonly<Record<DialName, Dial>>;
  readonly rulerMs: number;
  /** The longest round trip between sites; null without sites. */
  readonly sitesMs: number | null;
}
let { dials, table, rulerMs, sitesMs }: Props = $props();

const page = getPage();
const { panels } = getSession();
const text = $derived(timingText(page));
/** A slider also reports a change after each key, and those are gathered. */
let isDragging = false;

function move({ name, values: before, changeTo }: Dial, values: readonly number[]): void {
  const end = values.findIndex((value, at) => value !== before[at]);
  if (end >= 0) remarks.noteChoice({ name, end, value: values[end]! });
  dials.move(changeTo(values));
}

function release(): void {
  if (isDragging) void dials.apply();
  isDragging = false;
}

function stepLoss(direction: number): void {
  const { limits, values, step } = table.loss;
  move(table.loss, [nearestIn(limits, values[0]! + direction * step)]);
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
    <span class="grow sub">{text[dial.name]}</span>
    <DialFields {dial} onchange={(change) => dials.apply(change)} />
  </div>
  <div role="presentation" onpointerdown={() => (isDragging = true)}>
    <Slider
      labels={dial.labels}
      values={dial.values}
      limits={dial.limits}
      stepMs={dial.step}
      {rulerMs}
      spoken={text.ms}
      onmove={(values) => move(dial, values)}
      onchange={() => isDragging || dials.applyAfterPause()} />
  </div>
{/snippet}

{#if sitesMs === null}{@render row(table.roundTrip)}
{:else}
  <div class="row hstack gap-6">
    <span class="grow sub">{text.longestRoundTrip}</span>
    <button type="button" class="in-text" aria-haspopup="dialog" onclick={openSites}>{text.setSites}</button>
    <b>{text.ms(sitesMs)}</b>
  </div>
  <div class="fixed" style:width="{100 * Math.min(sitesMs / rulerMs, 1)}%"></div>
{/if}
{@render row(table.heartbeat)}
{@render row(table.timeout)}
<div class="row hstack gap-6">
  <span class="grow sub">{text.loss}</span>
  <IconButton icon="minus" label={text.lessLoss} onclick={() => stepLoss(-1)} />
  <IconButton icon="plus" label={text.moreLoss} onclick={() => stepLoss(1)} />
  <DialFields dial={table.loss} onchange={(change) => dials.apply(change)} />
</div>

<style>
/* In a narrow panel, the fields move under their name. */
.row {
  flex-wrap: wrap;
  justify-content: end;
  row-gap: 0;
  font-size: var(--t-md);
}
.row > .grow {
  min-width: 4em;
}
.in-text {
  min-height: calc(var(--hit) - 6px);
}
.fixed {
  margin-block: 9px;
  border-top: 6px solid var(--ink-4);
}
</style>
