<script lang="ts">
// Puts a button or a label under its target, as centred as its column allows, with a line between the two.
import type { Snippet } from "svelte";
import { middleOf, type Span } from "./row_layout.ts";

interface Props {
  /** A bracket spans a wide target. Null draws no line. */
  readonly target: Span | null;
  readonly column: Span;
  readonly children: Snippet;
}
let { target, column, children }: Props = $props();
const x = $derived(middleOf(target ?? column) - column.left);
const width = $derived(column.right - column.left);

function alignment(share: number): string {
  if (share < 1 / 4) return "left";
  return share > 3 / 4 ? "right" : "center";
}
</script>

<div class="pointer relative no-shrink" style:width="{width}px">
  {#if target}
    <i
      class={{ bracket: target.right > target.left }}
      style:left="{target.left - column.left}px"
      style:width="{target.right - target.left}px"></i>
  {/if}
  <div
    class="content"
    style:text-align={alignment(x / width)}
    style:transform="translateX(clamp(0px, {x}px - 50%, {width}px - 100%))">
    {@render children()}
  </div>
</div>

<style>
.pointer {
  padding-top: var(--reach);
}
.content {
  width: fit-content;
  max-width: min(100%, 400px);
}
i {
  position: absolute;
  top: 4px;
  height: calc(var(--reach) - 4px);
}
i::before,
i::after {
  content: "";
  position: absolute;
}
i::before {
  inset: 0 -3px auto;
  height: 6px;
  border-radius: 3px;
  background: currentColor;
}
.bracket::before {
  border: 1.5px solid;
  border-top: 0;
  border-radius: 0 0 3px 3px;
  background: none;
}
i::after {
  inset: 5px auto 0 calc(50% - 0.75px);
  border-left: 1.5px solid;
}
</style>
