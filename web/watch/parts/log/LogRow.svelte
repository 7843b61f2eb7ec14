<script lang="ts">
// One member's row of the log: its disc and name, its slots, and the marks of a repair.
import type { LogIndex } from "#core/base/ids.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { fitName, unitCount, wordWidth } from "#web/kit/geometry/text_fit.ts";
import SmallDisc from "#web/kit/SmallDisc.svelte";
import { getSession } from "#web/watch/state/session.ts";
import { writesIn } from "#web/watch/model/write_progress.ts";
import type { Column } from "#web/watch/drawings/log/log_columns.ts";
import { cellSize, type LogLayout, NAME_LENGTH_MAX } from "#web/watch/drawings/log/log_layout.ts";
import { type Row, withOneSnapshot } from "#web/watch/drawings/log/log_rows.ts";
import LogSlot from "./LogSlot.svelte";
import RepairMarks from "./RepairMarks.svelte";
import ReplacedCells from "./ReplacedCells.svelte";
import ReportedRow from "#web/watch/drawings/log/ReportedRow.svelte";

interface Props {
  readonly row: Row;
  readonly layout: LogLayout;
  readonly xOf: (index: LogIndex) => number;
  readonly onpress: (column: Column, cell?: LogCell) => void;
}
let { row, layout, xOf, onpress }: Props = $props();

const page = getPage();
const { display, selection } = getSession();
const { namesX, cellsX, cellHeight: height } = $derived(layout);
const comingIndexes = $derived.by(() => {
  const { flights, members } = display.frame;
  const arriving = display.tooFast ? [] : flights.filter(({ to, dropped }) => to === row.id && !dropped);
  return arriving.flatMap((flight) => writesIn(flight, members)).map(({ index }) => index);
});
const name = $derived(fitName(row.name, NAME_LENGTH_MAX));
/** The layout estimates a name's width. A long one can exceed that by more than the gap before the cells. */
const nameFit = $derived(
  unitCount(name) > 7 ? { textLength: wordWidth(name, 13), lengthAdjust: "spacingAndGlyphs" } : {},
);
</script>

{#if selection.name === row.name}
  <rect class="wash-fill" x={namesX} y="-1" width={cellsX - namesX - 2} height={height + 2} rx="5" />
{/if}
<SmallDisc disc={row.disc} x={namesX + 13} y={height / 2} radius={9.5} />
<text class="lane-label" x={namesX + 27} y={height / 2 + (row.isOlder ? -1 : 4.5)} {...nameFit}>{name}</text>
{#if row.isOlder}<text class="axis" x={namesX + 27} y={height / 2 + 11} data-older>
    {page.text.matrix.older}
  </text>{/if}
{#if row.slots === null}
  {const width = $derived(layout.width - cellsX)}
  <ReportedRow
    log={row.report ?? { words: [page.text.matrix.unreported], beyond: null }}
    x={cellsX}
    {width}
    {height}
    barWidth={row.report?.beyond ? Math.min(xOf(row.report.applied + 1) - cellsX, width - 10) : 0} />
{:else}
  <!-- By place: under load or on a seek every index changes, and building all cells anew is slow. By kind too:
       on a resize, Svelte can update a cell's own blocks before the branch that would have removed that cell. -->
  {#each withOneSnapshot(row.slots) as slot, at (`${at} ${slot.kind}`)}
    <!-- With the keyboard, the column's header does the same. -->
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
    <g
      class={{ clickable: slot.kind !== "empty" }}
      transform="translate({cellsX + slot.column.x} 0)"
      onclick={() => onpress(slot.column, slot.kind === "entry" ? slot.cell : undefined)}>
      <LogSlot
        {slot}
        size={cellSize(slot.column, height)}
        isComing={comingIndexes.includes(slot.column.first) && !row.progress?.isRepair} />
    </g>
  {/each}
  <ReplacedCells {row} {xOf} {height} />
  <RepairMarks {row} {xOf} size={cellSize({ width: layout.columnWidth }, height)} />
{/if}
