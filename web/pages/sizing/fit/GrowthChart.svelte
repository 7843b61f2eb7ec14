<script lang="ts">
// The database's size over time, against its quota.
import { area, scaleLinear } from "d3";
import { printBytes } from "#core/teaching/sizing/model/quantities.ts";
import type { Workload } from "#core/teaching/sizing/model/workload.ts";
import type { SizingStrings } from "../en.ts";
import { growthOf } from "./growth.ts";

let { workload, label, text }: { workload: Workload; label: string; text: SizingStrings } = $props();
const words = $derived(text.fit);
const { time } = $derived(text.answers);
const growth = $derived(growthOf(workload));
const quota = $derived(printBytes(workload.quotaBytes, 3));
const [LEFT, TOP, BOTTOM] = [56, 24, 24];
let measuredWidth = $state(0);
const width = $derived(measuredWidth || 520);
const height = $derived(Math.min(280, Math.round(0.6 * width)));
const x = $derived(scaleLinear([0, growth.endSeconds], [LEFT, width - 1]));
const y = $derived(scaleLinear([0, growth.topBytes], [height - BOTTOM, TOP]));
const areaOf = $derived(
  area<(typeof growth.used)[number]>()
    .x(({ seconds }) => x(seconds))
    .y0(y(0))
    .y1(({ bytes }) => y(bytes)),
);
const curveOf = $derived(areaOf.lineY1());
</script>

<div bind:clientWidth={measuredWidth}>
  <svg class="text-sm" viewBox="0 0 {width} {height}" role="img" aria-label={label}>
    <path class="area" d={areaOf(growth.used)} />
    <path class="rule" d="M{LEFT} {y(0)}H{width}" />
    {#each [0, growth.topBytes / 2, growth.topBytes] as bytes (bytes)}
      <text class="text-xs" x={LEFT - 8} y={y(bytes) + 4} text-anchor="end">
        {bytes ? printBytes(bytes) : 0}
      </text>
    {/each}
    {#each growth.timeTicks as seconds (seconds)}
      <text
        class="text-xs"
        x={x(seconds)}
        y={height - 4}
        text-anchor={x(seconds) > width - 24 ? "end" : "middle"}>
        {seconds ? time(seconds, 3) : 0}
      </text>
    {/each}
    {#if growth.showsQuota}<path class="quota" d="M{LEFT} {y(workload.quotaBytes)}H{width}" />{/if}
    <path class="uncompacted" d={curveOf(growth.uncompacted)} />
    <path class="used" d={curveOf(growth.used)} />
    <text x={LEFT} y={y(Math.min(workload.quotaBytes, growth.topBytes)) - 8}>
      <tspan class="bold">{words.quota(quota)}</tspan>&ensp;{growth.showsQuota
        ? words.stopsHere
        : words.farAbove}
    </text>
    {#if growth.fullAt === null}
      {const peakY = $derived(y(growth.peakBytes))}
      {const labelY = $derived(peakY > TOP + 24 ? peakY - 8 : y(0) - 12)}
      <path class="rule" d="M{LEFT} {peakY}H{width}" />
      <text class="bold" x={width} y={labelY} text-anchor="end">
        {words.settles(printBytes(growth.peakBytes))}
      </text>
    {:else if growth.fullAt > 0}
      <circle cx={x(growth.fullAt)} cy={TOP} r="4" />
      <text class="bold" x={width - 8} y={y(0) - 12} text-anchor="end">
        {words.fullIn(time(growth.fullAt))}
      </text>
    {/if}
  </svg>
  <p class="key hstack wrap text-sm sub mt-4">
    <span><i></i>{words.inUse}</span>
    {#if growth.uncompactedFullAt}<span>
        <i class="dashed"></i>{words.uncompacted(time(growth.uncompactedFullAt))}
      </span>{/if}
  </p>
</div>

<style>
svg {
  display: block;
  overflow: visible;
}
path {
  fill: none;
  stroke-linejoin: round;
}
text {
  fill: var(--ink-3);
}
.bold,
circle {
  fill: var(--ink);
}
.area {
  fill: var(--sunken);
}
.rule {
  stroke: var(--line-strong);
}
.quota {
  stroke: var(--ink);
}
.used {
  stroke: var(--ink);
  stroke-width: 2;
}
.uncompacted {
  stroke: var(--ink-4);
  stroke-width: 1.5;
  stroke-dasharray: 4 4;
}
.key {
  column-gap: var(--s-20);
}
i {
  display: inline-block;
  width: var(--s-20);
  margin-right: var(--s-6);
  border-top: 2px solid var(--ink);
  vertical-align: middle;
}
.dashed {
  border-top: 2px dashed var(--ink-4);
}
</style>
