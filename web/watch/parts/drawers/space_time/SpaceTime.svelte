<script lang="ts">
// The messages between members over time. A lane is a member; a line that reaches a lane is a message that
// was received.
import {
  countHeartbeats,
  isHeartbeat,
  laneSegments,
  rayOf,
  type RayPicture,
  rulerTicks,
  timeRuler,
} from "./space_time.ts";
import { placeLabels } from "./space_time_labels.ts";
import type { MessageShape } from "#web/kit/geometry/marks.ts";
import { carries } from "#web/watch/model/followed_entry.ts";
import { timingOf } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import { untrack } from "svelte";
import { abbreviate } from "#core/base/abbreviate.ts";
import { panelStrings } from "#web/text/panels.ts";
import MemberLane from "./MemberLane.svelte";
import Ray from "./Ray.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { droppedFrom } from "#workers/browser/event_log.ts";
import { roleWordOf } from "#web/watch/text/role_word.ts";

interface Props {
  /** Overrides the ShiViz export, which by default uses the recorder's data. */
  readonly onsave?: () => void;
  /** The end time of a fully recorded run. If set, the diagram also shows events after the current moment. */
  readonly endMs?: number;
}
let { onsave, endMs }: Props = $props();
const page = getPage();
const session = getSession();
const { display, panels, player, recorders, selection } = session;
const text = $derived(panelStrings(page.language).spaceTime);
const recorder = $derived(recorders.recorder);

const NAME_WIDTH = 118;
const RIGHT = 44;
/** The drawing's padding, which `width` includes. */
const LEFT = 12;
const TOP = 30;
const RAYS_MAX = 260;
/** More messages than this get no labels. */
const LABELLED_RAYS_MAX = 30;
/** The fraction of the diagram that lies after the current moment. */
const AHEAD = 1 / 3;
/** Room for the label of the last moment. */
const BEHIND_END = 1 / 8;
/** The selectable lengths of the diagram, in heartbeats. */
const SPANS = [3, 8, 20, 60, 200] as const;

let width = $state(0);
let height = $state(0);
// A program's log is dense with messages, so it starts with a shorter span.
let span: number = $state(untrack(() => (endMs === undefined ? 8 : 3)));
let heartbeats: "counted" | "drawn" | "hidden" = $state("counted");
let shape: MessageShape | "all" = $state("all");
let hidden: readonly string[] = $state.raw([]);
/** The moment at which the diagram is held while the reader inspects it; null follows the clock. */
let heldMs: number | null = $state(null);

const timing = $derived(timingOf(display.frame));
const beatMs = $derived(timing.tickMs * timing.heartbeatTicks);
const nowMs = $derived(
  heldMs ??
    (endMs === undefined
      ? display.moment.nowMs
      : Math.min(endMs + span * beatMs * BEHIND_END, display.moment.nowMs + span * beatMs * AHEAD)),
);
/** The moment on the stage. */
const shownMs = $derived(player.isPast ? Math.min(player.now(), nowMs) : nowMs);
const lanes = $derived(display.members.filter(({ name }) => !hidden.includes(name)));
const pitch = $derived(Math.min(74, Math.max(34, (height - TOP - 30) / Math.max(1, lanes.length))));
const yOf = $derived(new Map(lanes.map(({ id }, at) => [id as string, TOP + 18 + at * pitch])));

