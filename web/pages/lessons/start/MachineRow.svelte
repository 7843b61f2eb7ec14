<script lang="ts">
// The machines in a row, with a box around each cluster. A machine has a term, and so a hue, only while Raft runs.
import DiscFace from "#web/kit/DiscFace.svelte";
import RoleBadge from "#web/kit/RoleBadge.svelte";
import type { RowLayout } from "../picture/row_layout.ts";
import type { StartStrings } from "./en.ts";
import { isRunningMember, type MachineGroup } from "./scene.ts";

let {
  groups,
  layout,
  text,
}: {
  readonly groups: readonly MachineGroup[];
  readonly layout: RowLayout;
  readonly text: StartStrings;
} = $props();

const OUTLINES = {
  ready: "unheard",
  refused: "stopped",
  registered: "follower",
  waiting: "pre-candidate",
  leader: "leader",
  follower: "follower",
  proxy: "follower",
  stopped: "stopped",
} as const;
/** A narrower box has room for the cluster's name only. */
const NOTE_WIDTH_MIN = 190;
const { radius, y, lineHeight, isCompact, boxes } = $derived(layout);
</script>

<svg role="none" class={["full-width no-shrink", { compact: isCompact }]} height={layout.height}>
  {#each groups as { letter, machines, memberCount }, at (at)}
    {const { left, right, xs } = $derived(boxes[at]!)}
    {const runningXs = $derived(xs.filter((_, place) => isRunningMember(machines[place]!)))}
    <g data-cluster={letter}>
      <rect
        class={["box", { none: letter === null, quorum: machines.some(({ state }) => state === "leader") }]}
        x={left + 0.5}
        y="0.5"
        width={right - left - 1}
        height={layout.height - 1}
        rx="12" />
      <text x={left + (isCompact ? 7 : 13)} y={isCompact ? 17 : 25}>
        {#if letter !== null}
          <tspan class="bold">{text.cluster(letter)}</tspan>
          {#if right - left >= NOTE_WIDTH_MIN}<tspan class="note member-note" dx="4">
              {text.running(runningXs.length, memberCount)}
            </tspan>{/if}
        {:else if groups.length === 1}<tspan class="member-note">{text.noCluster}</tspan>{/if}
      </text>
      {#if runningXs.length > 1}<path class="link busy" d="M{runningXs[0]} {y}H{runningXs.at(-1)}" />{/if}
      {#if letter !== null && groups[at + 1]?.letter}
        {const wall = $derived(`M${(right + boxes[at + 1]!.left) / 2} ${y - radius}v${2 * radius}`)}
        <g stroke-width={isCompact ? 8 : 12}>
          <path class="wall-bed" d={wall} /><path class="wall-tick" d={wall} stroke-dasharray="2 4" />
        </g>
      {/if}
      {#each machines as machine, place (machine.dataDir)}
        {const { name, state, stored } = $derived(machine)}
        {const outline = $derived(OUTLINES[state])}
        <g
          class="t{(stored?.term ?? 0) % 6} text-middle"
          transform="translate({xs[place]} {y})"
          role="img"
          aria-label="{name}, {text.states[state]}"
          data-machine={name}
          data-state={state}>
          {#if state === "proxy"}
            <rect
              class="outline follower"
              x={-radius}
              y={-radius}
              width={2 * radius}
              height={2 * radius}
              rx="8" />
            <path class="arrow" d="M10-5H-10l5-5M-10 5H10l-5 5" transform="scale({radius / 21})" />
          {:else}
            <DiscFace {radius} {outline} isUnheard={!isRunningMember(machine)} />
          {/if}
          {#if isRunningMember(machine)}
            <text class="note word" y={isCompact ? -3 : -7}>{text.term}</text>
            <text class="disc-number" y={isCompact ? 12 : 19}>{stored!.term}</text>
          {:else if state === "registered"}
            <path class="arrow" d="M-6-9H6L-6 9H6Z" transform="scale({radius / 21})" />
          {/if}
          {#if outline !== "unheard"}<RoleBadge
              role={outline}
              x={radius * 0.85}
              y={-radius * 0.8}
              scale={isCompact ? 0.8 : 1.2} />{/if}
          <text
            class={outline === "stopped" || state === "ready" ? "member-note" : "member-name"}
            y={radius + lineHeight + 2}>
            {name}
          </text>
          <text class="note member-note" y={radius + 2 * lineHeight + 1}>{text.states[state]}</text>
        </g>
      {/each}
    </g>
  {/each}
</svg>

<style>
.box {
  fill: var(--panel);
  stroke: var(--line-strong);
  transition: fill var(--d-slow);
}
.none {
  stroke-dasharray: 4 3;
}
.quorum {
  fill: var(--water);
  stroke: var(--water-line);
}
.note {
  font-size: var(--note-size);
}
.word {
  fill: var(--hue-ink);
}
.disc-number {
  font-size: var(--t-head);
}
.compact {
  --sw-leader: 3px;
}
.compact .disc-number {
  font-size: var(--t-sm);
}
</style>
