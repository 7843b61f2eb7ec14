<script lang="ts">
// The sites in a row with their members, and beneath them an arc for each round trip. An assumed one is dashed.
import { placedMembers, sitePairs } from "#core/cluster/sites/placement.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { isRoundTripAssumed } from "#core/teaching/sizing/model/guesses.ts";
import { printMs } from "#core/teaching/sizing/model/quantities.ts";

let { description }: { description: Description } = $props();
const { sites, roundTripsMs } = $derived(description.placement);
const WIDTH = 404;
const GAP = 10;
const BOX_HEIGHT = 64;
const ARC_STEP = 17;
const boxWidth = $derived((WIDTH + GAP) / sites.length - GAP);
const leftOf = (site: number) => site * (boxWidth + GAP);

const discs = $derived(
  placedMembers({ sites }).map(({ site, isLearner }, index, all) => {
    const count = sites[site]!.voters + sites[site]!.learners;
    const at = index - all.findIndex((member) => member.site === site);
    const step = Math.min(36, (boxWidth - 10) / count);
    const x = leftOf(site) + boxWidth / 2 + (at - (count - 1) / 2) * step;
    return { x, radius: 0.38 * step, isLearner, isLeader: site === description.leader && at === 0 };
  }),
);
// Longer arcs begin nearer to the middle of their boxes, so that they enclose the shorter ones.
const arcs = $derived(
  sitePairs(sites.length).map(([a, b]) => {
    const inset = (boxWidth / 2) * ((b - a) / sites.length);
    const [from, to] = [leftOf(a) + boxWidth - inset, leftOf(b) + inset];
    const y = BOX_HEIGHT + ARC_STEP * (b - a);
    const path = `M${from} ${BOX_HEIGHT}V${y - 6}q0 6 6 6H${to - 6}q6 0 6 -6V${BOX_HEIGHT}`;
    return {
      path,
      x: (from + to) / 2,
      y,
      ms: roundTripsMs[a]![b]!,
      isAssumed: isRoundTripAssumed(description, [a, b]),
    };
  }),
);
const height = $derived(BOX_HEIGHT + ARC_STEP * (sites.length - 1) + 8);
</script>

<!-- The headline and the form say the same in words. -->
<svg viewBox="-1 -1 {WIDTH + 2} {height}" aria-hidden="true">
  {#each arcs as { path, isAssumed } (path)}<path class={["arc", { isAssumed }]} d={path} />{/each}
  {#each arcs as { path, x, y, ms, isAssumed } (path)}
    <text class={["trip text-xs", { bold: !isAssumed }]} {x} y={y + 4}>
      {isAssumed ? "≈" : ""}{printMs(ms)} ms
    </text>
  {/each}
  {#each sites as { name }, site (name)}
    <rect x={leftOf(site)} width={boxWidth} height={BOX_HEIGHT} rx="10" />
    <foreignObject x={leftOf(site) + 6} y="3" width={boxWidth - 12} height="22">
      <div class="truncate text-center text-sm bold">{name}</div>
    </foreignObject>
  {/each}
  {#each discs as { x, radius, isLearner, isLeader } (x)}
    <g transform="translate({x} 42) scale({radius / 10})">
      <circle class={{ isLearner, isLeader }} r="10" />
      {#if isLeader}<path class="crown" d="M-4.5 4l-1 -7l3 2.5l2.5 -4.5l2.5 4.5l3 -2.5l-1 7z" />{/if}
    </g>
  {/each}
</svg>

<style>
svg {
  width: 100%;
  max-width: 406px;
}
rect {
  fill: var(--water);
  stroke: var(--water-line);
}
.arc {
  fill: none;
  stroke: var(--ink-4);
  stroke-width: 1.5;
}
.isAssumed {
  stroke-dasharray: 3 3;
}
.trip {
  fill: var(--ink);
  stroke: var(--panel);
  stroke-width: 7;
  stroke-linejoin: round;
  paint-order: stroke;
  text-anchor: middle;
}
circle {
  fill: var(--ink-2);
}
.isLeader {
  fill: var(--ink);
}
.isLearner {
  fill: var(--panel);
  stroke: var(--ink-2);
  stroke-width: 1.5;
}
.crown {
  fill: var(--on-ink);
}
</style>
