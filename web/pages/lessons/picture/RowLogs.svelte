<script lang="ts">
// The few log entries that a step is about, in a column under each member.
import type { LogIndex, MemberId } from "#core/base/ids.ts";
import { entryLabel } from "#core/cluster/frame/reading.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { fitLabel } from "#web/watch/log/log_window.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/session.svelte.ts";
import { entryWords } from "#web/watch/log/entry_words.ts";
import type { LearnStrings } from "../en.ts";
import { isLost, type LogColumn } from "./groups.ts";
import type { RowLayout } from "./row_layout.ts";

interface Props {
  readonly columns: readonly LogColumn[];
  /** The index of each row, with null for folded rows. Null for columns of writes, which have no common rows. */
  readonly indexes: readonly (LogIndex | null)[] | null;
  readonly acknowledged: ReadonlySet<string>;
  readonly xs: ReadonlyMap<MemberId, number>;
  readonly layout: RowLayout;
  readonly text: LearnStrings["picture"];
}
let { columns, indexes, acknowledged, xs, layout, text }: Props = $props();
const page = getPage();
const session = getSession();
const STATES = { memory: "writing", disk: "stored", committed: "committed", applied: "committed" } as const;

const { frame } = $derived(session);
const { isCompact } = $derived(layout);
const [pitch, gap, letterWidth] = $derived(isCompact ? [20, 3, 6] : [32, 5, 8]);
const width = $derived(Math.min(layout.slotWidth - 2 * gap, indexes ? 170 : 128));
/** The room for the term, at the left of a cell. */
const termWidth = $derived(indexes ? 2 * letterWidth + 2 : 0);
const rowCount = $derived(Math.max(...columns.map(({ cells }) => cells.length)));
const description = $derived(
  columns
    .map(({ name, cells }) => {
      const entries = cells.filter((cell) => cell !== null).map(describe);
      return page.text.about(name, entries.join(", ") || "–");
    })
    .join("; "),
);

function labelOf(cell: LogCell | "snapshot"): string {
  if (cell === "snapshot") return text.snapshot;
  return entryWords({ ...cell, label: entryLabel(frame, cell.label) }, page.language).short;
}

function describe(cell: LogCell | "snapshot"): string {
  return cell === "snapshot" ? text.snapshot : text.entry(labelOf(cell), cell.term, STATES[cell.safety]);
}
</script>

{#snippet entryCell({ cells, deciding }: LogColumn, row: number)}
  {@const cell = cells[row]!}
  {@const entry = typeof cell === "object" ? cell : null}
  {@const safety = !indexes && acknowledged.has(entry!.label) ? "committed" : entry?.safety}
  <g
    class="t{(entry?.term ?? 0) % 6}"
    class:lost={entry !== null && isLost(frame, entry, acknowledged)}
    class:filled={safety === "committed" || safety === "applied"}>
    <rect
      class="cell {safety ?? cell ?? 'empty'}"
      x={-width / 2}
      y={(gap - pitch) / 2}
      {width}
      height={pitch - gap}
      rx="4" />
    {#if entry && entry.index === deciding}
      <rect
        class="deciding"
        x={-width / 2 - 1}
        y={(gap - pitch) / 2 - 1}
        width={width + 2}
        height={pitch - gap + 2}
        rx="5" />
    {/if}
    <!-- The texts count copies on disk, so an entry that is only in memory must not look like one. -->
    {#if safety === "memory"}<text class="member-note">{text.saving}</text>
    {:else if cell}
      {#if entry && termWidth > 0}<text x={gap - width / 2} text-anchor="start">t{entry.term}</text>{/if}
      <text class:bold={!isCompact} x={entry ? termWidth / 2 : 0}>
        {fitLabel(labelOf(cell), Math.floor((width - termWidth) / letterWidth))}
      </text>
    {/if}
  </g>
{/snippet}

{#if columns.some(({ cells }) => cells.some(Boolean))}
  {#if indexes}<p class="small-label mt-4">{text.logKey}</p>{/if}
  <svg
    class="full-width text-middle mt-4 no-shrink"
    class:compact={isCompact}
    height={rowCount * pitch + 4}
    role="img"
    aria-label={description}>
    {#each indexes ?? [] as index, row (row)}
      <text class="member-note" x="0" y={row * pitch + (pitch + gap) / 2} text-anchor="start">{index}</text>
    {/each}
    {#each columns as column (column.id)}
      {#each column.cells, row (row)}
        <g transform="translate({xs.get(column.id)} {row * pitch + (pitch + gap) / 2})">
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
