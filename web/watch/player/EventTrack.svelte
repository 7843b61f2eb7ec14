<script lang="ts">
// The events, above a ribbon of the leaders; the ribbon is dotted where no member led a quorum. The present
// has a fixed place, and the past moves left by one transform per frame. Dragging on the track stops it and
// seeks to any moment.
import { axisWordWidth, fitLabel } from "../log/log_window.ts";
import { thinTrack } from "./time_track.ts";
import { msAt, type TimeWindow, timeWindow, xOf } from "./time_window.ts";
import { getSession } from "../session.svelte.ts";
import { updateAttribute } from "../stage/ticker.ts";
import BranchLane from "./BranchLane.svelte";
import TrackMarks from "./TrackMarks.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { timeLineOf } from "./time_line.ts";

let { height = 80, spanMs, lanes = true }: { height?: number; spanMs: number; lanes?: boolean } = $props();

const page = getPage();
const session = getSession();
const { player } = session;
let width = $state(0);
/** The visible span of the past, as a share of the normal one. The wheel changes it. */
let zoom = $state(1);

const Y = $derived(height < 60 ? 30 : 37);
const narrow = $derived(width < 500);
const nowX = $derived(Math.max(width * (narrow ? 0.72 : 0.8), 40));
const line = $derived((void session.frame, timeLineOf(player.lane)));
/** A run that has ended at a broken invariant fills the track, however short it was. */
const endedMs = $derived(
  session.monitor.invariants.broken === null
    ? Infinity
    : session.monitor.invariants.broken.atMs - line.startMs,
);
const visibleMs = $derived(Math.min(spanMs, Math.max(endedMs * 1.1, spanMs / 20)) * zoom);
const atMs = $derived(player.pastMs);
/** While the reader looks at the past the window is fixed and does not follow the present. */
const fixed = $derived(
  atMs === null
    ? null
    : timeWindow({ width, nowX, spanMs: visibleMs, nowMs: player.lane.cluster.now(), atMs }),
);
const perMs = $derived(nowX / visibleMs);
const marks = $derived(
  thinTrack(line.events, 12 / perMs).map((event) => ({ ...event, x: (event.atMs - line.startMs) * perMs })),
);
const spans = $derived(
  line.spans.map((span) => ({
    ...span,
    x: (span.fromMs - line.startMs) * perMs,
    width: span.toMs === null ? null : Math.max((span.toMs - span.fromMs) * perMs, 1),
  })),
);
const reachMs = $derived(session.frame && player.span ? player.span.fromMs : line.startMs);
const pastFromMs = $derived(Math.max(reachMs, line.startMs));
/** The span is not reactive, so it is read again at every seek. */
const presentMs = $derived((void atMs, player.span?.toMs ?? 0));
const others = $derived(lanes ? player.runs.lanes.filter((lane) => lane !== player.lane) : []);
const parent = $derived(player.lane.parent);
const playheadX = $derived(fixed === null || atMs === null ? nowX : xOf(fixed, atMs));
const headline = $derived(
  session.caption
    ? page.text.headline(session.caption.description)
    : (void session.frame, player.state === "paused")
      ? page.text.stage.paused
      : "",
);
/** The label is beside the playhead, on the side with more room; on a phone it is under the track. */
const label = $derived.by(() => {
  if (narrow) return { x: width - 6, y: height - 6, anchor: "end", room: width - 12 } as const;
  const right = width - playheadX - 18;
  return right >= Math.min(playheadX, 240)
    ? ({ x: playheadX + 12, y: Math.min(14, Y - 20), anchor: "start", room: right } as const)
    : ({ x: playheadX - 12, y: Math.min(14, Y - 20), anchor: "end", room: playheadX - 18 } as const);
});
const seconds = (ms: number) => (ms / 1000).toFixed(3);

/** The window at this instant, which converts the pointer's place to a moment. */
function windowNow(): TimeWindow {
  return fixed ?? timeWindow({ width, nowX, spanMs: visibleMs, nowMs: player.now(), atMs: null });
}

