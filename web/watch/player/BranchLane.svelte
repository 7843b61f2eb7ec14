<script lang="ts">
// A run that is not on the stage: a grey line that starts where the run branched off, with the run's own
// events.
import { shapePath } from "#web/kit/geometry/marks.ts";
import { getSession } from "../session.svelte.ts";
import { isInteresting } from "./time_events.ts";
import type { Lane } from "./runs.svelte.ts";

interface Props {
  lane: Lane;
  fromMs: number;
  startMs: number;
  perMs: number;
  y: number;
  row: number;
}
let { lane, fromMs, startMs, perMs, y, row }: Props = $props();

const session = getSession();
const level = $derived(y + 19 + row * 11);
const from = $derived((fromMs - startMs) * perMs);
const end = $derived(((lane.cluster.span?.toMs ?? fromMs) - startMs) * perMs);
const events = $derived(
  session.frame
    ? lane.cluster.archive.filter((event) => event.atMs > fromMs && isInteresting(event)).slice(-80)
    : [],
);
</script>

<g class="lane">
  <path
    class="guide-line"
    d="M{from} {y + 4}q0 {level - y - 4} 10 {level - y - 4}H{Math.max(end, from + 14)}" />
  {#each events as event (event.number)}<path
      class="dot guide-line"
      transform="translate({(event.atMs - startMs) * perMs} {level})"
      d={shapePath("vote", false, 0.45)} />{/each}
  <text x={Math.max(end, from + 14) + 5} y={level + 4}>{lane.id + 1}</text>
</g>

<style>
.dot {
  fill: var(--ink-4);
  stroke: none;
}
text {
  font-size: var(--t-mark);
  fill: var(--ink-3);
}
</style>
