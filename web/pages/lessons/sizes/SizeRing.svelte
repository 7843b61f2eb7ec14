<script lang="ts">
// One of the clusters that stand side by side. Members 1 and 2 are on the left, so that a straight line can
// cut them off. With zones, A is above B and C.
import type { SizeState } from "#core/teaching/lessons/course/size_comparison.ts";
import { groupOutline } from "#web/kit/geometry/wall.ts";
import DiscFace from "#web/kit/DiscFace.svelte";
import RoleBadge from "#web/kit/RoleBadge.svelte";
import { type RingShape, UPRIGHT } from "./ring_shapes.ts";

interface Props {
  readonly state: SizeState;
  readonly shape: RingShape;
  readonly showsCopies: boolean;
  readonly label: string;
}
let { state, shape, showsCopies, label }: Props = $props();
const RADIUS = 19;
const SHORE_WIDTH = 52;
/** How far each side of a partition moves away from the other. */
const DRIFT = 9;

const { width, height, zones } = $derived(shape);

const { roles, sites, sides, requests } = $derived(state);
const isSplit = $derived(sides.length > 1);
const ring = $derived(
  roles.map((_, at) => {
    const zone = zones[sites[at] ?? ""];
    if (zone) {
      const middle = (sites.indexOf(sites[at]!) + sites.lastIndexOf(sites[at]!)) / 2;
      return { x: zone.x + (at - middle) * 50, y: zone.membersY };
    }
    const angle = Math.PI - ((at - 0.5) * 2 * Math.PI) / roles.length;
    const drift = !isSplit ? 0 : sides[0]!.members.includes(at) ? -DRIFT : DRIFT;
    const { x, y } = shape.memberAt(angle);
    return { x: x + drift, y };
  }),
);
const leader = $derived(ring[roles.indexOf("leader")]);
const middleX = $derived(sites.length > 0 ? 0 : (ring[0]!.x + Math.max(...ring.map(({ x }) => x))) / 2);
const wall = $derived(`M${(ring[1]!.x + ring[2]!.x) / 2} ${13 - height / 2}V${height / 2 - 13}`);
</script>

<svg
  class={["full-width t2", { upright: shape === UPRIGHT }]}
  viewBox="{middleX - width / 2} {-height / 2 - 1} {width} {height}"
  role="img"
  aria-label={label}>
  {#each new Set(sites) as name (name)}
    {const { x, y, width, height, nameAt } = $derived(zones[name]!)}
    {const isServing = $derived(
      sides.some(({ members, isQuorum }) => isQuorum && members.some((at) => sites[at] === name)),
    )}
    <rect class={["zone", { isServing }]} x={x - width / 2} y={y - height / 2} {width} {height} rx="8" />
    <text class="zone-name text-middle" {...nameAt} font-size="19">{name}</text>
  {/each}
  {#each showsCopies && leader ? ring.filter((one) => one !== leader) : [] as { x, y }, at (at)}
    <path class="copy" d="M{leader!.x} {leader!.y}L{x} {y}" />
    <path class="copy moving" d="M{leader!.x} {leader!.y}L{x} {y}" pathLength="1" />
  {/each}
  {#each sites.length > 0 ? [] : sides as { members, isQuorum }, side (side)}
    {const d = $derived(groupOutline(members.map((at) => ring[at]!)))}
    <path class={isQuorum ? "water-line" : "shore-line"} {d} stroke-width={SHORE_WIDTH + 2} />
    <path class={isQuorum ? "water-fill" : "shore-fill"} {d} stroke-width={SHORE_WIDTH} />
  {/each}
  {#if isSplit}
    <g stroke-width="9">
      <path class="wall-bed" d={wall} /><path class="wall-tick" d={wall} stroke-dasharray="2 4" />
    </g>
  {/if}
  {#each roles as role, at (at)}
    {const isStopped = $derived(role === "stopped")}
    {const drawn = $derived(role === "preCandidate" ? "follower" : role)}
    <g transform="translate({ring[at]!.x} {ring[at]!.y})">
      {#if requests.some(({ member, outcome }) => member === at && outcome === null)}<circle
          class="selected-halo"
          r={RADIUS + 6} />{/if}
      <DiscFace radius={RADIUS} outline={drawn} />
      <text class={["disc-number text-middle", { stopped: isStopped }]} y="7" font-size="19">#{at + 1}</text>
      <RoleBadge role={drawn} x={RADIUS * 0.85} y={-RADIUS * 0.85} scale={1} />
    </g>
  {/each}
</svg>

<style>
svg {
  --sw-leader: 3px;
  display: block;
  max-height: 24dvh;
}
.zone {
  fill: var(--sunken);
  stroke: var(--line-strong);
}
.isServing {
  fill: var(--water);
  stroke: var(--water-line);
}
.zone-name {
  fill: var(--ink-2);
}
.copy {
  stroke: var(--msg);
  stroke-width: 2.5;
}
/* A dash of no length is a dot, which travels to the follower. */
.moving {
  stroke-width: 11;
  stroke-linecap: round;
  stroke-dasharray: 0 2;
  stroke-dashoffset: -0.5;
}
@media (prefers-reduced-motion: no-preference) {
  .moving {
    animation: travel 1.2s linear 4;
  }
}
@keyframes travel {
  from {
    stroke-dashoffset: 0;
  }
  to {
    stroke-dashoffset: -1;
  }
}
@media (max-width: 799.9px) {
  svg:not(.upright) {
    max-height: 13dvh;
  }
}
</style>
