<script lang="ts">
// A member's just-overwritten entries: they are struck through in their columns, then fade to show the new ones.
import { untrack } from "svelte";
import type { LogCell as LogCellView } from "#core/member/view/view.ts";
import { replacedIn } from "./replaced_entries.ts";
import { getSession } from "../session.svelte.ts";
import LogCell from "./LogCell.svelte";

interface Props {
  log: readonly LogCellView[];
  /** The left edge of an index's column. */
  xOf: (index: number) => number;
  y: number;
  width: number;
  height: number;
  labelOf: (cell: LogCellView) => string;
  title: string;
}
let { log, xOf, y, width, height, labelOf, title }: Props = $props();

/** Real milliseconds for which they are shown. */
const SHOWN_MS = 2000;
const COUNT_MAX = 4;
const session = getSession();
let cells: readonly LogCellView[] = $state.raw([]);
let before: { readonly log: readonly LogCellView[]; readonly run: unknown } | null = null;

// Switching runs or seeking changes the logs without overwriting anything. The logs lag behind such a switch,
// so the run is read only when they update.
$effect(() => {
  void session.logFrame;
  untrack(() => {
    const now = { log, run: session.player.isPast ? null : session.player.lane };
    const isSame = now.run !== null && now.run === before?.run;
    const replaced = isSame && before!.log !== now.log ? replacedIn(before!.log, now.log) : [];
    if (!isSame || replaced.length > 0) cells = replaced.slice(0, COUNT_MAX);
    before = now;
  });
});
$effect(() => {
  if (cells.length === 0) return;
  const timer = setTimeout(() => (cells = []), SHOWN_MS);
  return () => clearTimeout(timer);
});
</script>

{#each cells as cell (`${cell.index} ${cell.term}`)}
  {@const x = xOf(cell.index)}
  <g class="replaced click-through" style:--shown="{SHOWN_MS}ms" data-replaced={cell.index}>
    <rect {x} {y} {width} {height} />
    <LogCell cell={{ ...cell, safety: "memory" }} label={labelOf(cell)} {x} {y} {width} {height} {title} />
    <path d="M{x - 1} {y + height - 2}L{x + width + 1} {y + 2}" />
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
