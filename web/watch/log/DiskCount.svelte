<script lang="ts">
// A column header of the log matrix: the index, the number of disks that hold the entry, and an underline
// that turns solid at a quorum.
import type { ColumnHead } from "./log_window.ts";

interface Props {
  head: ColumnHead;
  memberCount: number;
  /** Some members do not report their disks. */
  isAtLeast: boolean;
  /** False after a forced restart, when entries with the same index and term can differ. */
  isCounted: boolean;
  /** False for the index alone. */
  showsCount: boolean;
  x: number;
  y: number;
  width: number;
  /** The reader follows this entry. */
  followed: boolean;
  /** The accessible label of the header's button. */
  label: string;
  /** Undefined where no entry can be followed. */
  onfollow: (() => void) | undefined;
}
let { head, memberCount, isAtLeast, isCounted, showsCount, x, y, width, followed, label, onfollow }: Props =
  $props();

const everywhere = $derived(head.diskCount === memberCount);
const middle = $derived(x + width / 2 - 2);

function press(event: KeyboardEvent): void {
  if (event.key !== "Enter" && event.key !== " ") return;
  event.preventDefault();
  event.stopPropagation();
  onfollow?.();
}
</script>

<text
  class="axis"
  class:ahead={head.diskCount === null}
  x={middle}
  y={y - (showsCount ? 23 : 12)}
  text-anchor="middle"
  aria-hidden="true">
  {head.index}
</text>
{#if isCounted && head.diskCount !== null}
  {#if showsCount}
    <text
      aria-hidden="true"
      class="axis count"
      class:live={!everywhere}
      class:quorum={head.quorum && !everywhere}
      x={middle}
      y={y - 8}
      text-anchor="middle">
      {isAtLeast && !everywhere ? "≥" : ""}{head.diskCount}/{memberCount}
    </text>
    <path class="rule" class:quorum={head.quorum} class:everywhere d="M{x + 8} {y - 2.5}h{width - 20}" />
  {/if}
  {#if onfollow}<rect
      class="head clickable"
      class:followed
      x={x + 1}
      y={y - (showsCount ? 37 : 28)}
      width={width - 6}
      height={showsCount ? 35 : 26}
      rx="4"
      role="button"
      tabindex="0"
      aria-pressed={followed}
      aria-label="{label}: {head.diskCount}/{memberCount}"
      data-column={head.index}
      onclick={onfollow}
      onkeydown={press} />{/if}
{/if}

<style>
.head {
  fill: transparent;
  outline: none;
}
.head:hover {
  fill: var(--ink);
  fill-opacity: 0.05;
}
.head.followed {
  fill: var(--accent);
  fill-opacity: 0.12;
}
.head:focus-visible {
  stroke: var(--focus);
  stroke-width: 2;
}
.ahead {
  opacity: 0.55;
}
.count.live {
  fill: var(--ink);
  font-size: var(--t-xs);
}
.count.quorum {
  font-weight: 700;
}
.rule {
  fill: none;
  stroke: var(--ink-4);
  stroke-width: 1.25;
  stroke-dasharray: 2 3;
}
.rule.quorum {
  stroke: var(--ink);
  stroke-width: 1.5;
  stroke-dasharray: none;
}
.rule.everywhere {
  stroke-opacity: 0.35;
}
</style>
