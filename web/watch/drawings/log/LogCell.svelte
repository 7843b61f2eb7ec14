<script lang="ts">
// One member's copy of one entry, as in Figure 6 of the Raft paper: the term above the command. The hue is the
// term. The border shows how safe the entry is, as far as that member knows.
import type { LogCell } from "#core/member/view/view.ts";
import { type CellSize, TWO_LINES_HEIGHT_MIN } from "./log_layout.ts";

interface Props {
  readonly cell: LogCell;
  readonly command: string;
  readonly size: CellSize;
  /** In a low and wide cell, the term has a compartment of its own beside the command. */
  readonly termBox?: { readonly label: string; readonly width: number };
}
let { cell, command, size, termBox }: Props = $props();

const INSET = 0.8;
const { width, height } = $derived(size);
const isFilled = $derived(cell.safety === "committed" || cell.safety === "applied");
const hasCommand = $derived(height >= TWO_LINES_HEIGHT_MIN);
</script>

<g class="t{cell.term % 6} log-cell" data-safety={cell.safety} data-index={cell.index}>
  <rect
    class="cell {cell.safety}"
    x={INSET}
    y={INSET}
    width={width - 2 * INSET}
    height={height - 2 * INSET}
    rx="3" />
  {#if termBox}
    <path class={["divider", { on: isFilled }]} d="M{termBox.width} {INSET}V{height - INSET}" />
    <text class={["cell-op term-label", { on: isFilled }]} x={termBox.width / 2 + INSET} y={height / 2 + 4}>
      {termBox.label}
    </text>
    <text class={["cell-term command", { on: isFilled }]} x={(termBox.width + width) / 2} y={height / 2 + 4}>
      {command}
    </text>
  {:else}
    {#if cell.safety === "applied"}<path class="cell-corner" d="M{width - 8} 1h7v7Z" />{/if}
    <text class={["cell-term", { on: isFilled }]} x={width / 2} y={height / 2 + (hasCommand ? -2 : 4.5)}>
      {cell.term}
    </text>
    {#if hasCommand}<text class={["cell-op", { on: isFilled }]} x={width / 2} y={height / 2 + 11}>
        {command}
      </text>{/if}
  {/if}
</g>

<style>
.divider {
  stroke: var(--ink);
}
.divider.on {
  stroke: var(--hue-ink);
}
.log-cell text:is(.term-label, .command) {
  font-size: var(--t-mark);
}
</style>
