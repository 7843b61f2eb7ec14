<script lang="ts">
// Names the mistake in an address of the hundred crashes.
import type { AddressFault, Parameter } from "#core/teaching/timing/experiment_address.ts";
import { crashesHash, TWO_RANGES_QUERY } from "#web/addresses/crashes.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { crashesText } from "./text.ts";

let { fault }: { readonly fault: AddressFault } = $props();
const page = getPage();
const text = $derived(crashesText(page));
const example = crashesHash(TWO_RANGES_QUERY);

const why = $derived.by(() => {
  switch (fault.kind) {
    case "impossible":
      return page.text.reason(fault.why);
    case "unreadable":
      return text.expected[fault.name as Parameter];
    case "otherLength":
      return text.faults.otherLength(fault.count);
    default:
      return text.faults[fault.kind];
  }
});
</script>

<div class="page-layout">
  <main class="page-main reading">
    <h1 class="column-title">{text.badAddress}</h1>
    <div class="text-lg mt-12" role="alert">
      <p><code class="mono bold">{fault.name}={fault.value}</code></p>
      <p>{why}</p>
    </div>
    <p class="text-md mt-24">{text.example} <a class="mono" href={example}>{example}</a></p>
  </main>
</div>

<style>
p {
  overflow-wrap: anywhere;
}
</style>
