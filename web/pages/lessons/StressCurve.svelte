<script lang="ts">
// One measured figure for each size, as a curve.
import { line, scaleLinear } from "d3";

interface Props {
  readonly title: string;
  readonly points: readonly (readonly [size: number, value: number])[];
  readonly isCompact: boolean;
  readonly digits: number;
  /** The label of the horizontal axis. */
  readonly axis: string;
}
let { title, points, digits, axis, isCompact }: Props = $props();

const [width, height] = $derived(isCompact ? [176, 96] : [320, 240]);
const SIZE_MAX = 9;
const x = $derived(scaleLinear([1, SIZE_MAX], [16, width - 16]));
const y = $derived(
  scaleLinear([0, Math.max(...points.map(([, value]) => value), 0.1) * 1.1], [height - 28, 16]),
);
const path = $derived(
  line<readonly [number, number]>(
    ([size]) => x(size),
    ([, value]) => y(Number(value.toFixed(digits))),
  )(points) ?? "",
);
</script>

<svg class="full-width"
  viewBox="0 0 {width} {height + 14}"
  role="img"
  aria-label="{title}: {points.map(([size, value]) => `${size}: ${value.toFixed(digits)}`).join(', ')}">
  <path class="axis" d="M{x(1) - 12} 8V{y(0)}H{width - 10}" />
  {#each { length: SIZE_MAX }, at (at)}<text class="size size-xs text-middle" x={x(at + 1)} y={height - 10}>{at + 1}</text>{/each}
  <text class="size-xs text-middle" x={x(5)} y={height + 9}>{axis}</text>
  <path class="curve ink-line thick" d={path} />
  {#each points as [size, value] (size)}
    <circle class="ink-fill" cx={x(size)} cy={y(Number(value.toFixed(digits)))} r="4" />
    <text class="value size-xs text-middle" x={x(size)} y={y(Number(value.toFixed(digits))) - 9}>{value.toFixed(digits)}</text>
  {/each}
</svg>

<style>
svg {
  max-width: 380px;
}
.axis {
  stroke: var(--line-strong);
  fill: none;
}
text {
  fill: var(--ink-2);
}
.value {
  fill: var(--ink);
}
</style>
