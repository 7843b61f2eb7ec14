<script lang="ts">
// Actions that are drawn on the stage. A lasso around members opens their menu. A member pulled out of the
// ring is isolated. The knife cuts the links that it crosses. With Alt the cut is one-way: the other members
// no longer receive messages from the member that was pulled out, and members at the right of the knife no
// longer receive messages from those at its left. Where there are sites, a pulled member moves to another
// one.
import type { Point } from "#web/kit/geometry/angles.ts";
import { linkPath } from "#web/kit/geometry/flight.ts";
import type { RingLayout } from "#web/kit/geometry/ring_layout.ts";
import type { SitedLayout } from "#web/watch/drawings/sites/site_layout.ts";
import {
  extendStroke,
  linksCrossed,
  placesInside,
  STROKE_PX_MIN,
  strokePath,
} from "#web/watch/drawings/geometry/strokes.ts";
import { isEmbedded } from "#web/addresses/embed.ts";
import type { MemberId } from "#core/base/ids.ts";
import type { ClusterCommand } from "#core/cluster/actions/actions.ts";
import { linkState } from "#core/cluster/network/links.ts";
import { memberByName } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import { siteViewFor } from "#web/watch/drawings/sites/site_view.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";

let { layout, sited, svg }: { layout: RingLayout; sited: SitedLayout | null; svg: SVGSVGElement } = $props();
const page = getPage();
const { display, operator, panels, selection } = getSession();
const sites = $derived(siteViewFor(display.topology));
let stroke: readonly Point[] = $state.raw([]);
/** The member that is being pulled. */
let pulled: string | null = $state(null);
let start: Point | null = null;
const pulledPlace = $derived(layout.places[display.members.findIndex(({ name }) => name === pulled)] ?? null);
/** The pointer is outside the ring: releasing it there isolates the member. */
const isOut = $derived.by(() => {
  const at = stroke[stroke.length - 1];
  const { centre, ringRadius, discRadius, stretch = 1 } = layout;
  return (
    pulled !== null &&
    sited === null &&
    at !== undefined &&
    Math.hypot((at.x - centre.x) / stretch, at.y - centre.y) > ringRadius + 2 * discRadius
  );
});

function pointOf(event: PointerEvent): Point {
  const box = svg.getBoundingClientRect();
  return { x: Math.round(event.clientX - box.left), y: Math.round(event.clientY - box.top) };
}

function down(event: PointerEvent): void {
  if (event.button !== 0 || !event.isPrimary) return;
  const isKnife = panels.tool === "knife";
  // In an embed, touch scrolls the host page. With sites, touch users have "Move to" in the member's menu.
  if (!isKnife && (isEmbedded || sited !== null) && event.pointerType === "touch") return;
  const member = event.target instanceof Element ? event.target.closest<SVGElement>("[data-member]") : null;
  pulled = isKnife ? null : (member?.dataset["member"] ?? null);
  start = pointOf(event);
}

function move(event: PointerEvent): void {
  if (start === null) return;
  // A quick drag can leave the stage before it is captured, and be released elsewhere.
  if (event.buttons === 0) return end();
  const point = pointOf(event);
  if (stroke.length === 0) {
    if (Math.hypot(point.x - start.x, point.y - start.y) < STROKE_PX_MIN) return;
    // From here on the gesture is not a click on a link or a member.
    svg.setPointerCapture(event.pointerId);
    stroke = [start];
  }
  if (pulled !== null) return void (stroke = [start, point]);
  stroke = extendStroke(stroke, point);
  if (panels.tool === "select") surround();
}

/** Marks the members inside the lasso while it is drawn. */
function surround(): void {
  const names = placesInside(layout.places, stroke).map((place) => display.members[place]!.name);
  selection.selectGroup(names);
}

function up({ altKey }: PointerEvent): void {
  const drawn = stroke;
  const isClick = drawn.length === 0;
  const [member, isParted] = [pulled, isOut];
  end();
  if (isClick) return;
  if (sites && sited && (member !== null || panels.tool === "knife")) {
    const commands =
      member === null
        ? sites.knifeCommands(display.frame, sited, drawn)
        : sites.dropCommands(display.frame, sited, { name: member, at: drawn[1] ?? drawn[0]! });
    panels.pickTool("select");
    return page.act(operator.act(...commands));
  }
  if (member !== null) {
    const own = memberByName(display.frame, member);
    const others = display.members.filter(({ name }) => name !== member);
    if (isParted && own) {
      page.act(operator.act(...others.map((other) => cutOf(own.id, other.id, altKey))));
    }
    return;
  }
  if (panels.tool === "knife") cut(drawn, altKey);
  else if (selection.group.length > 0) openBeside(placesInside(layout.places, drawn));
}

/** The menu opens to the right of the members it belongs to, so that it does not cover them. */
function openBeside(inside: readonly number[]): void {
  const places = inside.map((index) => layout.places[index]!);
  const box = svg.getBoundingClientRect();
  const right = Math.max(...places.map(({ x }) => x)) + layout.discRadius + 18;
  panels.openGroup(box.left + right, box.top + Math.min(...places.map(({ y }) => y)));
}

function end(): void {
  start = null;
  pulled = null;
  stroke = [];
}

function cutOf(from: MemberId, to: MemberId, oneWay: boolean): ClusterCommand {
  return oneWay ? { kind: "cut", from, to } : { kind: "cutBoth", a: from, b: to };
}

function cut(drawn: readonly Point[], oneWay: boolean): void {
  const { members, frame } = display;
  const cuts = linksCrossed(layout.places, drawn)
    .map(({ left, right }) => ({ from: members[left]!, to: members[right]! }))
    .filter(({ from, to }) => linkState(frame.cuts, from.id, to.id) !== "cut")
    .map(({ from, to }) => cutOf(from.id, to.id, oneWay));
  page.act(operator.act(...cuts));
  panels.pickTool("select");
}

$effect(() => {
  const listeners = { pointerdown: down, pointermove: move, pointerup: up, pointercancel: end };
  for (const [name, listener] of Object.entries(listeners)) {
    svg.addEventListener(name, listener as EventListener);
  }
  return () => {
    for (const [name, listener] of Object.entries(listeners)) {
      svg.removeEventListener(name, listener as EventListener);
    }
  };
});
</script>

{#if pulledPlace && stroke.length > 1}
  {const at = $derived(stroke[1]!)}
  <path d={linkPath(pulledPlace, at, { discRadius: layout.discRadius, scale: 0 })} />
  <circle class={{ out: isOut }} cx={at.x} cy={at.y} r={layout.discRadius} />
  {#if sites && sited}<sites.SiteDrop frame={display.frame} layout={sited} name={pulled!} {at} />{/if}
  {#if isOut}<text
      class="halo extra-bold click-through"
      x={at.x}
      y={at.y - layout.discRadius - 10}
      text-anchor="middle">
      {page.text.verbs.isolate}
    </text>{/if}
{:else if stroke.length > 1}
  <path class={panels.tool === "knife" ? "blade" : "lasso"} d={strokePath(stroke, panels.tool !== "knife")} />
{/if}

<style>
path,
circle {
  fill: none;
  stroke: var(--accent);
  stroke-width: 1.5;
  stroke-dasharray: 5 4;
  pointer-events: none;
}
.lasso,
.out {
  fill: var(--accent);
  fill-opacity: 0.08;
}
</style>