const drift = (node: SVGGElement) =>
  session.ticker.creep((nowMs) => {
    const window = fixed ?? timeWindow({ width, nowX, spanMs: visibleMs, nowMs, atMs: null });
    updateAttribute(node, "transform", `translate(${xOf(window, line.startMs).toFixed(0)} 0)`);
  });
/** Hides a word that would be partly outside the window, or beyond the present. */
const hideIfClipped = (node: SVGTextElement) =>
  session.ticker.creep(() => {
    const x = xOf(windowNow(), pastFromMs);
    const isClipped = x < 0 || (fixed === null && x + axisWordWidth(node.textContent.trim()) > nowX);
    updateAttribute(node, "visibility", isClipped ? "hidden" : "visible");
  });
/** The newest leader's span grows by itself. */
const grow = (node: SVGRectElement) =>
  session.ticker.creep(() => {
    const span = line.spans[line.spans.length - 1];
    const nowMs = player.lane.cluster.now();
    if (span?.toMs !== null) return;
    // In whole pixels of the track, so that it changes in the same frame as the track's position.
    const endX =
      fixed === null
        ? nowX - Math.round(nowX - (nowMs - line.startMs) * perMs)
        : (nowMs - line.startMs) * perMs;
    updateAttribute(node, "width", Math.max(endX - (span.fromMs - line.startMs) * perMs, 1).toFixed(1));
  });

let held: TimeWindow | null = null;
let wanted: number | null = null;

function grab(event: PointerEvent & { currentTarget: HTMLElement }): void {
  if (event.button !== 0) return;
  event.currentTarget.setPointerCapture(event.pointerId);
  held = windowNow();
  go(event);
}

/** One seek per frame: the pointer moves faster than a replay can follow. */
function go(event: PointerEvent & { currentTarget: HTMLElement }): void {
  if (held === null) return;
  const x = event.clientX - event.currentTarget.getBoundingClientRect().left;
  const isWaiting = wanted !== null;
  wanted = msAt(held, x);
  if (isWaiting) return;
  requestAnimationFrame(() => {
    const ms = wanted;
    wanted = null;
    if (ms === null) return;
    if (ms >= (player.span?.toMs ?? 0)) player.goLive();
    else page.act(player.seek(ms));
  });
}

function wheel(event: WheelEvent): void {
  event.preventDefault();
  zoom = Math.min(Math.max(zoom * (event.deltaY > 0 ? 1.25 : 0.8), 0.1), 60);
}
</script>

