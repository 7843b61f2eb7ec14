<script lang="ts">
// The log matrix shows every member's log as a row, and whether each entry is in memory, on disk, committed
// or applied.
import {
  assignRingPositions,
  columnHeads,
  columnOrigin,
  firstConflict,
  lastBootstrapIndex,
  onDiskOnly,
  progressPlaces,
  rowSlots,
  scrolledWindow,
  withCommitted,
} from "./log_window.ts";
import { round } from "#web/kit/geometry/angles.ts";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import type { LogCell as LogCellView } from "#core/member/view/view.ts";
import { discOf, entryLabel, isUp, isVoter, leaderOf, splitLeaders } from "#core/cluster/frame/reading.ts";
import { getSession } from "../session.svelte.ts";
import { getSelection } from "../selection.svelte.ts";
import { siteViewFor } from "../sites/site_view.svelte.ts";
import { writesIn } from "../stage/write_progress.ts";
import { entryWords } from "./entry_words.ts";
import DiskCount from "./DiskCount.svelte";
import LogButtons from "./LogButtons.svelte";
import LogCard from "./LogCard.svelte";
import LogLegend from "./LogLegend.svelte";
import LogSlot from "./LogSlot.svelte";
import ReplacedCells from "./ReplacedCells.svelte";
import ReportedRow from "./ReportedRow.svelte";
import RowName from "./RowName.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import RepairMarks from "./RepairMarks.svelte";

let {
  compact = false,
  run,
  hasCard = run === undefined,
}: {
  compact?: boolean;
  run?: string;
  hasCard?: boolean;
} = $props();
const uid = $props.id();

const FADING_MAX = 3;

const page = getPage();
const session = getSession();
const selection = getSelection();
const text = $derived(page.text.matrix);
const sites = $derived(siteViewFor(session.topology));
const words = ({ label, internal }: LogCellView) =>
  entryWords({ label: entryLabel(session.topology, label), internal }, page.language);
/** The name of this run, where two are shown. */
const label = $derived(run === undefined ? text.label : page.text.about(text.label, run));
let width = $state(0);
let height = $state(0);
/**
 * The index at the left edge, with a fraction, while the reader has scrolled back; null follows the newest
 * entry.
 */
let anchor: number | null = $state(null);
let scroller: HTMLElement | undefined = $state();

// Nothing here reads the stage's frame, which changes with every message.
const frame = $derived(session.logFrame);
const members = $derived(frame.members);
/** The cluster runs elsewhere: some members may report no entries, and no entry can be followed. */
const isReported = $derived(members.some(({ report }) => report !== undefined));
const hasGaps = $derived(members.some(({ report }) => report?.log != null));
const hasEntries = $derived(members.some(({ report }) => report?.log == null));
const leader = $derived(leaderOf({ members }));
const views = $derived(
  members.map((member) =>
    member.view === null
      ? null
      : member.state === "stopped" || member.state === "refused"
        ? onDiskOnly(member.view)
        : member.view,
  ),
);
const lastIndex = $derived(Math.max(0, ...views.map((view) => view?.lastIndex ?? 0)));
/** Bootstrap entries are folded until the reader unfolds them. */
let foldChosen: boolean | null = $state(null);
/** Only committed bootstrap entries are folded, because an uncommitted one may be the subject of the run. */
const startIndex = $derived(
  Math.max(
    0,
    ...views.map((view) => (view === null ? 0 : Math.min(lastBootstrapIndex(view.log), view.commit))),
  ),
);
/** The cells of a repair's step are brought into view. */
const comparedIndex = $derived(session.caption?.cells?.first);
const folded = $derived(
  startIndex > 0 && (foldChosen ?? (selection.followed?.index ?? comparedIndex ?? Infinity) > startIndex),
);
const oldestIndex = $derived(
  folded
    ? startIndex + 1
    : Math.min(lastIndex, ...views.flatMap((view) => (view?.log[0] ? [view.log[0].index] : []))),
);

const legendBeside = $derived(!compact && width >= 900 && hasEntries);
const nameWidth = $derived(compact ? 84 : 166);
const room = $derived(Math.max(width - nameWidth - (legendBeside ? 232 : 16), 100));
const blockWidth = $derived(compact ? 0 : 60);
const columnMax = $derived(compact ? 6 : width < 700 ? 8 : 14);
const cellWidth = $derived(
  compact
    ? room / 6
    : Math.max(72, Math.min(84, (room - blockWidth - 8) / Math.min(Math.max(lastIndex + 1, 8), columnMax))),
);
const columnCount = $derived(
  Math.max(Math.min(Math.floor((room - (compact ? 0 : blockWidth + 8)) / cellWidth + 0.01), columnMax), 3),
);
/** In a split brain, the window starts where the two logs diverge. */
const forkIndex = $derived(firstConflict(splitLeaders(session.logFrame).map(({ view }) => view!.log)));
const shownWindow = $derived.by(
  withStableIdentity(() =>
    scrolledWindow(
      { oldest: Math.max(oldestIndex, 1), newest: lastIndex },
      columnCount,
      anchor ?? comparedIndex ?? forkIndex,
    ),
  ),
);
/** Whether the block before the first column represents exactly the bootstrap entries. */
const isStartBlock = $derived(folded && shownWindow.first === startIndex + 1);
const back = $derived(shownWindow.back);

