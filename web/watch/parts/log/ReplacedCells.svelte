<script lang="ts">
// A member's just-overwritten entries: they are struck through in their columns, then fade to show the new ones.
import { untrack } from "svelte";
import { fitLabel, wordWidth } from "#web/kit/geometry/text_fit.ts";
import { replacedIn } from "./replaced_entries.ts";
import { getSession } from "#web/watch/state/session.ts";
import { CELL_FONT_SIZE, cellSize } from "#web/watch/drawings/log/log_layout.ts";
import type { Row, RowSlot } from "#web/watch/drawings/log/log_rows.ts";
import LogCell from "#web/watch/drawings/log/LogCell.svelte";

let { row, xOf, height }: { row: Row; xOf: (index: number) => number; height: number } = $props();

type DrawnEntry = Extract<RowSlot, { kind: "entry" }>;

/** Real milliseconds for which they are shown. */
const SHOWN_MS = 2000;
const { display, page, player } = getSession();
let cells: readonly DrawnEntry[] = $state.raw([]);
let before: { readonly entries: readonly DrawnEntry[]; readonly run: unknown } | null = null;
/** An entry that has been folded since has no place to be struck through. */
const drawn = $derived(
  cells.flatMap(({ cell, text }) => {
    const slot = row.slots?.find(({ column }) => column.first === cell.index && column.last === cell.index);
    return slot ? [{ cell, text, column: slot.column }] : [];
  }),
);

// Switching runs or seeking changes the logs without overwriting anything. The logs lag behind such a switch,
// so the run is read only when they update.
$effect(() => {
  const log = display.frame.members.find(({ id }) => id === row.id)?.view?.log ?? [];
  untrack(() => {
    const entries = row.slots?.filter((slot) => slot.kind === "entry") ?? [];
    const now = { entries, run: player.isPast ? null : player.lane };
    const isSame = now.run !== null && now.run === before?.run;
    const replaced = isSame
      ? replacedIn(
          before!.entries.map(({ cell }) => cell),
          log,
        )
      : [];
    if (!isSame) cells = [];
    else if (replaced.length > 0) cells = before!.entries.slice(-replaced.length);
    before = now;
  });
});
$effect(() => {
  if (cells.length === 0) return;
  const timer = setTimeout(() => (cells = []), SHOWN_MS);
  return () => clearTimeout(timer);
});
</script>

{#each drawn as { cell, text, column } (`${cell.index} ${cell.term}`)}
  {const size = $derived(cellSize(column, height))}
  {const command = $derived(fitLabel(text, Math.floor(size.width / wordWidth("x", CELL_FONT_SIZE))))}
  <g
    class="replaced click-through"
    transform="translate({xOf(cell.index)} 0)"
    style:--shown="{SHOWN_MS}ms"
    data-replaced={cell.index}>
    <title>{page.text.matrix.replaced}</title>
    <rect width={size.width} height={size.height} />
    <LogCell cell={{ ...cell, safety: "memory" }} {command} {size} />
    <path d="M-1 {size.height - 2}L{size.width + 1} 2" />
  </g>
{/each}

<style>
.replaced {
  animation: leave var(--d-slow) var(--e-inout) calc(var(--shown) - var(--d-slow)) forwards;
}
@keyframes leave {
  to {
    opacity: 0;
  }
}
rect {
  fill: var(--panel);
}
path {
  stroke: var(--ink);
  stroke-width: 1.75;
}
</style>
