<script lang="ts">
// The marks in one row: where its log conflicts, the cells that the current step compares, and the leader's
// progress. The next index is always shown for a follower that lags or differs.
import type { LogIndex } from "#core/base/ids.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import { type CellSize, COLUMN_GAP } from "#web/watch/drawings/log/log_layout.ts";
import type { Row } from "#web/watch/drawings/log/log_rows.ts";

let { row, xOf, size }: { row: Row; xOf: (index: LogIndex) => number; size: CellSize } = $props();

const page = getPage();
const { display } = getSession();
const { width, height } = $derived(size);
const { progress, conflictIndex } = $derived(row);
const cells = $derived(display.caption?.cells);
const edgeOf = (index: LogIndex) => xOf(index) - COLUMN_GAP / 2;
</script>

<g class="click-through">
  {#if conflictIndex !== null}<path class="parting" d="M{edgeOf(conflictIndex)} -2V{height + 3}" />{/if}
  {#if cells?.members.includes(row.id)}
    <rect
      class="compared"
      data-compared={cells.first}
      x={edgeOf(cells.first)}
      y="-2"
      width={xOf(cells.last + 1) - xOf(cells.first)}
      height={height + 4}
      rx="5" />
  {/if}
  {#if progress?.isRepair}
    {const slot = $derived(row.slots?.find(({ column }) => column.first === progress.next))}
    {const x = $derived(Math.min(xOf(progress.next), xOf(Infinity) - width))}
    <g data-next={progress.next}>
      <path class="ink-fill" d="M{edgeOf(progress.next)} {height - 5}l6 8h-12z" />
      <!-- Above the cell, if that holds something. -->
      <text
        class="halo size-xs extra-bold text-middle"
        x={x + width / 2}
        y={slot?.kind === "empty" ? height / 2 + 4 : 2}>
        {page.text.matrix.next}
      </text>
    </g>
  {/if}
  {#if progress && page.settings.allControls}
    <circle class="match-mark" cx={edgeOf(progress.match + 1) - 3} cy={height + 1} r="3.2" />
    {#if !progress.isRepair}<path
        class="next-mark"
        d="M{edgeOf(progress.next) + 1} {height + 4}l4-5l4 5Z" />{/if}
  {/if}
</g>

<style>
.parting {
  stroke: var(--ink);
  stroke-width: 3;
}
.compared {
  fill: none;
  stroke: var(--accent);
  stroke-width: 4;
  filter: drop-shadow(0 0 4px var(--accent));
}
</style>
