<script lang="ts">
// A member over time: the fill shows its term, the two edges show its role.
import type { LaneSegment, TimeRuler } from "./space_time.ts";

let { segments, ruler, y }: { segments: readonly LaneSegment[]; ruler: TimeRuler; y: number } = $props();
const HALF = 6.5;
</script>

{#each segments as segment}
  {const x1 = $derived(ruler.x(segment.fromMs))}
  {const x2 = $derived(Math.max(x1 + 1, ruler.x(segment.toMs)))}
  <g class="t{segment.term % 6}">
    <rect class="band {segment.role}" x={x1} y={y - HALF} width={x2 - x1} height={HALF * 2} />
    {#if segment.role === "stopped"}<rect
        x={x1}
        y={y - HALF}
        width={x2 - x1}
        height={HALF * 2}
        fill="url(#hatch)" />{/if}
    <path class="edge {segment.role} ink-line" d="M{x1} {y - HALF}H{x2}M{x1} {y + HALF}H{x2}" />
  </g>
{/each}

<style>
.band {
  fill: var(--hue);
}
.band.stopped {
  fill: var(--sunken);
}
.edge.leader {
  stroke-width: 4;
}
.edge.candidate {
  stroke-width: 2.5;
  stroke-dasharray: 6 4;
}
.edge.preCandidate {
  stroke-width: 2;
  stroke-dasharray: 0.1 4.5;
  stroke-linecap: round;
}
.edge.stopped {
  stroke: var(--ink-4);
}
.edge.learner {
  stroke-width: 1.25;
  stroke-dasharray: 1 2;
}
</style>
