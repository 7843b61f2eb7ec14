<script lang="ts">
// The log matrix shows every member's log as a row, and whether each entry is in memory, on disk, committed
// or applied.
import { scaleLinear } from "d3";
import {
  assignRingPositions,
  columnHeads,
  columnOrigin,
  firstConflict,
  lastBootstrapIndex,
  onDiskOnly,
  progressPlaces,
  repairIndex,
  rowSlots,
  scrolledWindow,
  fitLabel,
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
import LogKey from "./LogKey.svelte";
import LogLegend from "./LogLegend.svelte";
import LogSlot from "./LogSlot.svelte";
import LogTable from "./LogTable.svelte";
import ReplacedCells from "./ReplacedCells.svelte";
import ReportedRow from "./ReportedRow.svelte";
import RowName from "./RowName.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import RepairMarks from "./RepairMarks.svelte";
import { roleWordOf } from "../stage/role_word.ts";

interface Props {
  /** For a narrow page that scrolls. */
  compact?: boolean;
  /** "beside": few, large cells in a column beside the stage. "brief": the rows alone, under a small stage. */
  form?: "beside" | "brief" | undefined;
  /** Whether each column counts the disks that hold its entry. */
  showsCounts?: boolean;
  /** Whether a line under the rows says what their numbers are. */
  isExplained?: boolean;
  run?: string;
  hasCard?: boolean;
}
let {
  compact = false,
  form,
  showsCounts = true,
  isExplained = false,
  run,
  hasCard = run === undefined,
}: Props = $props();
const uid = $props.id();

const FADING_MAX = 3;
/** Beside the stage, the drawing is enlarged from this width, which has room for four columns. */
const BESIDE_WIDTH = 330;
const ZOOM_MAX = 1.5;
const NARROW_CELL_WIDTH_MIN = 60;
/** Beside the stage, in pixels: the buttons under the rows, and the legend under those. */
const [BUTTONS_HEIGHT, LEGEND_HEIGHT] = [36, 76];
/** The key takes two lines beside the stage, and one under it. */
const KEY_LINE_HEIGHT = 18;
/** From one row to the next, in pixels. Rows that do not fit at this distance scroll. */
const PITCH_MIN = 24;

const page = getPage();
const session = getSession();
const selection = getSelection();
const text = $derived(page.text.matrix);
const sites = $derived(siteViewFor(session.topology));
const words = ({ label, internal }: LogCellView) =>
  entryWords({ label: entryLabel(session.topology, label), internal }, page.language);
/** The name of this run, where two are shown. */
const label = $derived(run === undefined ? text.label : page.text.about(text.label, run));
let box = $state({ width: 0, height: 0 });
const zoom = $derived(form === "beside" ? Math.min(Math.max(box.width / BESIDE_WIDTH, 1), ZOOM_MAX) : 1);
const width = $derived(box.width / zoom);
const isNarrow = $derived(compact || form !== undefined);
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

const legendBeside = $derived(!isNarrow && width >= 900 && hasEntries);
const legendBelow = $derived(form === "beside" && page.settings.allControls && members.length <= 5);
const hasBrackets = $derived(sites !== null && (!isNarrow || form === "beside"));
/** Narrow rows begin at the edge, unless the brackets of sites are there. */
const indent = $derived(isNarrow && hasBrackets ? 10 : 0);
/** Real members have longer names. The column fits the longest beside "pre-candidate", so it keeps its width. */
const longNameWidth = $derived(
  frame.reported ? 8 * Math.max(0, ...members.map(({ name }) => fitLabel(name, 11).length - 4)) : 0,
);
const nameWidth = $derived(isNarrow ? 84 + indent : 166 + longNameWidth);
const room = $derived(Math.max(width - nameWidth - (legendBeside ? 232 : form ? 4 : 16), 100));
const blockWidth = $derived(isNarrow ? 0 : 60);
const columnMax = $derived(
  form ? Math.max(Math.floor(room / NARROW_CELL_WIDTH_MIN), 3) : compact ? 6 : width < 700 ? 8 : 14,
);
const cellWidth = $derived(
  isNarrow
    ? room / columnMax
    : Math.max(72, Math.min(84, (room - blockWidth - 8) / Math.min(Math.max(lastIndex + 1, 8), columnMax))),
);
const columnCount = $derived(
  Math.max(Math.min(Math.floor((room - (isNarrow ? 0 : blockWidth + 8)) / cellWidth + 0.01), columnMax), 3),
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
const earlierEntries = $derived.by(() => {
  if (isStartBlock) return "setup";
  return back.at > 0 ? "scrolled" : "dropped";
});

/** Rows are grouped by partition, so that one divider separates two sides. */
const { groups } = $derived(session.connectivity);
const wallCount = $derived(Math.max(groups.length - 1, 0));
const top = $derived(!hasEntries ? 12 : !showsCounts ? (isNarrow ? 28 : 36) : compact ? 50 : 44);
const indexY = $derived(top - (showsCounts ? 23 : 12));
/** Under the stage, the rows come first: the key takes no room that they need. */
const hasKey = $derived.by(() => {
  const rowsHeightMin = top + 10 + members.length * PITCH_MIN + wallCount * 8;
  return isExplained && hasEntries && (isNarrow || rowsHeightMin + KEY_LINE_HEIGHT <= box.height);
});
const pitch = $derived.by(() => {
  if (compact || form === "brief") return compact ? 42 : 30;
  const keyLineCount = form ? 2 : 1;
  const keyHeight = hasKey ? keyLineCount * KEY_LINE_HEIGHT : 0;
  const buttonsHeight = form ? BUTTONS_HEIGHT : 0;
  const below = keyHeight + buttonsHeight + (legendBelow ? LEGEND_HEIGHT : 0);
  const fitting = ((Math.max(box.height, 180) - below) / zoom - top - 10 - wallCount * 8) / members.length;
  return Math.max(PITCH_MIN, Math.min(form ? 54 : 36, fitting));
});
const cellHeight = $derived(
  compact ? 32 : form === "beside" ? Math.min(36, pitch * 0.7) : Math.min(26, pitch - 7),
);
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
/** From a log index to the left edge of its column on that strip. */
const xOf = $derived(scaleLinear([origin, origin + 1], [0, cellWidth]));
const stripX = $derived(cellsX - xOf(shownWindow.first + shownWindow.shift));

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
      const columnX = (column: number) => xOf(shownWindow.first + column);
      return {
        id: member.id,
        name: member.name,
        report: member.report,
        barWidth: member.report?.log?.beyond ? barWidthOf(member.view!.applied) : 0,
        role: member.report?.role ?? roleWordOf(frame, member, page.text),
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
              x: xOf(slot.index),
              y,
              width: cellWidth - 4,
              height: cellHeight,
              isComing: slot.kind !== "entry" && coming.has(`${member.id} ${slot.index}`),
              canFollow: !isReported,
            })),
        next: leader?.view && member.view && !frame.reported ? repairIndex(leader.view, member.view) : null,
        summary: member.report?.log?.words[0],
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

