<script lang="ts">
// A history as bars, each with the point at which it takes effect, above a strip with the value of the key
// over time.
import {
  type Bar,
  endOf,
  invalidReads,
  type KeyHistory,
  orderOf,
  type Points,
  spanOf,
} from "#core/teaching/puzzles/points.ts";
import { getPage } from "../app/page.svelte.ts";
import { boardStrings, stateText } from "./board_words.ts";

interface Props {
  readonly history: KeyHistory;
  /** Null: bars alone. */
  readonly points: Points | null;
  /** The reads that no order explains. */
  readonly marked?: readonly Bar[];
  /** Left out: the points cannot be moved. */
  readonly onmove?: ((bar: number, to: number) => void) | undefined;
}
let { history, points, marked = [], onmove }: Props = $props();
const page = getPage();
const text = $derived(boardStrings(page.language).points);

const LANE = 64;
/** The strip shows the first value before the first request. */
const LEAD = 0.7;
const end = $derived(endOf(history) + 0.5);
const x = (at: number) => `${((at + LEAD) / (end + LEAD)) * 100}%`;
const width = (from: number, to: number) => `${((to - from) / (end + LEAD)) * 100}%`;
/** A client with several open requests has several lanes. */
const lanes = $derived.by(() => {
  const all: Bar[][] = [];
  for (const bar of history.bars) {
    const free = all.find(
      (lane) => lane[0]!.client === bar.client && (lane.at(-1)!.returnedAt ?? Infinity) < bar.invokedAt,
    );
    if (free === undefined) all.push([bar]);
    else free.push(bar);
  }
  return all.toSorted(([a], [b]) => a!.client.localeCompare(b!.client));
});
const top = (bar: Bar) => lanes.findIndex((lane) => lane.includes(bar)) * LANE + 20;
const order = $derived(points === null ? [] : orderOf(points));
const wrong = $derived(points === null ? new Map() : invalidReads(history, points));
const strip = $derived.by(() => {
  const writes = order.filter((at) => history.bars[at]!.kind === "write");
  const begins = [-LEAD, ...writes.map((at) => points![at]!), end];
  return [history.initial, ...writes.map((at) => history.bars[at]!.value)].map((value, at) => ({
    label: stateText(history, value, text),
    from: begins[at]!,
    to: begins[at + 1]!,
  }));
});
/**
 * Two marked reads of which one has its answer before the other begins: an arrow shows that their order is
 * fixed.
 */
const fixed = $derived.by(() => {
  const [first, second] = marked;
  const from = first?.returnedAt ?? Infinity;
  if (marked.length !== 2 || from >= second!.invokedAt) return null;
  return { from, to: second!.invokedAt, fromY: top(first!) + 17, toY: top(second!) + 17 };
});
const id = $props.id();
let track: HTMLElement | undefined = $state();

function labelOf({ kind, value, returnedAt }: Bar): string {
  const state = stateText(history, value, text);
  const what =
    kind === "read" ? text.read(state) : value === null ? text.remove(history.key) : text.write(state);
  return returnedAt === null ? text.noAnswer(what) : what;
}

function move(at: number, to: number): void {
  const [from, until] = spanOf(history, history.bars[at]!);
  onmove?.(at, Math.min(until, Math.max(from, to)));
}

function drag(event: PointerEvent, at: number): void {
  if (!(event.currentTarget as Element).hasPointerCapture(event.pointerId)) return;
  moveToPointer(event, at);
}

function moveToPointer(event: MouseEvent, at: number): void {
  const { left, width } = track!.getBoundingClientRect();
  move(at, ((event.clientX - left) / width) * (end + LEAD) - LEAD);
}

/** An arrow moves the point past its neighbour: only the order counts. */
function press(event: KeyboardEvent, at: number): void {
  const way = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1, End: 99, Home: -99 }[event.key];
  if (way === undefined) return;
  event.preventDefault();
  const [next, beyond] = [1, 2].map((steps) => points![order[order.indexOf(at) + way * steps] ?? -1]);
  const room = next === undefined || beyond === undefined ? 0.5 : Math.min(0.5, Math.abs(beyond - next) / 2);
  move(at, next === undefined ? way * Infinity : next + way * Math.max(room, 0.001));
}
</script>

