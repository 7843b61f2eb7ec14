<script lang="ts">
// The rows of the fault tolerance table that the reader fills in, one for each size on which writes have stopped.
import type { AttemptState } from "#core/teaching/lessons/moves/attempt.ts";
import type { LearnStrings } from "../en.ts";

interface Props {
  readonly sizes: readonly number[];
  readonly attempt: AttemptState;
  readonly text: LearnStrings["sizes"];
}
let { sizes, attempt, text }: Props = $props();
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
    {#each sizes as size, at (size)}
      {@const crashCount = attempt.downCounts[at]}
      <tr class:current={size === attempt.position.members.length}>
        <th scope="row">{size}</th>
        {#if crashCount === undefined}<td>?</td><td>?</td><td>?</td>
        {:else}
          <td>{crashCount}</td>
          <td>{crashCount - 1}</td>
          <td>{text.share(size - crashCount + 1, size)}</td>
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
