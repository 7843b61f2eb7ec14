<script lang="ts">
// Draws the few log entries that a lesson step is about, in a column under each member. The columns either share
// their rows, one for each log index, or list each member's latest writes.
import type { LogIndex, MemberId } from "#core/base/ids.ts";
import { entryLabel } from "#core/cluster/frame/reading.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { fitLabel } from "#web/kit/geometry/text_fit.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/session.svelte.ts";
import type { LearnStrings } from "../en.ts";
import { isLost, type LogColumn } from "./groups.ts";
import type { RowLayout } from "./row_layout.ts";

interface Props {
  readonly columns: readonly LogColumn[];
  /** The index of each row, with null for folded rows. Null for columns of writes, which have no common rows. */
  readonly indexes: readonly (LogIndex | null)[] | null;
  /** The labels, such as "x=1", of the writes whose success a client was told. */
  readonly acknowledged: ReadonlySet<string>;
  /** The x coordinate of each member. */
  readonly xs: ReadonlyMap<MemberId, number>;
  readonly layout: RowLayout;
  readonly text: LearnStrings["picture"];
}
let { columns, indexes, acknowledged, xs, layout, text }: Props = $props();
const page = getPage();
const session = getSession();

/** What a screen reader is told for each `safety` of an entry, which says how far the entry has come. */
const STATES = { memory: "writing", disk: "stored", committed: "committed", applied: "committed" } as const;
/** In pixels. A row's height includes the gap between two cells. */
const WIDE_SIZES = { rowHeight: 32, gap: 5, letterWidth: 8 };
const COMPACT_SIZES = { rowHeight: 20, gap: 3, letterWidth: 6 };
/** The classes `t0` to `t5` give each term its colour. */
const TERM_COLOUR_COUNT = 6;

const { frame } = $derived(session);
const { isCompact } = $derived(layout);
const { rowHeight, gap, letterWidth } = $derived(isCompact ? COMPACT_SIZES : WIDE_SIZES);
const cellWidthMax = $derived(indexes ? 170 : 128);
const cellWidth = $derived(Math.min(layout.slotWidth - 2 * gap, cellWidthMax));
const cellHeight = $derived(rowHeight - gap);
/** The room for the term, at the left of a cell. */
const termWidth = $derived(indexes ? 2 * letterWidth + 2 : 0);
const labelLengthMax = $derived(Math.floor((cellWidth - termWidth) / letterWidth));
const rowCount = $derived(Math.max(...columns.map(({ cells }) => cells.length)));
const hasEntries = $derived(columns.some(({ cells }) => cells.some(Boolean)));
const description = $derived(columns.map(describeColumn).join("; "));

function centreYOf(row: number): number {
  return row * rowHeight + (rowHeight + gap) / 2;
}

/** In columns of writes, an acknowledged write is drawn as committed under every member that has it. */
function drawnSafetyOf(entry: LogCell | null): LogCell["safety"] | undefined {
  const isAcknowledgedWrite = !indexes && acknowledged.has(entry!.label);
  return isAcknowledgedWrite ? "committed" : entry?.safety;
}

function labelOf(cell: LogCell | "snapshot"): string {
  if (cell === "snapshot") return text.snapshot;
  return cell.internal ? page.text.matrix.words[cell.internal.kind] : entryLabel(frame, cell.label);
}

function describeColumn({ name, cells }: LogColumn): string {
  const entries = cells.filter((cell) => cell !== null).map(describeCell);
  return page.text.about(name, entries.join(", ") || "–");
}

function describeCell(cell: LogCell | "snapshot"): string {
  return cell === "snapshot" ? text.snapshot : text.entry(labelOf(cell), cell.term, STATES[cell.safety]);
}
</script>

{#snippet entryCell({ cells, deciding }: LogColumn, row: number)}
  {@const cell = cells[row]!}
  {@const entry = typeof cell === "object" ? cell : null}
  {@const safety = drawnSafetyOf(entry)}
  <g
    class="t{(entry?.term ?? 0) % TERM_COLOUR_COUNT}"
    class:lost={entry !== null && isLost(frame, entry, acknowledged)}
    class:filled={safety === "committed" || safety === "applied"}>
    <rect
      class="cell {safety ?? cell ?? 'empty'}"
      x={-cellWidth / 2}
      y={-cellHeight / 2}
      width={cellWidth}
      height={cellHeight}
      rx="4" />
    <!-- Outlines the entry because of which the member refused its vote. -->
    {#if entry && entry.index === deciding}
      <rect
        class="deciding"
        x={-cellWidth / 2 - 1}
        y={-cellHeight / 2 - 1}
        width={cellWidth + 2}
        height={cellHeight + 2}
        rx="5" />
    {/if}
    <!-- The lesson's texts count copies on disk, so an entry that is only in memory must not look like one. -->
    {#if safety === "memory"}<text class="member-note">{text.saving}</text>
    {:else if cell}
      {#if entry && termWidth > 0}<text x={gap - cellWidth / 2} text-anchor="start">t{entry.term}</text>{/if}
      <text class:bold={!isCompact} x={entry ? termWidth / 2 : 0}>
        {fitLabel(labelOf(cell), labelLengthMax)}
      </text>
    {/if}
  </g>
{/snippet}

{#if hasEntries}
  {#if indexes}<p class="small-label mt-4">{text.logKey}</p>{/if}
  <svg
    class="full-width text-middle mt-4 no-shrink"
    class:compact={isCompact}
    height={rowCount * rowHeight + 4}
    role="img"
    aria-label={description}>
    {#each indexes ?? [] as index, row (row)}
      <text class="member-note" x="0" y={centreYOf(row)} text-anchor="start">{index}</text>
    {/each}
    {#each columns as column (column.id)}
      {#each column.cells, row (row)}
        <g transform="translate({xs.get(column.id)} {centreYOf(row)})">
          {#if indexes?.[row] === null}<text class="member-note">⋮</text>
          {:else}{@render entryCell(column, row)}{/if}
        </g>
      {/each}
    {/each}
  </svg>
{/if}

<style>
text {
  font-size: var(--t-md);
  dominant-baseline: central;
}
.compact text {
  font-size: var(--t-mark);
}
.filled text {
  fill: var(--hue-ink);
}
.deciding {
  fill: none;
  stroke: var(--accent);
  stroke-width: 3;
}
.lost rect {
  fill: var(--violation-wash);
  stroke: var(--violation);
  stroke-dasharray: none;
}
.lost text {
  fill: var(--violation-ink);
}
</style>
