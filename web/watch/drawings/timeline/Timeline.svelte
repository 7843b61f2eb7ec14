<script lang="ts" generics="Chapter extends { readonly atMs: number }">
// The whole run: a segment for each chapter, coloured by the terms of its leaders, and dotted where no member
// led a quorum. A press on a segment goes to its chapter, and a drag to any moment.
import { getPage } from "#web/app/page.svelte.ts";
import { type Band, bandsOf, msAt, type Segment, segmentAt, segmentsOf, xIn } from "./segments.ts";
import type { TimeLine } from "#web/watch/model/timeline.ts";

interface Props {
  /** Without any, the run is one segment, and a press seeks. */
  readonly chapters: readonly Chapter[];
  /** The index of the chapter at the playhead. */
  readonly current: number;
  readonly line: TimeLine;
  /** What can be shown. Chapters can begin after `toMs`. */
  readonly fromMs: number;
  readonly toMs: number;
  /** Null in the present. */
  readonly atMs: number | null;
  readonly isPlaying: boolean;
  readonly calmScale: number;
  readonly violationMs: number | undefined;
  /** Where two compared runs begin to differ. */
  readonly divergenceMs: number | undefined;
  readonly titleOf: (chapter: Chapter) => string;
  readonly onchapter: (chapter: Chapter) => void;
  readonly onseek: (ms: number) => void;
}
let { chapters, current, line, fromMs, toMs, atMs, isPlaying, calmScale, ...more }: Props = $props();

const [HEIGHT, Y, EDGE] = [48, 33, 8] as const;
const NUMBERED_COUNT_MAX = 12;
/** Pixels that each chapter needs on average for all to be numbered. */
const NUMBER_ROOM = 26;
/** A pointer that moves further than this many pixels drags. */
const DRAG_MIN = 4;

const page = getPage();
let width = $state(0);
const segments = $derived(
  segmentsOf(
    chapters.length > 0 ? chapters.map((one) => one.atMs) : [line.startMs],
    { stepsMs: line.stepsMs, endMs: toMs, calmScale },
    Math.max(width - 2 * EDGE, 1),
  ),
);
const hasChoice = $derived(chapters.length > 1);
const numbersAll = $derived(chapters.length <= Math.min(NUMBERED_COUNT_MAX, width / NUMBER_ROOM));
const xOf = (ms: number, among = segments) =>
  xIn(among.findLast(({ timesMs }) => timesMs[0]! <= ms) ?? among[0]!, ms);
const playheadX = $derived.by(() => {
  const segment = segments[current] ?? segments[0]!;
  return xIn(segment, atMs ?? (segment === segments.at(-1) ? Infinity : toMs));
});
/** A screen reader says every change of a focused slider, so the value does not follow a running clock. */
const value = $derived.by(() => {
  const { runs, time } = page.text;
  if (isPlaying) return { min: 0, max: 1, now: 1, text: atMs === null ? runs.now : runs.replaying };
  const chapter = chapters[current] ? time.chapter(current + 1, more.titleOf(chapters[current])) : "";
  const text = atMs === null ? runs.now : runs.past((atMs / 1000).toFixed(3), chapter);
  return { min: Math.floor(fromMs), max: Math.ceil(toMs), now: Math.round(atMs ?? toMs), text };
});

/** The parts of a band in which a member led. */
function ribbonsIn({ first, last }: Band) {
  const own = segments.slice(first, last + 1);
  const [firstMs, lastMs] = [own[0]!.timesMs[0]!, own.at(-1)!.timesMs.at(-1)!];
  const openEndMs = last === segments.length - 1 && firstMs <= toMs ? Infinity : toMs;
  return line.spans.flatMap(({ fromMs, toMs, term }) => {
    const untilMs = toMs ?? openEndMs;
    // A span that begins after the moment on screen has no length yet.
    if (fromMs > lastMs || untilMs <= firstMs || untilMs < fromMs) return [];
    const x = fromMs <= firstMs ? own[0]!.x : xOf(fromMs, own);
    return { x, width: xOf(untilMs > lastMs ? Infinity : untilMs, own) - x, term };
  });
}

/** The segments stay as they were at the press, though a seek can change them. */
let held: { readonly segments: readonly Segment[]; readonly x: number; isDrag: boolean } | null = null;
let wantedMs: number | null = null;

type Pointer = PointerEvent & { currentTarget: HTMLElement };
const placeOf = (event: Pointer) => event.clientX - event.currentTarget.getBoundingClientRect().left - EDGE;

function grab(event: Pointer): void {
  if (event.button !== 0) return;
  event.currentTarget.setPointerCapture(event.pointerId);
  held = { segments, x: placeOf(event), isDrag: chapters.length === 0 };
  drag(event);
}

