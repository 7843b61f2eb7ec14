<script lang="ts">
// Where etcd differs from the Raft paper: one sheet to read and to print.
import { getPage } from "#web/app/page.svelte.ts";
import { reviseEn } from "./en.ts";
import { reviseZh } from "./zh.ts";
import { SHEET_RUNS, type SheetRow } from "#web/addresses/revise.ts";
import PageLayout from "#web/shell/PageLayout.svelte";

const page = getPage();
const text = $derived((page.language === "zh" ? reviseZh : reviseEn).sheet);
const SIDES = ["paper", "etcd"] as const;
const ROWS = Object.keys(SHEET_RUNS) as SheetRow[];
</script>

<PageLayout reading title={text.title} lede={text.lede}>
  <table class="text-md">
    <thead>
      <tr>
        <td></td>{#each SIDES as side (side)}<th class="extra-bold" scope="col">{text.sides[side]}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each ROWS as row (row)}
        {const words = $derived(text.rows[row])}
        <tr class="ruled-strong">
          <th class="extra-bold" scope="row">{words.what}</th>
          {#each SIDES as side (side)}
            <td>
              <b class="side">{text.sides[side]}</b>
              {words[side]}
              <a
                class="nowrap"
                href={SHEET_RUNS[row][side]}
                aria-label="{text.see}: {words.what}, {text.sides[side]}">
                {text.see}
              </a>
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
  <p class="sub mt-12">{text.sources}</p>
  <p class="mt-12"><button type="button" class="btn" onclick={() => print()}>{text.print}</button></p>
</PageLayout>

<style>
table {
  margin: var(--s-16) 0 var(--s-12);
}
th,
td {
  padding: 9px 16px 9px 0;
  color: var(--ink);
  font-size: inherit;
  vertical-align: baseline;
}
tbody td {
  width: 41%;
}
tbody tr {
  break-inside: avoid;
}
.side {
  display: none;
}
@media screen and (max-width: 799.9px) {
  thead {
    display: none;
  }
  tbody :is(tr, th, td),
  .side {
    display: block;
    width: auto;
    padding-right: 0;
  }
  .side {
    color: var(--ink-2);
    font-size: var(--t-sm);
  }
  tbody :is(th, td) {
    padding-bottom: 0;
  }
  tbody tr {
    padding-bottom: var(--s-12);
  }
}
@media print {
  table {
    font-size: 9.5pt;
    line-height: 1.35;
  }
  th,
  td {
    padding-block: 4pt;
  }
  a,
  .btn {
    display: none;
  }
}
</style>