<div class="scroll">
  <div
    class="picture size-sm relative"
    style:min-width="{(end + LEAD) * 28 + 36}px"
    style:height="{lanes.length * LANE + (points ? 46 : 0)}px">
    {#each lanes as [first], lane (lane)}<span
        class="client extra-bold text-center"
        style:top="{lane * LANE + 24}px">
        {first!.client}
      </span>{/each}
    <div class="track" bind:this={track}>
      {#each history.bars as bar, at (at)}
        <!-- The point takes the keys. -->
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
        <div
          class={["bar", { clickable: onmove, open: bar.returnedAt === null, marked: marked.includes(bar) }]}
          onclick={(event) => moveToPointer(event, at)}
          style:top="{top(bar)}px"
          style:left={x(bar.invokedAt)}
          style:width={width(bar.invokedAt, bar.returnedAt ?? end)}>
          <span class="bold nowrap on-panel">{labelOf(bar)}</span>
        </div>
      {/each}
      {#if fixed !== null}
        <svg class="full-width" aria-hidden="true">
          <marker {id} viewBox="0 0 6 6" refX="5" refY="3" markerWidth="5" markerHeight="5" orient="auto">
            <path d="M1 0.5L5 3L1 5.5" />
          </marker>
          <line x1={x(fixed.from)} y1={fixed.fromY} x2={x(fixed.to)} y2={fixed.toY} marker-end="url(#{id})" />
        </svg>
      {/if}
      {#if points !== null}
        {#each history.bars as bar, at (at)}
          <i class="drop" style:top="{top(bar) + 34}px" style:left={x(points[at]!)}></i>
          <span
            class={["point centered", { wrong: wrong.has(at), marked: marked.includes(bar) }]}
            style:top="{top(bar)}px"
            style:left={x(points[at]!)}
            role="slider"
            tabindex="0"
            data-point={at}
            aria-label="{bar.client} {labelOf(bar)}"
            aria-disabled={onmove === undefined}
            aria-valuemin={1}
            aria-valuemax={order.length}
            aria-valuenow={order.indexOf(at) + 1}
            aria-valuetext={text.place(order.indexOf(at) + 1, order.length)}
            onpointerdown={(event) => event.currentTarget.setPointerCapture(event.pointerId)}
            onpointermove={(event) => drag(event, at)}
            onpointerup={(event) => drag(event, at)}
            onkeydown={(event) => press(event, at)}>
            <b class="text-center">{wrong.has(at) ? "≠" : order.indexOf(at) + 1}</b>
          </span>
        {/each}
        {#each strip as { label, from, to }, at (at)}
          <span
            class={["value nowrap clips", { odd: at % 2 === 1 }]}
            title={label}
            style:left={x(from)}
            style:width={width(from, to)}>
            {label}
          </span>
        {/each}
      {/if}
    </div>
  </div>
</div>

<style>
.scroll {
  overflow: auto hidden;
}
.picture {
  max-width: 760px;
  user-select: none;
}
.client,
.track,
.track > *,
.bar span {
  position: absolute;
}
.client {
  min-width: 26px;
  border: 1.5px solid var(--msg);
  border-radius: 5px;
  line-height: 23px;
}
.track {
  inset: 0 0 0 30px;
}
.bar {
  height: 34px;
  border: 1.5px solid var(--msg);
  border-radius: 5px;
  background: color-mix(in srgb, var(--msg) 14%, var(--panel));
}
.bar span {
  z-index: 1;
  bottom: 34px;
  line-height: 16px;
}
.open {
  border-right: 0;
  border-radius: 5px 0 0 5px;
}
.bar.marked {
  border: 2.5px solid var(--violation);
}
svg {
  height: 100%;
  fill: none;
  stroke: var(--violation);
}
line {
  stroke-width: 2;
}
.drop,
svg {
  pointer-events: none;
}
.drop {
  bottom: 32px;
  border-left: 1.5px dotted var(--accent);
}
.point {
  z-index: 2;
  width: 44px;
  height: 44px;
  margin-left: -22px;
  padding-bottom: 10px;
  border-radius: var(--r-md);
  outline-offset: -4px;
}
.point[aria-disabled="false"] {
  cursor: ew-resize;
  touch-action: none;
}
.point b {
  width: 24px;
  border: 1.5px solid var(--accent);
  border-radius: 50%;
  background: var(--accent-wash);
  color: var(--accent);
  line-height: 21px;
}
.wrong b {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--on-ink);
}
.wrong.marked b {
  border-color: var(--violation);
  background: var(--violation);
}
.value {
  bottom: 0;
  border-right: 2px solid var(--panel);
  background: color-mix(in srgb, var(--msg) 10%, var(--panel));
  font: 700 var(--t-xs) / 32px var(--font-mono);
  text-indent: 4px;
}
.odd {
  background: color-mix(in srgb, var(--msg) 26%, var(--panel));
}
@media (max-width: 799.9px) {
  .picture {
    font-size: var(--t-mark);
  }
}
</style>