/** One seek per frame: the pointer moves faster than a replay can follow. */
function drag(event: Pointer): void {
  if (held === null || !(held.isDrag ||= Math.abs(placeOf(event) - held.x) > DRAG_MIN)) return;
  if (wantedMs === null) requestAnimationFrame(seekWanted);
  wantedMs = msAt(held.segments, placeOf(event));
}

function seekWanted(): void {
  const ms = wantedMs;
  wantedMs = null;
  if (ms !== null) more.onseek(ms);
}

/** The last seek must not wait for a frame, or it would undo a key or a button that is pressed meanwhile. */
function letGo(): void {
  held = null;
  seekWanted();
}

function release(): void {
  const chapter = held?.isDrag === false ? chapters[segmentAt(held.segments, held.x)] : undefined;
  letGo();
  if (chapter) more.onchapter(chapter);
}
</script>

<div
  class="track can-shrink relative clips"
  bind:clientWidth={width}
  style:height="{HEIGHT}px"
  role="slider"
  tabindex="0"
  aria-label={page.text.time.track}
  aria-valuemin={value.min}
  aria-valuemax={value.max}
  aria-valuenow={value.now}
  aria-valuetext={value.text}
  data-at={atMs === null ? "now" : String(atMs)}
  onpointerdown={grab}
  onpointermove={drag}
  onpointerup={release}
  onpointercancel={letGo}>
  <svg {width} height={HEIGHT} viewBox="{-EDGE} 0 {Math.max(width, 1)} {HEIGHT}" aria-hidden="true">
    {#each bandsOf(segments, current) as band, place (place)}
      {const at = $derived(band.last)}
      {const chapter = $derived(chapters[at])}
      {const segment = $derived(segments[at]!)}
      {const { x } = $derived(segments[band.first]!)}
      {const width = $derived(segment.x + segment.width - x)}
      {const gap = $derived((segments[at + 1]?.x ?? 0) - x - width)}
      <g class={{ ahead: at > current }} data-segment={at + 1}>
        {#if chapter && band.first === at}<title>
            {page.text.time.chapter(at + 1, more.titleOf(chapter))}
          </title>{/if}
        <rect class="hit" {x} {width} height={HEIGHT} />
        <path class="nobody" d="M{x} {Y}h{width}" />
        {#each ribbonsIn(band) as ribbon, part (part)}
          <rect
            class="ribbon t{ribbon.term % 6}"
            x={ribbon.x}
            y={Y - 5}
            width={ribbon.width}
            height="10"
            rx="2" />
        {/each}
        {#if hasChoice && at === current}
          <rect class="outline" x={x - 2} y={Y - 7.5} width={width + 4} height="15" rx="4.5" />
        {/if}
        {#if hasChoice && (at === current || numbersAll)}
          {const isLast = $derived(at === segments.length - 1 && at >= 9)}
          <text
            class={{ current: at === current }}
            x={isLast ? x + width - 4 : x + 3}
            y={Y - 12}
            text-anchor={isLast ? "end" : null}>
            {at + 1}
          </text>
        {/if}
      </g>
      {#if segment.endsInSilence && gap >= 8}
        <path class="silence" data-silence d="M{x + width + gap / 2 - 3} {Y + 6}l3 -12m0.5 12l3 -12" />
      {/if}
    {/each}
    {#if more.divergenceMs !== undefined}
      <path class="parting" d="M{xOf(more.divergenceMs)} 8V{HEIGHT}">
        <title>{page.text.runs.diverged}</title>
      </path>
    {/if}
    <g class="click-through" transform="translate({playheadX.toFixed(0)} 0)">
      <path class="needle" d="M0 4V{HEIGHT - 2}" /><path class="accent-fill" d="M-5 1h10v6l-5 4l-5-4z" />
    </g>
    {#if more.violationMs !== undefined}
      {const x = $derived(xOf(more.violationMs))}
      <circle class="broken" cx={x} cy={Y} r="7" />
      <text class="bang chart-label text-middle" {x} y={Y + 4}>!</text>
    {/if}
  </svg>
</div>

<style>
.track {
  cursor: pointer;
  touch-action: none;
  user-select: none;
}
svg {
  position: absolute;
}
.hit {
  fill: transparent;
}
.nobody {
  stroke: var(--ink-4);
  stroke-width: 1.5;
  stroke-dasharray: 2 3;
}
.ahead .ribbon {
  fill: color-mix(in srgb, var(--hue) var(--tint), var(--page));
}
.outline,
.needle {
  fill: none;
  stroke: var(--accent);
  stroke-width: 1.5;
}
text {
  font-size: var(--t-xs);
  fill: var(--ink-3);
}
text.current {
  font-weight: 700;
  fill: var(--ink);
}
.silence {
  stroke: var(--ink-3);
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
text.bang {
  fill: var(--page);
}
</style>
