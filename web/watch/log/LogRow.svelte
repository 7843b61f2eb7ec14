<script lang="ts">
// One member's row of the log: its disc and name, its slots, and the marks of a repair.
import type { LogIndex } from "#core/base/ids.ts";
import type { LogCell } from "#core/member/view/view.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { fitName } from "#web/kit/geometry/text_fit.ts";
import SmallDisc from "#web/kit/SmallDisc.svelte";
import { getSession } from "../session.svelte.ts";
import { writesIn } from "../stage/write_progress.ts";
import type { Column } from "./log_columns.ts";
import { type LogLayout, NAME_LENGTH_MAX } from "./log_layout.ts";
import type { Row } from "./log_rows.ts";
import LogSlot from "./LogSlot.svelte";
import RepairMarks from "./RepairMarks.svelte";
import ReplacedCells from "./ReplacedCells.svelte";
import ReportedRow from "./ReportedRow.svelte";

interface Props {
  readonly row: Row;
  readonly layout: LogLayout;
  readonly xOf: (index: LogIndex) => number;
  readonly onpress: (column: Column, cell?: LogCell) => void;
}
let { row, layout, xOf, onpress }: Props = $props();

const page = getPage();
const session = getSession();
const { namesX, cellsX, columnWidth, cell: size } = $derived(layout);
const comingIndexes = $derived.by(() => {
  const { flights, members } = session.logFrame;
  const arriving = session.tooFast ? [] : flights.filter(({ to, dropped }) => to === row.id && !dropped);
  return arriving.flatMap((flight) => writesIn(flight, members)).map(({ index }) => index);
});
</script>

{#if session.selection.name === row.name}
  <rect class="wash-fill" x={namesX} y="-1" width={cellsX - namesX - 2} height={size.height + 2} rx="5" />
{/if}
<SmallDisc disc={row.disc} x={namesX + 13} y={size.height / 2} radius={9.5} />
<text class="lane-label" x={namesX + 27} y={size.height / 2 + 4.5}>{fitName(row.name, NAME_LENGTH_MAX)}</text>
{#if row.slots === null}
  {@const width = layout.width - cellsX}
  <ReportedRow
    log={row.report ?? { words: [page.text.matrix.unreported], beyond: null }}
    x={cellsX}
    {width}
    height={size.height}
    barWidth={row.report?.beyond ? Math.min(xOf(row.report.applied + 1) - cellsX, width - 10) : 0} />
{:else}
  <!-- By place: under load or on a seek every index changes, and building all cells anew is slow. By kind too:
       on a resize, Svelte can update a cell's own blocks before the branch that would have removed that cell. -->
  {#each row.slots as slot, at (`${at} ${slot.kind}`)}
    <!-- With the keyboard, the column's header does the same. -->
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
    <g
      class:clickable={slot.kind !== "empty"}
      transform="translate({cellsX + at * columnWidth} 0)"
      onclick={() => onpress(slot.column, slot.kind === "entry" ? slot.cell : undefined)}>
      <LogSlot
        {slot}
        {size}
        isComing={comingIndexes.includes(slot.column.first) && !row.progress?.isRepair} />
    </g>
  {/each}
  <ReplacedCells {row} {xOf} {size} />
  <RepairMarks {row} {xOf} {size} />
{/if}