/** Rows are grouped by partition, so that one divider separates two sides. */
const { groups } = $derived(session.connectivity);
const wallCount = $derived(Math.max(groups.length - 1, 0));
const top = $derived(!hasEntries ? 12 : compact ? 50 : 44);
const pitch = $derived(
  compact
    ? 42
    : Math.max(24, Math.min(36, (Math.max(height, 180) - top - 10 - wallCount * 8) / members.length)),
);
const cellHeight = $derived(compact ? 32 : Math.min(26, pitch - 7));
const svgHeight = $derived(top + 10 + members.length * pitch + wallCount * 8);
const quorum = $derived(session.connectivity.needed);
const heads = $derived.by(
  withStableIdentity(() => {
    if (!hasEntries) return [];
    const heads = columnHeads(
      views,
      shownWindow,
      quorum,
      members.map((member) => isVoter({ members }, member)),
    );
    return hasGaps
      ? withCommitted(heads, Math.max(...views.map((view) => view?.commit ?? 0)), quorum)
      : heads;
  }),
);
const marks = $derived(
  page.settings.allControls && leader?.view && !isReported ? progressPlaces(leader.view, shownWindow) : [],
);
const cellsX = $derived(nameWidth + blockWidth + (blockWidth > 0 ? 8 : 0));
/** Columns have fixed places on a strip. The strip moves under the window when the log grows. */
const origin = $derived(columnOrigin(shownWindow));
const stripX = $derived(cellsX - (shownWindow.first - origin + shownWindow.shift) * cellWidth);

const rowWidth = $derived(cellsX - nameWidth + columnCount * cellWidth);
/** A bar ends in the column of its index. Without columns, its length has no meaning. */
function barWidthOf(applied: number): number {
  if (!hasEntries) return rowWidth * 0.72;
  const columns = Math.min(applied + 1 - shownWindow.first, columnCount - 1);
  return Math.max(cellsX - nameWidth + columns * cellWidth, 0);
}

/** The slots to which an append is on its way, as "id index". */
const coming = $derived(
  new Set(
    session.tooFast
      ? []
      : frame.flights.flatMap((flight) =>
          flight.dropped ? [] : writesIn(flight, members).map(({ index }) => `${flight.to} ${index}`),
        ),
  ),
);

/** Values that are equal from one frame to the next are not drawn again. */
const rows = $derived.by(
  withStableIdentity(() => {
    const order = groups.flatMap(({ indexes }) => indexes);
    return members.map((member, index) => {
      const walls = groups.findIndex(({ indexes }) => indexes.includes(index));
      const wallBefore = walls > 0 && groups[walls]!.indexes[0] === index;
      const y = top + 4 + order.indexOf(index) * pitch + walls * 8;
      const mark = marks.find((one) => one.peer === member.id);
      const columnX = (column: number) => (shownWindow.first - origin + column) * cellWidth;
      return {
        id: member.id,
        name: member.name,
        report: member.report,
        barWidth: member.report?.log?.beyond ? barWidthOf(member.view!.applied) : 0,
        disc: discOf(member),
        wallBefore,
        /** A log that ends left of the window has fewer entries there than the others. */
        hiddenCount: member.report?.log ? 0 : Math.min(shownWindow.first - 1, views[index]?.lastIndex ?? 0),
        y,
        slots: member.report?.log
          ? []
          : assignRingPositions(rowSlots(views[index] ?? null, shownWindow), columnCount + 1).map((slot) => ({
              ...slot,
              name: member.name,
              x: (slot.index - origin) * cellWidth,
              y,
              width: cellWidth - 4,
              height: cellHeight,
              isComing: slot.kind !== "entry" && coming.has(`${member.id} ${slot.index}`),
              canFollow: !isReported,
            })),
        matchX: mark?.matchColumn == null ? null : columnX(mark.matchColumn) + cellWidth - 5,
        nextX: mark?.nextColumn == null ? null : columnX(mark.nextColumn) + cellWidth / 2 - 2,
      };
    });
  }),
);

/**
 * With this many entries on their way a fade from state to state is not visible, and would take all the
 * browser's painting time.
 */
