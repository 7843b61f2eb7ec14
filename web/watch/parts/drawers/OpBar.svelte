<script lang="ts">
// One operation. Its right end shows how it ended: closed for an answer, dashed and slashed for a refusal,
// open with a "?" for an unknown result.
import type { OpPicture } from "./history_lanes.ts";
import { fitLabel } from "#web/kit/geometry/text_fit.ts";

interface Props {
  op: OpPicture;
  y: number;
  label: string;
  title: string;
  broken: boolean;
  /** The label's x position, if it is drawn above the bar. */
  overX: number | undefined;
  onselect: () => void;
}
let { op, y, label, title, broken, overX, onselect }: Props = $props();
const HALF = 12;
const refused = $derived(op.operation.outcome === "failed");
const right = $derived(op.x + op.width);
/** Number of characters that fit in the bar; fewer than three are not readable. */
const room = $derived(Math.floor((op.width - (op.isOpen ? 22 : 12)) / 6.6));
const path = $derived(
  op.isOpen
    ? `M${right} ${y - HALF}H${op.x + 3}a3 3 0 0 0 -3 3V${y + HALF - 3}a3 3 0 0 0 3 3H${right}`
    : `M${op.x + 3} ${y - HALF}H${right - 3}a3 3 0 0 1 3 3V${y + HALF - 3}a3 3 0 0 1 -3 3H${
        op.x + 3
      }a3 3 0 0 1 -3 -3V${y - HALF + 3}a3 3 0 0 1 3 -3Z`,
);
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
<g
  class={["op", op.operation.outcome, { broken }]}
  data-outcome={op.operation.outcome}
  role="img"
  aria-label={title}
  onclick={onselect}>
  <title>{title}</title>
  <path class="bar" d={path} />
  {#if overX !== undefined}<text class="over size-xs" x={overX} y={y - HALF - 4}>{label}</text>
  {:else if room >= 3}<text class="size-xs" x={op.x + 7} y={y + 4}>{fitLabel(label, room)}</text>{/if}
  {#if refused}<path class="cutoff" d="M{right - 5} {y - HALF - 4}L{right + 3} {y + HALF + 4}" />{/if}
  {#if op.isOpen}<text class="q size-xs" x={right - 8} y={y + 4}>?</text>{/if}
  {#if broken}<text class="bang size-xs" x={right + 4} y={y + 5}>!</text>{/if}
</g>

<style>
.op {
  cursor: default;
}
.bar {
  fill: var(--msg-wash);
  stroke: var(--msg);
  stroke-width: 1.5;
}
.failed .bar {
  fill: none;
  stroke-dasharray: 4 3;
}
.cutoff {
  stroke: var(--msg);
  stroke-width: 1.5;
}
.broken .bar {
  stroke: var(--violation);
  stroke-width: 2.5;
}
.bang {
  fill: var(--violation-ink);
  font-weight: 700;
  font-size: var(--t-md);
}
.broken .over {
  fill: var(--violation-ink);
  font-weight: 700;
}
.q {
  font-weight: 700;
}
</style>
