<script lang="ts">
// The sheet's table: what each loss does to the writes of each site with clients, and to the application.
import type { Sheet } from "#core/teaching/sizing/answers/sheet.ts";
import { cellText, columnHeads } from "#core/teaching/sizing/answers/sheet_text.ts";
import type { SizingStrings } from "../en.ts";

let { sheet, text }: { sheet: Sheet; text: SizingStrings } = $props();
</script>

<table
  class={["text-sm", { isDense: sheet.columns.length > 3, hasEffects: sheet.application !== null }]}
  style:--column-count={sheet.columns.length}>
  {#if sheet.siteCount > 1}<caption class="small-label">{text.sheet.caption}</caption>{/if}
  <thead>
    <tr>
      <th scope="col" class="loss size-lg bold ink-text">{text.answers.tolerance.loss}</th>
      {#each columnHeads(sheet, text) as head (head)}<th scope="col" class="text-xs">{head}</th>{/each}
      <th scope="col" class="pause text-xs">{text.sheet.pause}</th>
      {#if sheet.application}<th scope="col" class="effect text-xs">{sheet.application}</th>{/if}
    </tr>
  </thead>
  <tbody>
    {#each sheet.rows as { label, clients, pause, effect, isHarmful } (label)}
      <tr>
        <th scope="row" class="loss">{label}</th>
        {#each clients ?? [] as service, column (column)}
          <td
            class={{
              served: typeof service !== "string" || service === "rerouted",
              stop: service === "not-served" || service === "depends",
            }}>
            {cellText(service, text)}
          </td>
        {:else}
          <td class="stop all" colspan={sheet.columns.length}>{text.sheet.allStop}</td>
        {/each}
        <td class="pause">{pause}</td>
        {#if sheet.application}<td class={["effect", { bold: isHarmful, isHarmful }]}>{effect}</td>{/if}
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
caption {
  padding: 0 5em 0 34%;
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
.effect {
  width: 30%;
  padding-left: var(--s-8);
  text-align: left;
}
.isHarmful {
  color: var(--ink);
}
.hasEffects caption {
  padding: 0 calc(30% + 5em) 0 20%;
}
.hasEffects .loss {
  width: 20%;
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
/* Without room for its column, the effect goes beneath the row's figures. */
@media screen {
  @container answers (max-width: 679.9px) {
    .hasEffects,
    .hasEffects :is(caption, thead, tbody) {
      display: block;
    }
    .hasEffects caption {
      padding: 0;
    }
    .hasEffects tr {
      display: grid;
      grid-template-columns: 28% repeat(var(--column-count), minmax(0, 1fr)) 4.5em;
      align-items: end;
      gap: 0 2px;
      padding-top: 2px;
    }
    .hasEffects .loss,
    .pause,
    .effect {
      width: auto;
    }
    .hasEffects .all {
      grid-column: 2 / -2;
    }
    .effect {
      grid-column: 2 / -1;
      padding: 2px 0 var(--s-6);
    }
    th.effect {
      position: absolute;
      clip-path: inset(50%);
    }
  }
}
</style>
