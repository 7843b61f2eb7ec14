<script lang="ts">
// The small picture of a row in a list. It is decoration: the words beside it have the same content.
import type { SignMark } from "./geometry/signs.ts";

interface Props {
  readonly marks: readonly SignMark[] | undefined;
  readonly width?: number;
  readonly height?: number;
}
let { marks = [], width = 46, height = 30 }: Props = $props();
</script>

<svg {width} {height} viewBox="0 0 {width} {height}" aria-hidden="true">
  {#each marks as { d, ink, at, scale = 1 }, index (index)}<path
      class={ink}
      {d}
      transform={at && `translate(${at[0]} ${at[1]}) scale(${scale})`} />{/each}
</svg>

<style>
svg {
  overflow: visible;
  fill: none;
  stroke: var(--ink-2);
  stroke-width: 1.5;
  stroke-linejoin: round;
}
.solid {
  fill: var(--ink-2);
  stroke: none;
}
.faint {
  stroke: var(--ink-4);
}
.dashed {
  stroke-width: 1.25;
  stroke-dasharray: 2 2;
}
.wall {
  stroke-width: 4;
  stroke-dasharray: 2 2;
}
.dial {
  stroke: var(--line-strong);
  stroke-width: 3.5;
}
.timer {
  stroke-width: 3.5;
}
</style>
