<script lang="ts">
// A log repair in one row: the cells that the current step compares, and the leader's next index for a
// follower that lags or differs.
import type { MemberId } from "#core/base/ids.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";

interface Props {
  readonly member: MemberId;
  readonly xOf: (index: number) => number;
  readonly next: number | null;
  /** The cell of the next index has something in it, so the label stands above it. */
  readonly isOccupied: boolean;
  /** The free height above the row. */
  readonly gap: number;
  readonly y: number;
  readonly height: number;
}
let { member, xOf, next, isOccupied, gap, y, height }: Props = $props();

const page = getPage();
const session = getSession();
const cells = $derived(session.caption?.cells);
/** Between close rows, the label reaches over the cell's edge. */
const aboveY = $derived(y + (gap < 14 ? 1.5 : -2));
</script>

{#if cells?.members.includes(member)}
  <rect
    class="compared click-through"
    data-compared={cells.first}
    x={xOf(cells.first) - 1}
    y={y - 2}
    width={xOf(cells.last + 1) - xOf(cells.first) - 2}
    height={height + 4}
    rx="5" />
{/if}
{#if next !== null}
  <g class="click-through" data-next={next}>
    <path d="M{xOf(next) - 3} {y - 2}h3v{height - 1}l7 8h-17l7-8z" />
    <text
      class="halo"
      class:above={isOccupied}
      x={xOf(next) + 4}
      y={isOccupied ? aboveY : y + height / 2 + 4}>
      {page.text.matrix.next(null)}
    </text>
  </g>
{/if}

<style>
.compared {
  fill: none;
  stroke: var(--accent);
  stroke-width: 4;
  filter: drop-shadow(0 0 4px var(--accent));
}
path {
  fill: var(--ink);
}
g text {
  font-size: var(--t-xs);
  font-weight: 700;
  fill: var(--ink);
}
g text.above {
  font-size: var(--t-mark);
}
</style>
