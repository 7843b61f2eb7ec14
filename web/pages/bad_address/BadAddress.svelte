<script lang="ts">
// Stands in for a page whose address has a mistake. The address stays as it is, so that it can be corrected.
import type { Mistake } from "#web/addresses/address_form.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { badAddressText, faultSentence, shortText } from "./sentences.ts";

let { mistake }: { readonly mistake: Mistake } = $props();
const page = getPage();
const text = $derived(badAddressText(page));
</script>

<div class="page-layout">
  <main class="page-main reading">
    <h1 class="column-title">{text.title}</h1>
    <div class="text-lg mt-12 break-anywhere" role="alert">
      <p><code class="mono bold text-lg" translate="no">{shortText(mistake)}</code></p>
      <p data-mistake>{faultSentence(mistake.fault, page)}</p>
    </div>
    <p class="mt-24"><a class="btn" href={mistake.restHash}>{text.without}</a></p>
  </main>
</div>
