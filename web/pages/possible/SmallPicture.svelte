<script lang="ts">
// Logs as rows of small coloured cells with their terms.
import type { Terms } from "#core/teaching/possible/picture.ts";
import LogStrip from "../../kit/LogStrip.svelte";

interface Props {
  logs: readonly Terms[];
  /** Row labels, if any. */
  names?: readonly string[];
  /** The rows whose logs are not shown. */
  hidden?: readonly number[];
  /** The cells to outline, as zero-based [member, entry] pairs. */
  changed?: readonly (readonly [number, number])[];
  size?: number;
  /** Without the numbers of the terms, where cells are too small for them. */
  plain?: boolean;
}
let { logs, names, hidden = [], changed = [], size = 22, plain = false }: Props = $props();

const left = $derived(names === undefined ? 1 : 48);
const width = $derived(left + Math.max(1, ...logs.map((log) => log.length)) * (size + 3) + 2);
</script>

<svg {width} height={logs.length * size + 4} aria-hidden="true">
  {#each logs as log, row (row)}
    {#if names}<text class="size-xs" x="0" y={row * size + size / 2 + 5}>{names[row]}</text>{/if}
    {const cells = $derived(
      log.map((term, at) => ({
        term,
        isMarked: changed.some(([member, entry]) => member === row && entry === at),
      })),
    )}
    <LogStrip {cells} x={left} y={row * size + 2} width={size} height={size - 3} numbered={!plain} />
    {#if log.length === 0}<text class="size-xs" x={left + 6} y={row * size + size / 2 + 5}>
        {hidden.includes(row) ? "?" : "–"}
      </text>{/if}
  {/each}
</svg>

<style>
svg {
  --strip-edge: var(--ink);
}
text {
  font-weight: var(--w-bold);
}
@media print {
  text {
    fill: #000;
  }
}
</style>