const picture = $derived.by(() => {
  const fromMs = Math.max(recorder.startMs, nowMs - span * beatMs);
  const inSight = recorder.flights.filter(
    (flight) => flight.deliverAtMs > fromMs && flight.sentAtMs <= nowMs,
  );
  const plain = heartbeats === "drawn" ? inSight : inSight.filter((flight) => !isHeartbeat(flight));
  const events = player.archive.filter(
    ({ atMs, event }) =>
      atMs >= fromMs && atMs <= nowMs && (event.kind === "role" || event.kind === "operator"),
  );
  const busy = [
    ...plain.map((flight): [number, number] => [flight.sentAtMs, Math.min(flight.deliverAtMs, nowMs)]),
    ...events.map(({ atMs }): [number, number] => [atMs, atMs]),
  ];
  const ruler = timeRuler(busy, {
    fromMs,
    toMs: nowMs,
    width: Math.max(120, width - NAME_WIDTH - RIGHT),
    quietMs: beatMs * 0.8,
  });
  const folded = (ms: number) => ruler.folds.some((fold) => ms > fold.fromMs && ms < fold.toMs);
  const drawn = (
    heartbeats === "hidden"
      ? plain
      : inSight.filter((flight) => !isHeartbeat(flight) || !folded(flight.sentAtMs))
  )
    .filter(({ from, to }) => yOf.has(from) && yOf.has(to))
    .slice(-RAYS_MAX);
  return { ruler, inSight, drawn, wishes: events.filter(({ event }) => event.kind === "operator") };
});
const rays = $derived(
  picture.drawn.map((flight) =>
    rayOf(flight, { ruler: picture.ruler, yFrom: yOf.get(flight.from)!, yTo: yOf.get(flight.to)!, nowMs }),
  ),
);
const ticks = $derived(rulerTicks(picture.ruler, 84));
const bottom = $derived(TOP + 18 + lanes.length * pitch - pitch / 2);
const bands = $derived(
  lanes.map((one) => ({
    y: yOf.get(one.id)!,
    segments: laneSegments(one, droppedFrom(player.archive).roles.concat(player.archive), picture.ruler),
  })),
);
const labels = $derived(
  placeLabels({
    ruler: picture.ruler,
    bounds: { left: -4, right: width - NAME_WIDTH - LEFT + 2, top: 0, bottom: Math.max(height, bottom + 20) },
    axisY: TOP - 14,
    countY: TOP + 22 + pitch / 2,
    now: { atMs: shownMs, text: player.isPast ? text.here : heldMs === null ? text.now : text.held },
    ticks,
    folds: picture.ruler.folds.map((fold) => ({
      ...fold,
      ...countHeartbeats(heartbeats === "hidden" ? [] : picture.inSight, fold),
      texts: [text.quiet(fold.toMs - fold.fromMs), text.ms(fold.toMs - fold.fromMs)],
    })),
    lanes: bands,
    rays: rays.length > LABELLED_RAYS_MAX ? [] : rays.map((ray) => ({ ray, text: text.short(ray.flight) })),
  }),
);

function point(event: MouseEvent & { currentTarget: SVGRectElement }): void {
  const box = event.currentTarget.getBoundingClientRect();
  // The diagram does not move while the stage goes back in time, so that the reader can see the place of the
  // selected moment in it.
  heldMs ??= nowMs;
  page.act(player.seek(picture.ruler.ms(event.clientX - box.left)));
}

/** Only messages that match the search, or carry the followed entry, are drawn at full strength. */
function isDim(ray: RayPicture): boolean {
  if (shape !== "all" && ray.shape !== shape) return true;
  return selection.followed !== null && !carries(ray.flight, selection.followed);
}

/** The messages and events in sight, as a log with vector clocks. */
async function saveForShiviz(): Promise<void> {
  const { saveSpaceTime } = await import("./save_space_time.ts");
  saveSpaceTime(session, picture.ruler);
}

function holdOrFollow(): void {
  heldMs = heldMs === null ? player.now() : null;
  if (heldMs === null && player.isPast) player.goLive();
}

function hide(name: string): void {
  hidden = hidden.includes(name) ? hidden.filter((one) => one !== name) : [...hidden, name];
}
</script>