const hurried = $derived(
  lastIndex - Math.min(lastIndex, ...members.filter(isUp).map(({ view }) => view!.applied)) > FADING_MAX,
);

/** The newest entry that is not on every disk yet, in words. A phone shows them above the matrix. */
const newest = $derived(heads.findLast((head) => head.diskCount !== null) ?? null);

// The browser scrolls an empty track that is as wide as the whole log, with its own momentum; the cells are
// drawn for the scroll position. The track scrolls from the right: a reader at the newest entry stays at 0
// while the log grows. The position is kept in `scrolled`, because reading it from the browser would force a
// layout of the page.
let scrolled = 0;
$effect(() => {
  const left = (back.at - back.max) * cellWidth;
  if (scroller && Math.abs(scrolled - left) > 1) scroller.scrollLeft = scrolled = left;
});

function scroll(event: Event & { currentTarget: HTMLElement }): void {
  scrolled = event.currentTarget.scrollLeft;
  anchor = scrolled >= -1 ? null : Math.max(oldestIndex, 1) + back.max + scrolled / cellWidth;
}

/** A wheel that turns only up and down scrolls along the log, unless the rows themselves need it. */
function wheel(event: WheelEvent & { currentTarget: HTMLElement }): void {
  const { scrollHeight, clientHeight } = event.currentTarget;
  if (scrollHeight > clientHeight + 1 || Math.abs(event.deltaX) > Math.abs(event.deltaY) || event.ctrlKey) {
    return;
  }
  event.preventDefault();
  event.currentTarget.scrollLeft += event.deltaY;
}

function scrollByColumns(columns: number): void {
  scroller?.scrollBy({ left: columns * cellWidth, behavior: page.reducedMotion ? "auto" : "smooth" });
}

function follow(index: number, cell: LogCellView | undefined): void {
  session.touched();
  const isSame = selection.followed?.index === index && selection.followed.term === cell?.term;
  selection.followed =
    cell === undefined || isSame ? null : { index, term: cell.term, label: words(cell).long };
}

/**
 * Follows the entry that the leader has in this column, or else the entry of the first member that has one.
 */
function followColumn(index: number): void {
  const cells = [leader?.view, ...views].flatMap(
    (view) => view?.log.find((cell) => cell.index === index) ?? [],
  );
  follow(index, cells[0]);
}

/** Arrow keys move from column to column, and scroll at the edges. */
function handleArrowKey(event: KeyboardEvent & { currentTarget: Element }): void {
  const by = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
  if (by === 0) return;
  event.preventDefault();
  const columns = [...event.currentTarget.querySelectorAll<SVGElement>("[data-column]")];
  const next = columns[columns.indexOf(document.activeElement as SVGElement) + by];
  if (next) next.focus({ preventScroll: true });
  else scrollByColumns(by);
}
</script>

