<script lang="ts">
// A gauge of how many disks hold the newest write: one cell per voter, with a line at the quorum. The filled
// cells turn solid when the write is committed.
import type { WriteProgress } from "#web/watch/model/write_progress.ts";
import { getPage } from "#web/app/page.svelte.ts";

let { write, small = false }: { write: WriteProgress; small?: boolean } = $props();

const page = getPage();
const QUORUM_GAP = 9;
const pitch = $derived(Math.min(small ? 24 : 46, (small ? 84 : 190) / write.voterCount));
const cellHeight = $derived(small ? 11 : 16);
const isCommitted = $derived(write.phase === "committed");
const markX = $derived(write.needed * pitch + QUORUM_GAP / 2 - 0.5);
const markLabel = $derived(isCommitted ? page.text.stage.gauge.committed : page.text.stage.gauge.quorum);
</script>

<svg
  class="t{(write.entry?.term ?? 0) % 6} no-shrink"
  width={write.voterCount * pitch + QUORUM_GAP + 2}
  height={cellHeight + 24}
  role="img"
  aria-label={page.text.stage.gauge.label(write.diskCount, write.voterCount)}
  data-disks={write.diskCount}
  data-phase={write.phase}>
  {#each { length: write.voterCount }, at}
    <rect
      class="cell {at >= write.diskCount ? 'none' : isCommitted ? 'committed' : 'disk'}"
      x={1 + at * pitch + (at < write.needed ? 0 : QUORUM_GAP)}
      y="4"
      width={pitch - 4}
      height={cellHeight}
      rx="3" />
  {/each}
  <path class="mark ink-line thick" d="M{markX} 0v{cellHeight + 8}" />
  <text
    class={["note", { done: isCommitted }]}
    x={Math.max(markX, 32)}
    y={cellHeight + 21}
    text-anchor="middle">
    {markLabel}
  </text>
</svg>

<style>
svg {
  overflow: visible;
}
.none {
  fill: var(--panel);
  stroke: var(--ink-4);
}
svg .done {
  fill: var(--ink);
  font-weight: 700;
}
</style>