<div class="space region">
  <header class="toolbar">
    <h2>{text.title}</h2>
    <span class="sub hint truncate not-on-phone">{text.how}</span>
    <span class="grow"></span>
    <label class="sub">
      {text.heartbeats}
      <select class="bare-select" bind:value={heartbeats}>
        {#each ["counted", "drawn", "hidden"] as const as one (one)}<option value={one}>
            {text.beats[one]}
          </option>{/each}
      </select>
    </label>
    <label class="sub">
      {text.find}
      <select class="bare-select" bind:value={shape}>
        <option value="all">
          {text.all}
        </option>{#each ["append", "vote", "preVote", "heartbeat", "snapshot", "read", "client", "lead"] as const as one (one)}<option
            value={one}>
            {text.shapes[one]}
          </option>{/each}
      </select>
    </label>
    <label class="sub">
      {text.span}
      <select class="bare-select" bind:value={span}>
        {#each SPANS as one (one)}<option value={one}>{text.ms(one * beatMs)}</option>{/each}
      </select>
    </label>
    <button
      type="button"
      class="btn sm"
      title={text.shivizTitle}
      onclick={() => (onsave ? onsave() : page.act(saveForShiviz()))}>
      {text.shiviz}
    </button>
    <button type="button" class="btn sm" aria-pressed={heldMs !== null} onclick={holdOrFollow}>
      {heldMs === null ? text.hold : text.follow}
    </button>
  </header>
  {#if hidden.length > 0}
    <p class="sub back hstack gap-8">
      {text.hiddenOnes}
      {#each hidden as name (name)}<button type="button" class="btn sm" onclick={() => hide(name)}>
          {text.show(name)}
        </button>{/each}
    </p>
  {/if}
  <div class="drawing" bind:clientWidth={width} bind:clientHeight={height}>
    {#if width > 0}
      <svg {width} height={Math.max(height, bottom + 20)} role="group" aria-label={text.title}>
        <g transform="translate({NAME_WIDTH} 0)">
          {#each picture.ruler.folds as { x, width }}
            <rect class="fold well-fill" {x} y={TOP - 16} {width} height={Math.max(0, bottom - TOP + 16)} />
          {/each}
          {#each ticks as ms (ms)}<path
              class="tick grid-line"
              d="M{picture.ruler.x(ms)} {TOP - 8}V{bottom}" />{/each}
          {#each labels.axis as { text, x, y }}<text class="axis text-middle" {x} {y}>{text}</text>{/each}
        </g>
        {#each lanes as member, at (member.id)}
          {const y = $derived(TOP + 18 + at * pitch)}
          <foreignObject x="0" y={y - 16} width={NAME_WIDTH - 6} height="32">
            <button
              type="button"
              class="name hstack wrap"
              title={text.hide(member.name)}
              onclick={() => hide(member.name)}>
              <b>{member.name}</b><span class="sub">{roleWordOf(display.frame, member, page.text)}</span>
            </button>
          </foreignObject>
          <g transform="translate({NAME_WIDTH} 0)">
            <MemberLane segments={bands[at]!.segments} ruler={picture.ruler} {y} />
          </g>
        {/each}
        <g transform="translate({NAME_WIDTH} 0)">
          {#each labels.terms as { term, x, y }}
            <text class="lane-term t{term % 6} chart-label text-middle" {x} {y}>{term}</text>
          {/each}
          <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
          <rect
            class="ground hit"
            x="0"
            y={TOP - 8}
            width={Math.max(0, width - NAME_WIDTH - RIGHT)}
            height={Math.max(0, bottom - TOP)}
            onclick={point} />
          {#each picture.wishes as wish (wish.number)}
            <g class="wish">
              <title>
                {wish.event.kind === "operator"
                  ? `${wish.event.verb} ${wish.event.names.map((name) => abbreviate(name)).join(" ")}`
                  : ""}
              </title><path d="M{picture.ruler.x(wish.atMs)} {TOP - 6}V{bottom}" />
            </g>
          {/each}
          {#each rays as ray (ray.flight.messageId)}
            <Ray
              {ray}
              dim={isDim(ray)}
              label={labels.rays.get(ray)}
              selected={panels.message?.messageId === ray.flight.messageId}
              title={page.text.stage.summary(ray.flight)}
              onselect={(event) =>
                panels.openMessage({
                  messageId: ray.flight.messageId,
                  x: event.clientX,
                  y: event.clientY,
                })} />
          {/each}
          {#each labels.counts as { kind, text: count, x, y }}
            <g class={{ lost: kind === "lost" }}>
              <title>{count} {text[kind]}</title>
              <circle class="dot" cx={x} cy={y - 4} r="9" />
              <text class="count chart-label text-middle" {x} {y}>{count}</text>
              {#if kind === "lost"}<path class="slash" d="M{x - 9} {y + 5}l18 -18" />{/if}
            </g>
          {/each}
          <path class="now" d="M{picture.ruler.x(shownMs)} {TOP - 6}V{bottom}" />
          {#each labels.now as { text, x, y }}<text class="nowword chart-label text-middle" {x} {y}>
              {text}
            </text>{/each}
        </g>
      </svg>
    {/if}
  </div>
</div>

<style>
.space {
  grid-template-rows: auto auto minmax(0, 1fr);
}
header {
  padding: var(--s-8) var(--s-20) var(--s-4);
}
@media (max-width: 799.9px) {
  header {
    padding: var(--s-6) var(--s-12) 0;
  }
}
.back {
  padding: 0 var(--s-20);
}
.drawing {
  grid-row: 3;
  min-height: 0;
  overflow-y: auto;
  overflow-x: hidden;
  padding-left: var(--s-12);
}
/* A long role goes under the name. */
.name {
  align-content: center;
  column-gap: var(--s-4);
  width: 100%;
  height: 32px;
  overflow: hidden;
  white-space: nowrap;
  line-height: 15px;
  padding-left: var(--s-6);
}
.dot {
  fill: var(--panel);
  stroke: var(--msg);
  stroke-width: 1.5;
}
.lost .dot {
  stroke: var(--msg-dim);
}
.wish path {
  stroke: var(--ink-4);
  stroke-dasharray: 2 3;
}
.now {
  stroke: var(--accent);
  stroke-width: 1.75;
}
.lane-term {
  fill: var(--hue-ink);
}
.nowword {
  fill: var(--accent);
}
</style>
