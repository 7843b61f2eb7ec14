<script lang="ts">
// Draws a cluster's true state inside an <svg>, shading the majority and marking partitions with walls.
import type { Scene } from "../core/scene.ts";
import SmallRing from "#web/kit/SmallRing.svelte";
import Disc from "./Disc.svelte";
import { groupsOf, RING_RADIUS, wallsOf } from "./ring.ts";

interface Props {
  readonly scene: Scene;
  readonly discRadius: number;
  readonly isHarmed: boolean;
  readonly letter?: string;
}
let { scene, discRadius, isHarmed, letter = "" }: Props = $props();
const shore = $derived([2.5 * discRadius, (isHarmed ? 0.36 : 0.07) * discRadius] as const);
</script>

<g class={{ violated: isHarmed }}>
  <SmallRing
    members={scene.members}
    x={0}
    y={0}
    radius={RING_RADIUS}
    dot={discRadius}
    groups={groupsOf(scene)}
    {shore}>
    {#snippet member(at)}<Disc {...scene.members[at]!} radius={discRadius} />{/snippet}
  </SmallRing>
</g>
{#each wallsOf(scene) as path (path)}
  <path class="wall-bed" d={path} stroke-width="10" />
  <path class="wall-tick" d={path} stroke-width="10" stroke-dasharray="2.2 5" />
{/each}
<text class="extra-bold" font-size="58" text-anchor="middle" dy="0.35em">{letter}</text>

<style>
.violated :global(:is(.water-line, .shore-line)) {
  fill: var(--violation);
  stroke: var(--violation);
}
</style>
