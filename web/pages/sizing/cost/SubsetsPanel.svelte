<script lang="ts">
// Every set of members that can be down, in clusters of three and of four, side by side.
import type { CostStrings } from "./en.ts";
import { RING_RADIUS, subsetRings } from "./geometry/subset_rings.ts";
import SmallRing from "#web/kit/SmallRing.svelte";

let { text }: { text: CostStrings } = $props();
const LABEL = 46;
const groups = $derived([
  { size: 3, name: text.subsets.three, rings: subsetRings(3, 1) },
  { size: 4, name: text.subsets.four, rings: subsetRings(4, 2) },
]);
</script>

<section aria-labelledby="subsets-title">
  <h3 id="subsets-title" class="text-md" data-caption>{text.subsets.title}</h3>
  <p>{text.subsets.text}</p>
  {#each groups as { size, name, rings } (size)}
    <svg
      data-figure
      width="100%"
      viewBox="0 0 {LABEL + 470} {rings.height}"
      style:max-width="{LABEL + 470}px"
      role="img"
      aria-label="{name}: {rings.rings.filter((ring) => ring.works).length} / {rings.rings.length}">
      <text class="text-sm bold" x="0" y={rings.height / 2 + 4}>{name}</text>
      <g transform="translate({LABEL} 0)">
        {#each rings.rings as ring (ring.down)}<SmallRing
            members={ring.members}
            hasQuorum={ring.works}
            x={ring.x}
            y={ring.y}
            radius={RING_RADIUS}
            dot={4.4} />{/each}
        <path class="stair" d="M{rings.stairX} 0V{rings.height}" />
      </g>
    </svg>
  {/each}
</section>

<style>
p {
  margin: var(--s-2) 0 var(--s-8);
  color: var(--ink-2);
}
svg + svg {
  margin-top: var(--s-12);
}
.stair {
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
