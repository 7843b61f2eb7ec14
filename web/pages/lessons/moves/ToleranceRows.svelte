<script lang="ts">
// A fault tolerance table, with a row for each cluster size. The reader fills in a row by crashing members of a
// cluster of that size until writes stop.
import type { AttemptState } from "#core/teaching/lessons/course/attempt.ts";
import type { LearnStrings } from "../en.ts";

interface Props {
  readonly sizes: readonly number[];
  readonly attempt: AttemptState;
  /** The latest move is still being shown, so its row stays open. */
  readonly isPlaying: boolean;
  readonly text: LearnStrings["sizes"];
}
let { sizes, attempt, isPlaying, text }: Props = $props();
</script>

<table class="full-width mt-8" data-sizes>
  <thead>
    <tr>
      {#each [text.size, text.crashes, text.tolerated, text.quorum] as heading (heading)}
        <th scope="col">{heading}</th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each sizes as size, row (size)}
      {const isCurrent = $derived(size === attempt.position.members.length)}
      {const crashCount = $derived(isCurrent && isPlaying ? undefined : attempt.downCounts[row])}
      <tr class={{ current: isCurrent }}>
        <th scope="row">{size}</th>
        {#if crashCount === undefined}<td>?</td><td>?</td><td>?</td>
        {:else}
          {const toleratedCount = $derived(crashCount - 1)}
          {const quorum = $derived(size - toleratedCount)}
          <td>{crashCount}</td>
          <td>{toleratedCount}</td>
          <td>{text.share(quorum, size)}</td>
        {/if}
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  table-layout: fixed;
}
th,
td {
  padding: var(--s-2) var(--s-4);
  font-size: inherit;
  text-align: center;
}
thead th {
  line-height: 1.15;
  vertical-align: bottom;
}
tbody tr {
  border-top: 1px solid var(--line);
}
.current,
.current th {
  color: var(--ink);
  background: var(--page);
  font-weight: var(--w-bold);
}
</style>
