<script lang="ts">
// The background of a multi-site stage: a box for each site and a link between each pair. Those in the quorum
// are shaded. Clicking a site's name or a link opens its menu.
import { shortcutKey } from "#web/kit/shortcuts.ts";
import type { SitedLayout } from "./site_layout.ts";
import type { SiteMarks } from "./site_marks.ts";
import CutWall from "../ring/CutWall.svelte";
import { segmentPath } from "#web/kit/geometry/flight.ts";
import { middleOf } from "../geometry/room.ts";
import { isSingleKey } from "#web/kit/keys.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { siteMenu, type SiteTarget } from "./site_actions.ts";
import { siteText } from "./site_facts.ts";
import type { Connectivity } from "#core/cluster/frame/reading.ts";
import type { Point } from "#web/kit/geometry/angles.ts";
import type { Operation } from "#web/watch/model/operation.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";

interface Props {
  readonly layout: SitedLayout;
  readonly marks: SiteMarks;
  readonly frame: ClusterFrame;
  readonly connectivity: Connectivity;
  readonly onmenu: (target: SiteTarget & Point) => void;
  /** The key of a menu's row was pressed. `find` looks that row up in the current state. */
  readonly onrow: (find: (frame: ClusterFrame) => Operation | undefined) => void;
}
let { layout, marks, frame, connectivity, onmenu, onrow }: Props = $props();
const page = getPage();
const text = $derived(siteText(page.language));
const isFlat = $derived(layout.headHeight < 30);

/** Running members that have no contact with the others of their site. */
const islands = $derived(
  layout.boxes.flatMap(({ indexes }) => {
    const { sides, quorumGroup } = connectivity;
    const main = indexes.find((index) => quorumGroup?.indexes.includes(index)) ?? indexes[0]!;
    const mainland = sides.find((group) => group.indexes.includes(main));
    return indexes
      .filter((index) => !mainland?.indexes.includes(index))
      .map((index) => layout.places[index]!);
  }),
);

/** A press or Enter opens the menu, and the key of one of its rows acts at once. */
function opens(target: SiteTarget) {
  const open = (event: Event, x: number, y: number) => {
    event.preventDefault();
    event.stopPropagation();
    onmenu({ ...target, x, y });
  };
  const press = (event: MouseEvent) => open(event, event.clientX, event.clientY);
  const onkeydown = (event: KeyboardEvent & { currentTarget: Element }) => {
    const { right, top } = event.currentTarget.getBoundingClientRect();
    if (event.key === "Enter" || event.key === " ") return open(event, right, top);
    const find = (state: ClusterFrame) =>
      siteMenu(state, target, page)?.rows.find(({ key }) => key === shortcutKey(event).toUpperCase());
    if (find(frame) === undefined || !isSingleKey(event, page)) return;
    event.stopPropagation();
    if (!event.repeat) onrow(find);
  };
  return {
    role: "button",
    tabindex: 0,
    "aria-haspopup": "menu" as const,
    onclick: press,
    oncontextmenu: press,
    onkeydown,
  };
}
</script>

{#each marks.trunks as { a, b, reach, isWet }, at (at)}
  {#if isWet}<path
      class="bank"
      d={segmentPath({ from: middleOf(a), to: middleOf(b) })}
      stroke-width={2 * reach + 2} />{/if}
{/each}
{#each marks.boxes as { area: { name, left, top, right, bottom }, isDown, isHolding } (name)}
  <rect
    class={["site", { wet: isHolding, split: marks.isSplit && isHolding, down: isDown }]}
    x={left}
    y={top}
    width={right - left}
    height={bottom - top}
    rx={isFlat ? 8 : 14} />
{/each}
{#each marks.trunks as trunk, at (at)}
  {const target = $derived({ a: trunk.a.name, b: trunk.b.name })}
  {const path = $derived(segmentPath(trunk))}
  {#if trunk.isWet}<path class="channel" d={path} stroke-width={2 * trunk.reach} />{/if}
  <g
    class="control"
    aria-label="{text.link(target.a, target.b)}, {trunk.words}"
    data-trunk="{target.a} {target.b}"
    data-cut={trunk.wall !== null}
    {...opens(target)}>
    <path class={["trunk", { dead: trunk.isDead }]} d={path} />
    <path class="hit" d={path} />
    {#if trunk.wall}<CutWall wall={trunk.wall} width={11} />{/if}
  </g>
{/each}
{#each islands as { x, y }, at (at)}<circle
    class="island"
    cx={x}
    cy={y}
    r={layout.discRadius + 15 * layout.scale} />{/each}
{#each marks.boxes as { area: box, isDown } (box.name)}
  {const y = $derived(box.top + layout.headHeight / 2 + 2)}
  {const width = $derived(box.right - box.left)}
  <g
    class="control"
    aria-label={isDown ? `${text.site(box.name)}, ${text.down}` : text.site(box.name)}
    data-site={box.name}
    data-down={isDown}
    {...opens({ a: box.name })}>
    <rect class="hit" x={box.left} y={box.top} {width} height={Math.max(layout.headHeight, 44)} rx="8" />
    <path class="dots" d="M{box.right - 23} {y}h12" />
  </g>
{/each}

<style>
.site {
  fill: var(--panel);
  stroke: var(--line-strong);
  transition: fill var(--d-base);
}
.wet {
  fill: var(--water);
  stroke: var(--water-line);
}
.split {
  fill: var(--violation-wash);
  stroke: var(--violation);
}
.down {
  fill: var(--page);
}
.bank {
  stroke: var(--water-line);
}
.channel {
  stroke: var(--water);
  stroke-linecap: square;
}
.trunk {
  stroke: var(--link-active);
}
.dead {
  stroke: var(--ink-4);
  stroke-dasharray: 2 5;
}
.island {
  fill: var(--panel);
  stroke: var(--wall);
  stroke-width: 4;
  stroke-dasharray: 1.5 4;
}
.control {
  cursor: pointer;
  outline: none;
}
path.hit {
  stroke: transparent;
  stroke-width: var(--hit);
}
.control:hover path.hit,
.control:focus-visible path.hit {
  stroke: var(--accent);
  stroke-opacity: 0.14;
}
.control:focus-visible rect.hit,
.control:focus-visible .trunk {
  stroke: var(--focus);
  stroke-width: 2;
}
.dots {
  stroke: var(--ink-3);
  stroke-width: 2.6;
  stroke-linecap: round;
  stroke-dasharray: 0 5.5;
}
.control:hover .dots {
  stroke: var(--accent);
}
</style>
