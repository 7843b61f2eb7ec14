<script lang="ts">
// A still cluster at a small size, for the inside of an svg. A member with a term is a disc, as on the stage.
// One without is a dot, or a cross if it is down.
import type { Snippet } from "svelte";
import type { DrawnRole } from "#core/cluster/frame/reading.ts";
import { type Point, round } from "./geometry/angles.ts";
import { type Ring, type RingCuts, ringLinks, ringPlace } from "./geometry/small_ring.ts";
import { groupOutline } from "./geometry/wall.ts";
import SmallDisc from "./SmallDisc.svelte";

interface Props extends Ring {
  readonly members: readonly { readonly role: DrawnRole; readonly term?: number }[];
  /** The radius of a member. */
  readonly dot: number;
  /** If set, the links are drawn. */
  readonly cuts?: RingCuts;
  /** If set, the ring is drawn: solid with a quorum, dotted without. */
  readonly hasQuorum?: boolean;
  /** Groups of members, by index. A quorum's area is filled; any other group is outlined. */
  readonly groups?: readonly { readonly members: readonly number[]; readonly isQuorum: boolean }[];
  /** The width of the area around a member, and of its outline. */
  readonly shore?: readonly [width: number, edge: number];
  /** Draws a member in place of its disc or dot. */
  readonly member?: Snippet<[at: number, place: Point]>;
}
let { members, x, y, radius, dot, cuts, hasQuorum, groups = [], shore = [0, 0], member }: Props = $props();

const places = $derived(members.map((_, at) => ringPlace({ x, y, radius }, at, members.length)));
const arm = $derived(round(dot * 0.62));
</script>

{#each new Set(groups.map(({ isQuorum }) => isQuorum).sort()) as isQuorum (isQuorum)}
  {const alike = $derived(groups.filter((group) => group.isQuorum === isQuorum))}
  {const d = $derived(alike.map((group) => groupOutline(group.members.map((at) => places[at]!))).join(""))}
  <path class={isQuorum ? "water-line" : "shore-line"} {d} stroke-width={shore[0] + shore[1]} />
  <path class={isQuorum ? "water-fill" : "shore-fill"} {d} stroke-width={shore[0]} />
{/each}
{#if hasQuorum !== undefined && members.length > 1}<circle
    class={["ring", { works: hasQuorum }]}
    cx={x}
    cy={y}
    r={radius} />{/if}
{#each cuts ? ringLinks(places, cuts) : [] as { path, isHalf } (path)}
  <path class={["way", { half: isHalf }]} d={path} />
{/each}
{#each members as { role, term }, at (at)}
  {const { x, y } = $derived(places[at]!)}
  {#if member}
    {@render member(at, { x, y })}
  {:else if term !== undefined}
    <SmallDisc disc={{ role, outline: role, term }} {x} {y} radius={dot} strong />
  {:else if role === "stopped"}
    <circle class="gone" cx={x} cy={y} r={dot + 0.6} />
    <path class="cross" d="M{x} {y}m{-arm} {-arm}l{2 * arm} {2 * arm}m0 {-2 * arm}l{-2 * arm} {2 * arm}" />
  {:else}
    <circle class={["up", { works: hasQuorum }]} cx={x} cy={y} r={dot} />
  {/if}
{/each}

<style>
.ring,
.way {
  fill: none;
  stroke: var(--line-strong);
}
.ring:not(.works),
.half {
  stroke-dasharray: 2 2.5;
}
.up,
.gone {
  fill: var(--panel);
}
.up,
.cross {
  stroke: var(--ink-3);
  stroke-width: 1.4;
}
.works {
  stroke: var(--ink);
  stroke-width: 1.25;
}
.up.works {
  fill: var(--ink);
}
</style>
