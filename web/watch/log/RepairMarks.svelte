<script lang="ts">
// A log repair in one row: the cells that the current step compares, and the leader's next index for a
// follower that lags or differs.
import type { MemberId } from "#core/base/ids.ts";
import { leaderOf } from "#core/cluster/frame/reading.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";
import { firstConflict } from "./log_window.ts";

interface Props {
  readonly member: MemberId;
  readonly xOf: (index: number) => number;
  /** The empty cells in view, in any order, one of which can hold a label. */
  readonly freeIndexes: readonly number[];
  readonly y: number;
  readonly height: number;
}
let { member, xOf, freeIndexes, y, height }: Props = $props();

const page = getPage();
const session = getSession();
const cells = $derived(session.caption?.cells);
const next = $derived.by(() => {
  const { members, reported } = session.logFrame;
  const leader = leaderOf({ members })?.view;
  const own = members.find(({ id }) => id === member)?.view;
  const progress = leader?.progress.find(({ peer }) => peer === member);
  // In the state "replicate", a follower is at most one message behind.
  if (reported || !leader || !own || !progress || progress.state === "replicate") return null;
  return own.lastIndex < leader.commit || firstConflict([own.log, leader.log]) !== null
    ? progress.next
    : null;
});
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
  {@const free = freeIndexes.filter((index) => index >= next).sort((a, b) => a - b)[0]}
  <g class="click-through" data-next={next}>
    <path d="M{xOf(next) - 3} {y - 2}h3v{height - 1}l7 8h-17l7-8z" />
    {#if free !== undefined}<text x={xOf(free) + 4} y={y + height / 2 + 4}>
        {page.text.matrix.next(null)}{free === next ? "" : ` ${next}`}
      </text>{/if}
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
</style>
