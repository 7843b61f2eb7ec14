<script lang="ts">
// A line between the log's rows: a partition, the bracket under what is committed, or the first conflict.
import type { LogIndex } from "#core/base/ids.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { wordWidth } from "#web/kit/geometry/text_fit.ts";
import { COLUMN_GAP } from "./log_layout.ts";
import type { Line } from "./log_lines.ts";

let { line, xOf }: { line: Exclude<Line, { kind: "row" }>; xOf: (index: LogIndex) => number } = $props();

const page = getPage();
const text = $derived(page.text.matrix);
const right = $derived(xOf(Infinity) - COLUMN_GAP);
</script>

{#if line.kind === "wall"}
  <path class="wall-row-bed" d="M4 4.5H{right}" />
  <path class="wall-row-tick" d="M4 4.5H{right}" />
{:else if line.kind === "commit"}
  <g data-committed={line.index}>
    <path class="ink-line" d="M{xOf(1) + 1} -3V3H{xOf(line.index + 1) - COLUMN_GAP - 1}V-3" />
    {#if line.hasLabel}<text class="lane-label" x={xOf(1)} y="17">{text.committedUpTo(line.index)}</text>{/if}
  </g>
{:else}
  {const { kind, index } = $derived(line.conflict)}
  {const label = $derived(text.conflict[kind](index))}
  {const x = $derived(xOf(index) - COLUMN_GAP / 2)}
  <!-- The label begins at the pointer, or as far right as it fits. -->
  {const labelX = $derived(Math.max(2, Math.min(x - 5, right - wordWidth(label, 13))))}
  <g data-conflict={index}>
    <path class="ink-fill" d="M{x - 1.5} -4h3v9h-3z" />
    <text class="lane-label" x={labelX} y="17">{label}</text>
  </g>
{/if}
