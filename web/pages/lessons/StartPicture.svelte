<script lang="ts">
// Draws the machines of a bootstrap lesson. A shaded area joins those of one cluster once they form a quorum.
import { isQuorum } from "#core/member/raft/quorum.ts";
import type { MachineView } from "#core/teaching/lessons/mod.ts";
import { ringLayout, WATER_PAD } from "../../geometry/ring_layout.ts";
import type { LearnStrings } from "./en.ts";
import QuorumArea from "../../view/stage/QuorumArea.svelte";

let {
  machines,
  words,
}: { readonly machines: readonly MachineView[]; readonly words: LearnStrings["machines"] } = $props();

let width = $state(0);
const height = 190;
/** Below this width there is only room for names; the cards show the states. */
const STATES_WIDTH_MIN = 480;
const layout = $derived(
  ringLayout(Math.max(1, machines.length), {
    width: Math.max(width, 260),
    height,
    form: "strip",
  }),
);
const runs = ({ state }: MachineView) => state === "runs" || state === "stranger";
const clusters = $derived(
  [...new Set(machines.filter(runs).map(({ clusterId }) => clusterId))].map((id) => {
    const here = machines.flatMap((machine, at) => (runs(machine) && machine.clusterId === id ? [at] : []));
    const { runningCount, memberCount } = machines[here[0]!]!;
    return { id, places: here.map((at) => layout.places[at]!), quorum: isQuorum(runningCount, memberCount) };
  }),
);
const disc = $derived(layout.discRadius);
const pad = $derived(WATER_PAD * 0.8 * layout.scale);
const label = (side: string) => {
  const beside = pad + 8;
  if (side === "left") return { x: -beside, y: -2, anchor: "end" };
  if (side === "right") return { x: beside, y: -2, anchor: "start" };
  return { x: 0, y: side === "above" ? -pad - 24 : pad + 16, anchor: "middle" };
};
</script>

<div class="picture mb-8" style:height="{height}px" bind:clientWidth={width}>
  <svg
    {width}
    {height}
    viewBox="0 0 {width} {height}"
    role="img"
    aria-label={machines.map(({ name, state }) => `${name}: ${words.states[state]}`).join("; ")}>
    {#each clusters as { id, places, quorum } (id)}<QuorumArea {places} {pad} {quorum} />{/each}
    {#each machines as machine, at (machine.dataDir)}
      {@const { x, y, labelSide } = layout.places[at]!}
      {@const place = label(labelSide)}
      <g transform="translate({x} {y})" data-machine={machine.name} data-state={machine.state}>
        {#if machine.state === "proxy"}<rect
            x={-disc * 0.8}
            y={-disc * 0.8}
            width={disc * 1.6}
            height={disc * 1.6}
            rx="5" />{:else}<circle r={disc} />{/if}
        {#if machine.state === "refused"}<path
            d="M{-disc * 0.3} {-disc * 0.3}l{disc * 0.6} {disc * 0.6}m0 {-disc * 0.6}l{-disc * 0.6} {disc *
              0.6}" />
        {:else if machine.state === "stranger"}<text class="mark" text-anchor="middle" y="7">?</text>{/if}
        <text class="name" text-anchor={place.anchor} x={place.x} y={place.y}>{machine.name}</text>
        {#if width >= STATES_WIDTH_MIN}<text
            class="state"
            text-anchor={place.anchor}
            x={place.x}
            y={place.y + 17}>
            {words.states[machine.state]}
          </text>{/if}
      </g>
    {/each}
  </svg>
</div>

<style>
circle,
rect {
  fill: var(--panel);
  stroke: var(--ink-4);
  stroke-width: 1.5;
  stroke-dasharray: 4 4;
}
path {
  fill: none;
  stroke: var(--ink-2);
  stroke-width: 2.5;
  stroke-linecap: round;
}
[data-state="runs"] circle,
[data-state="stranger"] circle {
  stroke: var(--ink);
  stroke-width: 3;
  stroke-dasharray: none;
}
[data-state="registered"] circle,
[data-state="proxy"] rect {
  stroke: var(--ink);
  stroke-dasharray: none;
}
text {
  fill: var(--ink-2);
  font-size: var(--t-sm);
}
.name {
  fill: var(--ink);
  font-weight: var(--w-bold);
}
.mark {
  fill: var(--ink);
  font-size: var(--t-xl);
  font-weight: var(--w-bold);
}
</style>