<div class="events can-shrink relative">
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="track can-shrink relative clips"
    bind:clientWidth={width}
    style:height="{height}px"
    role="slider"
    tabindex="0"
    aria-label={page.text.time.track}
    aria-valuemin={Math.floor(reachMs)}
    aria-valuemax={Math.ceil(presentMs)}
    aria-valuenow={Math.round(atMs ?? presentMs)}
    aria-valuetext={atMs === null ? page.text.runs.now : page.text.runs.past(seconds(atMs), headline)}
    data-at={atMs === null ? "now" : String(atMs)}
    data-event={session.caption?.event.number ?? ""}
    onpointerdown={grab}
    onpointermove={go}
    onpointerup={() => (held = null)}
    onpointercancel={() => (held = null)}
    onwheel={wheel}>
    {#if width > 0}
      <svg {width} {height} viewBox="0 0 {width} {height}" aria-hidden="true">
        <defs>
          <clipPath id="past">
            <rect x="0" y="0" width={fixed === null ? nowX + 8 : width} {height} />
          </clipPath>
        </defs>
        <path class="nobody" d="M0 {Y}H{fixed === null ? nowX : width}" />
        {#if fixed === null}<path class="ahead" d="M{nowX} {Y}H{width}" />{/if}
        <g clip-path="url(#past)">
          <g {@attach drift}>
            <!-- Before the start of the cluster there is nothing to show: a paper-coloured rectangle covers the
               dots. -->
            <rect class="paper" x={-20_000} y={Y - 3} width={20_000} height="6" />
            <!-- Two spans may begin in the same millisecond, so their position in the list is the key. -->
            {#each spans as span, at (at)}
              <rect class="paper" x={span.x} y={Y - 3} width={span.width ?? 0} height="6" />
              {#if span.width === null}<rect
                  class="ribbon t{span.term % 6}"
                  x={span.x}
                  y={Y - 3}
                  height="6"
                  rx="1"
                  {@attach grow} />
              {:else}<rect
                  class="ribbon t{span.term % 6}"
                  x={span.x}
                  y={Y - 3}
                  width={span.width}
                  height="6"
                  rx="1" />{/if}
            {/each}
            {#if width >= 500}<text
                class="axis"
                x={(pastFromMs - line.startMs) * perMs}
                y={Math.min(62, height - 6)}
                {@attach hideIfClipped}>
                {reachMs > line.startMs + 1
                  ? page.text.runs.reach((reachMs / 1000).toFixed(1))
                  : page.text.time.start}
              </text>{/if}
            <TrackMarks {marks} y={Y} />
            {#if parent}<BranchLane
                lane={parent}
                fromMs={player.lane.branchedAtMs}
                startMs={line.startMs}
                {perMs}
                y={Y}
                row={0} />{/if}
            {#each others.filter((lane) => lane !== parent) as lane, index (lane.id)}
              {#if lane.parent !== null}<BranchLane
                  {lane}
                  fromMs={lane.branchedAtMs}
                  startMs={line.startMs}
                  {perMs}
                  y={Y}
                  row={index + (parent ? 1 : 0)} />{/if}
            {/each}
            {#if player.runs.divergence}
              {@const x = (player.runs.divergence.atMs - line.startMs) * perMs}
              <path class="parting" d="M{x} 8V{height - 8}" />
              <text class="axis" x={x - 4} y={narrow ? 12 : height - 5} text-anchor="end">
                {page.text.runs.diverged}
              </text>
            {/if}
            {#if session.monitor.invariants.broken}
              {@const x = (session.monitor.invariants.broken.atMs - line.startMs) * perMs}
              <circle class="broken" cx={x} cy={Y} r="7.5" /><text
                class="bang chart-label text-middle"
                {x}
                y={Y + 4}>
                !
              </text>
            {/if}
          </g>
          {#if fixed !== null}
            {@const x = xOf(fixed, player.lane.cluster.span?.toMs ?? 0)}
            <rect class="paper" {x} y="0" width={Math.max(width - x, 0)} height={height - 2} /><path
              class="ahead"
              d="M{x} {Y}H{width}" /><path class="ahead" d="M{x} {Y - 8}v16" />
          {/if}
        </g>
        <!-- On a phone the words are under the playhead. -->
        <path class="needle" d="M{playheadX} 4V{(narrow ? height - 12 : height) - 6}" />
        <path class="accent-fill" d="M{playheadX - 6} 3h12v7l-6 6l-6-6z" />
        <text class="now" x={label.x} y={label.y} text-anchor={label.anchor}>
          {fitLabel(headline, Math.floor(label.room / 6.7))}
        </text>
      </svg>
    {/if}
  </div>
  <!-- It lies over the track, which must keep its size while it is dragged. -->
  {#if player.isPast}<button
      type="button"
      class="chip dark"
      style:top="{Y}px"
      title={page.text.runs.nowTitle}
      onclick={() => player.goLive()}>
      {page.text.runs.now}
    </button>{/if}
</div>

<style>
.chip {
  position: absolute;
  right: 4px;
  transform: translateY(-50%);
}
.track {
  cursor: ew-resize;
  touch-action: none;
  user-select: none;
}
.nobody {
  stroke: var(--ink-4);
  stroke-width: 1.5;
  stroke-dasharray: 2 3;
}
.ahead {
  stroke: var(--line-strong);
}
.paper {
  fill: var(--page);
}
.parting {
  stroke: var(--ink);
  stroke-width: 1.25;
  stroke-dasharray: 3 3;
}
.broken {
  fill: var(--violation);
  stroke: var(--page);
  stroke-width: 2;
}
.bang {
  fill: var(--page);
}
.needle {
  stroke: var(--accent);
  stroke-width: 1.5;
}
.now {
  font-size: var(--t-xs);
  font-weight: 700;
  paint-order: stroke;
  stroke: var(--page);
  stroke-width: 4px;
  stroke-linejoin: round;
}
</style>