<section class="matrix can-shrink relative ruled on-panel" class:compact class:hurried aria-label={label}>
  {#if compact && !hasGaps && newest?.diskCount != null}
    <h2>{text.entryLine(newest.index, newest.diskCount, members.length)}</h2>
    <p class="sub">{newest.quorum ? text.entryWhy.safe : text.entryWhy.open}</p>
  {/if}
  <div
    class="drawing overflows"
    bind:clientWidth={width}
    bind:clientHeight={height}
    bind:this={scroller}
    onscroll={scroll}
    onwheel={wheel}>
    <div class="length" style:width="{width + back.max * cellWidth}px">
      <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
      <svg
        {width}
        height={svgHeight}
        viewBox="0 0 {Math.max(width, 1)} {svgHeight}"
        role="group"
        aria-label={label}
        data-arrows
        onkeydown={handleArrowKey}>
        <clipPath id="log-cells-{uid}">
          <rect x={cellsX - 1} y="0" width={columnCount * cellWidth + 1} height={svgHeight} />
        </clipPath>
        {#if hasEntries}
          <text class="axis" x={nameWidth - (compact ? 8 : 12)} y={top - 23} text-anchor="end">
            {text.index}
          </text>
          <text class="axis" x={nameWidth - (compact ? 8 : 12)} y={top - 8} text-anchor="end">
            {text.onDisk}
          </text>
        {/if}
        {#if isStartBlock && blockWidth > 0}<text
            class="axis"
            x={nameWidth + blockWidth / 2}
            y={top - 23}
            text-anchor="middle">
            1–{startIndex}
          </text>{/if}
        {#if sites && !compact}<sites.SiteBrackets {rows} height={cellHeight} />{/if}
        {#each rows as row (row.id)}
          {#if row.wallBefore}
            <path class="wall-row-bed" d="M14 {row.y - 5.5}H{cellsX + columnCount * cellWidth}" />
            <path class="wall-row-tick" d="M14 {row.y - 5.5}H{cellsX + columnCount * cellWidth}" />
          {/if}
          <RowName
            name={row.name}
            disc={row.disc}
            role={row.report?.role}
            y={row.y}
            width={nameWidth}
            height={cellHeight}
            {compact} />
          {#if row.report?.log}
            <ReportedRow
              log={row.report.log}
              x={nameWidth}
              y={row.y}
              width={rowWidth}
              height={cellHeight}
              barWidth={row.barWidth} />
          {:else if blockWidth > 0 && row.hiddenCount > 0}
            {@const isShort = row.hiddenCount < shownWindow.first - 1}
            <g>
              <title>
                {isShort
                  ? text.endsAt(row.hiddenCount)
                  : isStartBlock
                    ? text.unfold(startIndex)
                    : text.snapshotTitle(row.hiddenCount)}
              </title>
              <rect
                class="cell snapshot"
                stroke-dasharray={isShort ? "3 2" : undefined}
                x={nameWidth}
                y={row.y + 1}
                width={blockWidth}
                height={cellHeight - 2}
                rx="3" />
              <text
                class={isStartBlock && !isShort ? "axis" : "mono"}
                x={nameWidth + blockWidth / 2}
                y={row.y + cellHeight / 2 + 4}
                text-anchor="middle"
                font-size="11.5">
                {isStartBlock && !isShort ? text.start : text.snapshot(row.hiddenCount)}
              </text>
            </g>
          {/if}
        {/each}
        <g clip-path="url(#log-cells-{uid})">
          <g transform="translate({stripX} 0)">
            {#each heads as head (head.index)}
              <DiskCount
                {head}
                memberCount={members.length}
                isAtLeast={hasGaps}
                isCounted={session.logFrame.forced === undefined && !session.logFrame.hasLostDisk}
                x={(head.index - origin) * cellWidth}
                y={top}
                width={cellWidth}
                followed={selection.followed?.index === head.index}
                label={text.follow(head.index)}
                onfollow={isReported ? undefined : () => followColumn(head.index)} />
            {/each}
            {#each rows as row (row.id)}
              {#each row.slots as slot (slot.place)}
                <LogSlot {slot} {words} onfollow={follow} />
              {/each}
              <ReplacedCells
                log={members.find(({ name }) => name === row.name)?.view?.log ?? []}
                xOf={(index) => (index - origin) * cellWidth}
                y={row.y}
                width={cellWidth - 4}
                height={cellHeight}
                labelOf={(entry) => words(entry).short}
                title={text.replaced} />
              <!-- The leader's progress: the last entry that matches, and the next one to send. -->
              {#if row.matchX !== null}<circle
                  class="match-mark"
                  cx={round(row.matchX)}
                  cy={row.y + cellHeight + 1.2}
                  r="3.2" />{/if}
              {#if row.nextX !== null}<path
                  class="next-mark"
                  d="M{round(row.nextX - 4)} {row.y + cellHeight + 5.2}l4-5l4 5Z" />{/if}
            {/each}
            {#each rows as { id, y, slots } (id)}<RepairMarks
                member={id}
                freeIndexes={slots
                  .filter(({ kind, isComing }) => kind === "empty" && !isComing)
                  .map(({ index }) => index)}
                xOf={(index) => (index - origin) * cellWidth}
                {y}
                height={cellHeight} />{/each}
          </g>
        </g>
      </svg>
    </div>
  </div>
  {#if legendBeside}<div class="beside"><LogLegend /></div>{/if}
  {#if hasCard}<LogCard {compact} />{/if}
  {#if hasEntries && (compact || back.max > 0 || startIndex > 0)}
    <LogButtons
      {compact}
      {startIndex}
      {folded}
      onfold={() => {
        foldChosen = !folded;
        anchor = null;
      }}
      onearlier={back.at > 0 ? () => scrollByColumns(1 - columnCount) : null}
      onnewest={anchor === null ? null : () => (anchor = null)} />
  {/if}
</section>

<style>
.matrix {
  min-height: 0;
}
.drawing {
  position: absolute;
  inset: 0;
  overscroll-behavior-x: contain;
  scrollbar-width: none;
  direction: rtl;
}
.length {
  min-height: 100%;
  direction: ltr;
}
svg {
  position: sticky;
  left: 0;
}
.beside {
  position: absolute;
  right: 20px;
  top: 20px;
  width: 192px;
}
.hurried :global(.cell) {
  transition: none;
}
.compact {
  border-top: 0;
  padding: var(--s-12) 0 var(--s-16);
}
.compact h2 {
  margin: 0 var(--s-20);
  font-size: var(--t-lg);
  line-height: 24px;
}
.compact > p {
  margin: 1px var(--s-20) 0;
  font-size: var(--t-md);
}
.compact .drawing {
  position: static;
  margin-top: var(--s-6);
}
</style>
