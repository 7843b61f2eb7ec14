<script lang="ts">
// An entry on the stage, drawn as its cell in the log, with its centre at the origin.
import type { EntrySafety } from "#core/member/view/view.ts";
import { chipSize } from "../geometry/disc_parts.ts";

interface Props {
  /** Empty for a chip that is too small for text. */
  label: string;
  /** Null before a leader has appended it. */
  term: number | null;
  safety: EntrySafety;
  /** Draws the chip as the top of a stack of entries. */
  stacked?: boolean;
  small?: boolean;
}
let { label, term, safety, stacked = false, small = false }: Props = $props();

const { width, height, fontSize } = $derived(chipSize(label || "  ", small));
</script>

<g class={term === null ? "termless" : `t${term % 6}`}>
  {#if stacked}<rect
      class="cell {safety}"
      x={3 - width / 2}
      y={-3 - height / 2}
      {width}
      {height}
      rx="3" />{/if}
  <rect class="knock" x={-width / 2} y={-height / 2} {width} {height} rx="3" />
  <rect class="cell {safety}" x={-width / 2} y={-height / 2} {width} {height} rx="3" />
  {#if label}<text
      class={["mono extra-bold text-middle", { on: safety === "committed" || safety === "applied" }]}
      y={fontSize * 0.33}
      style:font-size="{fontSize}px">
      {label}
    </text>{/if}
</g>

<style>
.termless {
  --hue: var(--panel);
}
.knock {
  fill: var(--panel);
  stroke: var(--panel);
  stroke-width: 5;
}
text.on {
  fill: var(--hue-ink);
}
</style>
