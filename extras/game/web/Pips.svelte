<script lang="ts">
// One dot per member, filled if it counts toward the quorum. The adjacent text names them for screen readers.
import { type Seat, SEATS } from "../core/scene.ts";

let { counted }: { readonly counted: readonly Seat[] } = $props();
</script>

<div aria-hidden="true">
  {#each SEATS as seat (seat)}<span class={["centered muted bold", { counted: counted.includes(seat) }]}>
      {seat}
    </span>{/each}
</div>

<style>
div {
  display: flex;
  gap: 0.5em;
}
span {
  width: 2.1em;
  height: 2.1em;
  border: 0.09em dotted var(--ink-4);
  border-radius: 50%;
  line-height: 1;
}
.counted {
  border: 0;
  background: var(--ink);
  color: var(--on-ink);
}
</style>
