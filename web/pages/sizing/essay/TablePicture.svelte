<script lang="ts">
// A small table. A cell holds text, members, a bar or log entries.
import type { Row } from "#core/teaching/sizing/essay/figure.ts";

let { head, rows }: { head: readonly string[]; rows: readonly Row[] } = $props();
</script>

<table class="data-table">
  {#if head.length > 0}
    <thead>
      <tr>
        {#each head as text, at (at)}{#if text}<th scope="col">{text}</th>{:else}<td></td>{/if}{/each}
      </tr>
    </thead>
  {/if}
  <tbody>
    {#each rows as { label, cells, look }, row (row)}
      <tr class={look}>
        <th scope="row" class="text-md bold">{label}</th>
        {#each cells as cell, column (column)}
          <td>
            {#if typeof cell === "string"}{cell}{:else if "pips" in cell}
              {const label = $derived(
                `${cell.pips.filter((pip) => pip === "up").length} / ${cell.pips.length}`,
              )}
              <svg
                viewBox="0 0 {cell.pips.length * 20} 20"
                style:width="{cell.pips.length * (head.length > 0 ? 1.15 : 2.4)}em"
                role="img"
                aria-label={label}>
                {#each cell.pips as pip, at (at)}
                  {#if pip === "down"}<path class="pip" d="M{at * 20 + 4} 4l12 12m0 -12l-12 12" />
                  {:else}<circle class="pip {pip}" cx={at * 20 + 10} cy="10" r="7" />{/if}
                {/each}
              </svg>
            {:else if "share" in cell}
              <span class="hstack gap-8 nowrap">
                <i style:width="calc((100% - 6.5em) * {cell.share.toFixed(4)})"></i>{cell.text}
              </span>
            {:else}<span class="nowrap {cell.look === 'stop' ? 'chip dark' : cell.look}">
                {cell.text}
              </span>{/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
th,
td {
  padding: var(--s-4);
  vertical-align: middle;
}
tbody th {
  width: 30%;
  color: inherit;
}
i {
  flex: none;
  height: var(--s-16);
  background: currentColor;
}
.chosen {
  background: var(--accent-wash);
}
.committed,
.uncommitted,
.lost {
  display: block;
  border: 1.5px solid var(--term-2);
  border-radius: var(--r-sm);
  text-align: center;
}
.committed {
  background: var(--term-2);
  color: var(--term-2-ink);
}
.muted .committed {
  border-color: var(--line-strong);
  background: var(--sunken);
  color: inherit;
}
.uncommitted {
  border-style: dashed;
}
.lost {
  border-color: var(--violation);
  background: var(--violation-wash);
  color: var(--violation-ink);
}
</style>
