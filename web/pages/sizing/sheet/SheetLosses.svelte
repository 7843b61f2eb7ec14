<script lang="ts">
// The sheet's table: what each loss does to the writes of each near site.
import type { Sheet } from "#core/teaching/sizing/answers/sheet.ts";
import { cellText, columnHeads } from "#core/teaching/sizing/answers/sheet_text.ts";
import type { SizingStrings } from "../en.ts";

let { sheet, text }: { sheet: Sheet; text: SizingStrings } = $props();
</script>

<table class={["text-sm", { isDense: sheet.columns.length > 3 }]}>
  <thead>
    <tr>
      <th scope="col" class="loss size-lg bold ink-text">{text.answers.tolerance.loss}</th>
      {#each columnHeads(sheet, text) as head (head)}<th scope="col" class="text-xs">{head}</th>{/each}
      <th scope="col" class="pause text-xs">{text.sheet.pause}</th>
    </tr>
  </thead>
  <tbody>
    {#each sheet.rows as { label, clients, pause } (label)}
      <tr>
        <th scope="row" class="loss">{label}</th>
        {#each clients ?? [] as service, column (column)}
          <td
            class={{
              served: typeof service !== "string",
              stop: typeof service === "string" && service !== "down",
            }}>
            {cellText(service, text)}
          </td>
        {:else}
          <td class="stop" colspan={sheet.columns.length}>{text.sheet.allStop}</td>
        {/each}
        <td class="pause">{pause}</td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  width: 100%;
  table-layout: fixed;
  border-collapse: separate;
  border-spacing: 2px;
  font-variant-numeric: tabular-nums;
}
th,
td {
  padding: var(--cell-space) 0;
  line-height: 1.25;
  text-align: center;
  overflow-wrap: anywhere;
}
thead th {
  vertical-align: bottom;
}
tbody th {
  color: var(--ink);
  font-size: inherit;
}
.loss {
  width: 34%;
  text-align: left;
}
.pause {
  width: 5em;
}
.isDense .loss {
  width: 24%;
}
.isDense td {
  font-size: var(--t-xs);
}
td {
  border-radius: 3px;
  color: var(--ink-2);
}
.served {
  background: var(--water);
  color: var(--ink);
}
.stop {
  background: var(--ink);
  color: var(--on-ink);
  font-size: var(--t-xs);
  font-weight: var(--w-bold);
}
</style>