// The browser scrolls an empty track that is as wide as the whole log, with its own momentum; the cells are
// drawn for the scroll position. The track scrolls from the right: a reader at the newest entry stays at 0
// while the log grows. The position is kept in `scrolled`, because reading it from the browser would force a
// layout of the page.
let scrolled = 0;
$effect(() => {
  const left = (back.at - back.max) * cellWidth * zoom;
  if (scroller && Math.abs(scrolled - left) > 1) scroller.scrollLeft = scrolled = left;
});

// On a short screen, the rows that a step compares may be out of view.
$effect(() => {
  if (form === "brief" && session.step?.cells) scroller?.scrollIntoView({ block: "nearest" });
});

function scroll(event: Event & { currentTarget: HTMLElement }): void {
  scrolled = event.currentTarget.scrollLeft;
  anchor = scrolled >= -1 ? null : Math.max(oldestIndex, 1) + back.max + scrolled / cellWidth / zoom;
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
  scroller?.scrollBy({ left: columns * cellWidth * zoom, behavior: page.reducedMotion ? "auto" : "smooth" });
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

<section
  class="matrix can-shrink relative on-panel {form ?? 'ruled'}"
  class:compact
  class:hurried
  aria-label={label}
  bind:clientHeight={box.height}>
  {#if hasEntries}<LogTable {label} window={shownWindow} {rows} labelOf={(cell) => words(cell).long} />{/if}
  <div
    class="drawing overflows"
    bind:clientWidth={box.width}
    bind:this={scroller}
    onscroll={scroll}
    onwheel={wheel}>
    <div class="length" style:width="{(width + back.max * cellWidth) * zoom}px">
      <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
      <svg
        width={box.width}
        height={svgHeight * zoom}
        viewBox="0 0 {Math.max(width, 1)} {svgHeight}"
        role="group"
        aria-label={label}
        data-arrows
        onkeydown={handleArrowKey}>
        <clipPath id="log-cells-{uid}">
          <rect x={cellsX - 1} y="0" width={columnCount * cellWidth + 1} height={svgHeight} />
        </clipPath>
        <!-- The table tells screen readers what is drawn here. -->
        <g aria-hidden={hasEntries}>
          {#if hasEntries}
            <text class="axis" x={nameWidth - (isNarrow ? 8 : 12)} y={indexY} text-anchor="end">
              {text.index}
            </text>
            {#if showsCounts}<text
                class="axis"
                x={nameWidth - (isNarrow ? 8 : 12)}
                y={top - 8}
                text-anchor="end">
                {text.onDisk}
              </text>{/if}
          {/if}
          {#if isStartBlock && blockWidth > 0}<text
              class="axis"
              x={nameWidth + blockWidth / 2}
              y={indexY}
              text-anchor="middle">
              1–{startIndex}
            </text>{/if}
          {#if sites && hasBrackets}<sites.SiteBrackets {rows} height={cellHeight} />{/if}
          {#each rows as row (row.id)}
            {#if row.wallBefore}
              <path class="wall-row-bed" d="M14 {row.y - 5.5}H{cellsX + columnCount * cellWidth}" />
              <path class="wall-row-tick" d="M14 {row.y - 5.5}H{cellsX + columnCount * cellWidth}" />
            {/if}
            <g transform="translate({indent} 0)">
              <RowName
                name={row.name}
                disc={row.disc}
                role={row.role}
                y={row.y}
                width={nameWidth - indent}
                height={cellHeight}
                compact={isNarrow} />
            </g>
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
        </g>
        <g clip-path="url(#log-cells-{uid})">
          <g transform="translate({stripX} 0)">
            {#each heads as head (head.index)}
              <DiskCount
                {head}
                memberCount={members.length}
                isAtLeast={hasGaps}
                isCounted={session.logFrame.forced === undefined && !session.logFrame.hasLostDisk}
                showsCount={showsCounts}
                x={xOf(head.index)}
                y={top}
                width={cellWidth}
                followed={selection.followed?.index === head.index}
                label={text.follow(head.index)}
                onfollow={isReported ? undefined : () => followColumn(head.index)} />
            {/each}
            <g aria-hidden="true">
              {#each rows as row (row.id)}
                {#each row.slots as slot (slot.place)}
                  <LogSlot {slot} {words} onfollow={follow} />
                {/each}
                <ReplacedCells
                  log={members.find(({ name }) => name === row.name)?.view?.log ?? []}
                  {xOf}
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
              {#each rows as { id, y, slots, next } (id)}<RepairMarks
                  member={id}
                  {next}
                  gap={showsCounts && y < top + pitch ? 0 : pitch - cellHeight}
                  isOccupied={slots.some(
                    ({ index, kind, isComing }) => index === next && (kind !== "empty" || isComing),
                  )}
                  {xOf}
                  {y}
                  height={cellHeight} />{/each}
            </g>
          </g>
        </g>
      </svg>
    </div>
  </div>
  {#if hasKey}<LogKey first={shownWindow.first} earlier={earlierEntries} />{/if}
  {#if legendBeside}<div class="legend"><LogLegend /></div>{/if}
  {#if hasCard}<LogCard compact={isNarrow} />{/if}
  {#if hasEntries && form !== "brief" && (compact || back.max > 0 || startIndex > 0)}
    <LogButtons
      {compact}
      isBeside={form === "beside"}
      hasLegend={compact || (form === "beside" && isExplained && !legendBelow)}
      {startIndex}
      {folded}
      onfold={() => {
        // Beside the stage, few columns fit, so the entries that are asked for would stay out of sight.
        anchor = folded && form === "beside" ? 1 : null;
        foldChosen = !folded;
      }}
      onearlier={back.at > 0 ? () => scrollByColumns(1 - columnCount) : null}
      onnewest={anchor === null ? null : () => (anchor = null)} />
  {/if}
  {#if legendBelow}<div class="below"><LogLegend row /></div>{/if}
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
.legend {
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
  padding-bottom: var(--s-16);
}
:is(.compact, .beside, .brief) .drawing {
  position: static;
}
.beside {
  display: flex;
  flex-direction: column;
  justify-content: center;
}
.matrix > :global(.key) {
  padding: 0 var(--s-12);
}
.brief > :global(.key) {
  padding: 0 0 var(--s-8) var(--s-8);
}
/* Under the stage, the rows scroll above the key. */
.ruled:not(.compact) {
  display: grid;
  grid-template-rows: minmax(0, 1fr) auto;
}
.ruled:not(.compact) > .drawing {
  grid-row: 1 / 2;
}
.ruled:not(.compact) > :global(.key) {
  grid-row: 2;
  padding: var(--s-2) var(--s-20);
}
.below {
  padding: 0 var(--s-12);
}
</style>
