<script lang="ts">
// Keys by revisions, as one member has applied them. A line marks the member's own revision.
import { keyLanes } from "./key_lanes.ts";
import { fitLabel } from "#web/kit/geometry/text_fit.ts";
import type { KeyVersion } from "./key_lanes.ts";
import type { PanelStrings } from "#web/text/panels_en.ts";

interface Props {
  versions: readonly KeyVersion[];
  /** Revision of this member, and of the cluster. */
  applied: number;
  newest: number;
  /** Term in which a revision was written; undefined where that is not known. */
  termOf: (revision: number) => number | undefined;
  selected: string | null;
  name: string;
  text: PanelStrings["keys"];
  onselect: (key: string) => void;
}
let { versions, applied, newest, termOf, selected, name, text, onselect }: Props = $props();

const NAME_WIDTH = 76;
const COLUMN = 20;
const ROW = 27;
let width = $state(284);
const columns = $derived(Math.max(3, Math.floor((width - NAME_WIDTH - 8) / COLUMN)));
const picture = $derived(keyLanes(versions, { newest, applied, columns, rows: 9 }));
const height = $derived(24 + picture.lanes.length * ROW + 20);
const x = (column: number) => NAME_WIDTH + column * COLUMN + COLUMN / 2;
const lineX = $derived(x(applied - (picture.revisions[0] ?? 0)) + COLUMN / 2);
</script>

<div class="can-shrink" bind:clientWidth={width}>
  <svg {width} {height} viewBox="0 0 {width} {height}" role="img" aria-label={text.lanes}>
    <text class="axis" x="0" y="14">{text.keyHead}</text>
    {#each picture.revisions as revision, column (revision)}
      <text class={["axis", { here: revision === applied }]} x={x(column)} y="14" text-anchor="middle">
        {revision}
      </text>
    {/each}
    {#each picture.lanes as lane, row (lane.key)}
      {const y = $derived(24 + row * ROW)}
      {#if lane.key === selected}<rect
          class="wash-fill"
          x="-4"
          {y}
          width={width + 8}
          height={ROW}
          rx="4" />{/if}
      <path class="rule grid-line" d="M0 {y + ROW}H{width}" />
      {#each lane.lives as life, at (at)}<path
          class="life"
          d="M{Math.max(x(life.from), NAME_WIDTH)} {y + ROW / 2}H{x(life.to) - COLUMN / 2}" />{/each}
      {#each lane.cells as { version, column } (version.revision)}
        {const term = $derived(termOf(version.revision))}
        {const half = $derived(10)}
        <g class={term === undefined ? "" : `t${term % 6}`}>
          <title>
            {text.versionTitle({
              key: version.key,
              value: version.value,
              revision: version.revision,
              version: version.version,
            })}
          </title>
          {#if version.value === null}
            <path class="end" d="M{x(column) - 4} {y + 9}l8 9m0 -9l-8 9" />
          {:else}
            <rect
              class="cell {term === undefined ? 'snapshot' : 'applied'}"
              x={x(column) - half + 1}
              y={y + 4}
              width={half * 2 - 2}
              height={ROW - 8}
              rx="3" />
            <text
              class={["cell-op", { on: term !== undefined }]}
              x={x(column)}
              y={y + ROW / 2 + 4}
              text-anchor="middle">
              {fitLabel(version.value, 2)}
            </text>
          {/if}
        </g>
      {/each}
      <foreignObject x="0" y={y + 1} width={NAME_WIDTH - 4} height={ROW - 2}>
        <button
          type="button"
          class="truncate full-width"
          aria-pressed={lane.key === selected}
          onclick={() => onselect(lane.key)}>
          {lane.key}
        </button>
      </foreignObject>
    {/each}
    {#if picture.revisions.length > 0 && picture.lanes.length > 0}
      <path class="applied" d="M{lineX} 18V{height - 18}" />
      <text
        class="said chart-label"
        x={Math.min(Math.max(lineX, 70), width - 60)}
        y={height - 5}
        text-anchor="middle">
        {text.appliedBy(name)}
      </text>
    {/if}
  </svg>
</div>
{#if picture.hiddenCount > 0}<p class="small-label">{text.moreKeys(picture.hiddenCount)}</p>{/if}

<style>
.axis.here {
  font-weight: 700;
  fill: var(--ink);
}
.life {
  stroke: var(--ink-2);
  stroke-width: 1.25;
}
.end {
  stroke: var(--ink-3);
  stroke-width: 1.5;
  fill: none;
}
.applied {
  stroke: var(--ink);
  stroke-width: 2;
}
button {
  height: 100%;
  font: var(--t-xs)/20px var(--font-mono);
}
[aria-pressed="true"] {
  font-weight: 700;
}
</style>
