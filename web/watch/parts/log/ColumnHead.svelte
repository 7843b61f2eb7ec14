<script lang="ts">
// A column's header: its index or range and, with all controls, the number of disks that hold its entry.
// Pressing it follows the entry, or opens the fold.
import { getPage } from "#web/app/page.svelte.ts";
import { axisWordWidth } from "#web/kit/geometry/text_fit.ts";
import { getSession } from "#web/watch/state/session.ts";
import { COLUMN_GAP, type LogLayout } from "#web/watch/drawings/log/log_layout.ts";
import { diskCountAt } from "#web/watch/drawings/log/log_slots.ts";
import type { PlacedColumn } from "#web/watch/drawings/log/log_widths.ts";

interface Props {
  readonly column: PlacedColumn;
  readonly layout: LogLayout;
  readonly showsCount: boolean;
  /** Null if there is nothing to follow or to open. */
  readonly onpress: (() => void) | null;
}
let { column, layout, showsCount, onpress }: Props = $props();

const page = getPage();
const { display, selection } = getSession();
const text = $derived(page.text.matrix);
const { first, last, kind } = $derived(column);
const width = $derived(column.width - COLUMN_GAP);
const isEntry = $derived(kind === "entry");
const heading = $derived.by(() => {
  const range = first === last ? `${first}` : `${first}–${last}`;
  return first === last || axisWordWidth(range) <= width ? range : `…${last}`;
});
const disks = $derived.by(() => {
  if (!showsCount || !isEntry) return null;
  const frame = display.frame;
  // After these, entries with the same index and term can differ.
  return frame.forced || frame.hasLostDisk ? null : diskCountAt(first, frame, display.connectivity.needed);
});
const count = $derived(
  disks && `${disks.isAtLeast ? "≥" : ""}${disks.count}/${display.topology.members.length}`,
);
const action = $derived(isEntry ? text.follow(first) : text.unfold(first, last));

function pressByKey(event: KeyboardEvent): void {
  if (event.key !== "Enter" && event.key !== " ") return;
  event.preventDefault();
  event.stopPropagation();
  onpress?.();
}
</script>

<g class="text-middle" aria-hidden="true">
  <text class="axis" x={width / 2} y="14">{heading}</text>
  {#if disks}<text class={["axis", { quorum: disks.isQuorum }]} x={width / 2} y="29">{count}</text>{/if}
</g>
{#if onpress}
  <rect
    class="clickable"
    {width}
    y="1"
    height={layout.headHeight - 2}
    rx="4"
    role="button"
    tabindex="0"
    aria-pressed={isEntry ? selection.followed?.index === first : undefined}
    aria-label={count ? `${action}: ${count}` : action}
    data-column={isEntry ? first : undefined}
    onclick={onpress}
    onkeydown={pressByKey} />
{/if}

<style>
rect {
  fill: transparent;
  outline: none;
}
rect:is(:hover, [aria-pressed="true"]) {
  fill: var(--accent);
  fill-opacity: 0.12;
}
rect:focus-visible {
  stroke: var(--focus);
  stroke-width: 2;
}
text.quorum {
  fill: var(--ink);
  font-weight: 700;
}
</style>
