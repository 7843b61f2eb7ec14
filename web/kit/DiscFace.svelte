<script lang="ts">
// The fill, hatching and outline of a member's disc, for the inside of an svg. The fill is the colour of the term
// class around it, such as `t2`.
import type { DrawnRole } from "#core/cluster/frame/reading.ts";
import Hatched from "./Hatched.svelte";

interface Props {
  readonly radius: number;
  readonly outline: DrawnRole | "unheard";
  readonly x?: number;
  readonly y?: number;
  readonly isStopped?: boolean;
  /** Its term is unknown. */
  readonly isUnheard?: boolean;
  readonly isHatched?: boolean;
  /** Moves a thick outline inwards, so that the disc keeps its size. */
  readonly inset?: number;
  /** For a disc in a row of text. */
  readonly isThin?: boolean;
}
let {
  radius,
  outline,
  x = 0,
  y = 0,
  isStopped = outline === "stopped",
  isUnheard = false,
  isHatched = isStopped,
  inset = 0,
  isThin = false,
}: Props = $props();
</script>

<circle class={["disc", { stopped: isStopped, unheard: isUnheard }]} cx={x} cy={y} r={radius} />
{#if isHatched}<Hatched {x} {y} {radius} />{/if}
<circle class={["outline", outline, { row: isThin }]} cx={x} cy={y} r={radius - inset} />

<style>
.row {
  stroke-width: 1.25;
}
.row:global(.leader) {
  stroke-width: 3;
}
.row:global(.candidate) {
  stroke-width: 2;
  stroke-dasharray: 3 2;
}
.row:global(.pre-candidate) {
  stroke-width: 1.75;
  stroke-dasharray: 0.1 3;
}
</style>
