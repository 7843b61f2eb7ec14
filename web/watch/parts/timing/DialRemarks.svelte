<script lang="ts">
// Says which typed values are not the ones on the dials, and why.
import { onDestroy } from "svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";
import type { Dial, DialName } from "./dial_table.ts";
import { type Remark, remarks } from "./remarks.svelte.ts";
import { timingText } from "./text.ts";

let { table }: { readonly table: Readonly<Record<DialName, Dial>> } = $props();
const page = getPage();
const text = $derived(timingText(page));

function sentenceOf({ kind, name, end, typed, value }: Remark): string {
  const { labels, limits, values, unit } = table[name];
  if (kind === "refused") return text.refused(typed, limits, text.units[unit]);
  const rounded = text.rounded(labels[end]!, { typed, value, grain: limits.grain, unit: text.units[unit] });
  return values[0] === values[1] ? rounded + text.space + text.nowEqual : rounded;
}

onDestroy(() => remarks.forgetRefusals());
</script>

{#each remarks.holdingFor(table) as remark (remark)}
  <p class="warn size-md" data-remark {@attach announced}>{sentenceOf(remark)}</p>
{/each}
