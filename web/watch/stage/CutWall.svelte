<script lang="ts">
// A short wall across a cut link that no partition's wall crosses.
import { type Point, round } from "#web/kit/geometry/angles.ts";
import type { RingLayout } from "#web/kit/geometry/ring_layout.ts";

interface Props {
  readonly from: Point;
  readonly to: Point;
  readonly layout: Pick<RingLayout, "centre" | "scale">;
  readonly label: string | null;
}
let { from, to, layout, label }: Props = $props();

const middle = $derived({ x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 });
/** The unit vector across the link that points away from the ring's centre. */
const outward = $derived.by(() => {
  const length = Math.hypot(to.x - from.x, to.y - from.y);
  const [x, y] = [(from.y - to.y) / length, (to.x - from.x) / length];
  const sign = x * (middle.x - layout.centre.x) + y * (middle.y - layout.centre.y) < 0 ? -1 : 1;
  return { x: x * sign, y: y * sign };
});
const half = $derived(18 * layout.scale);
const at = (distance: number) => ({
  x: round(middle.x + outward.x * distance),
  y: round(middle.y + outward.y * distance),
});
const path = $derived(`M${at(-half).x} ${at(-half).y}L${at(half).x} ${at(half).y}`);
</script>

<g class="click-through" aria-hidden="true" data-cut-wall>
  <path class="wall-bed" d={path} stroke-width={12 * layout.scale} />
  <path class="wall-tick" d={path} stroke-width={12 * layout.scale} stroke-dasharray="2.2 4" />
  {#if label}<text class="halo" {...at(half + 11 + 6 * Math.abs(outward.x))} dy="0.35em" text-anchor="middle">
      {label}
    </text>{/if}
</g>

<style>
text {
  font-size: var(--t-md);
  font-weight: 700;
  fill: var(--ink);
}
</style>
