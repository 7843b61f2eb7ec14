<script lang="ts">
// The rest of one size's figures, under its row.
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import type { SizeRow } from "#core/teaching/sizing/answers/size_rows.ts";
import { survivalAnswer } from "#core/teaching/sizing/answers/survival.ts";
import { cleanCutCount, cutCount, workingSubsets } from "#core/teaching/sizing/formulas.ts";
import { healthyLatenciesMs } from "#core/teaching/sizing/model/client_view.ts";
import { printBytes, printMs } from "#core/teaching/sizing/model/quantities.ts";
import { availabilityOf, linkCeilingOf } from "#core/teaching/sizing/model/sizes_compared.ts";
import { percentText } from "#core/teaching/sizing/sentences.ts";
import { hashOf } from "#web/addresses/place.ts";
import { queryOf } from "../link.ts";
import type { TableStrings } from "./en.ts";

/** `app` is null on the Sizing page itself. */
let { row, app, text }: { row: SizeRow; app: string | null; text: TableStrings } = $props();
const words = $derived(text.details);
const { sized, size } = $derived(row);
const { placement, workload, stated } = $derived(sized);
const survivedCount = $derived(workingSubsets(size).reduce((sum, count) => sum + count));
const ceiling = $derived(linkCeilingOf(sized));
const facts = $derived([
  [text.answers.sizes.downtime, row.downtime],
  [words.availability, percentText(availabilityOf(sized).availability)],
  [words.combinations, words.of(survivedCount, 2 ** size)],
  [words.cuts, words.of(cleanCutCount(size), cutCount(size))],
  [text.answers.sizes.price, row.copies],
  [words.latency, `${printMs(Math.min(...healthyLatenciesMs(sized)))} ms`],
  ...(ceiling === null ? [] : [[words.ceiling(printBytes(workload.valueBytes, 3)), words.rate(ceiling)]]),
]);
</script>

<div class="parts ink-text">
  <div class="break-anywhere">
    <b>{text.placement(placement.sites.map(({ voters, learners }) => voters + learners))}</b>
    ({printPlacement(placement)})
    <div>{survivalAnswer(sized, text.answers).title}</div>
    {#if app !== null}<a class="hstack" href={app + hashOf("lab", queryOf(stated, null))}>
        {words.open}
      </a>{/if}
  </div>
  <dl class="text-sm">
    {#each facts as [name, value] (name)}
      <div class="hstack spread baseline gap-12">
        <dt class="sub">{name}</dt>
        <dd class="nowrap">{value}</dd>
      </div>
    {/each}
  </dl>
</div>

<style>
.parts {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(min(100%, 280px), 1fr));
  gap: var(--s-4) var(--s-24);
}
a {
  min-height: var(--hit);
}
</style>
