<script lang="ts">
// A placement as text, with the reason why it cannot be read.
import { getPage } from "#web/app/page.svelte.ts";
import type { TypedSites } from "../typed_sites.svelte.ts";

let { id, typed }: { id: string; typed: TypedSites } = $props();
const page = getPage();
</script>

<input
  {id}
  class="field full-width"
  class:long={typed.text.length > 12}
  autocomplete="off"
  autocapitalize="off"
  spellcheck="false"
  placeholder="2+2+1"
  aria-invalid={typed.error !== null}
  aria-describedby={typed.error ? `${id}-error` : undefined}
  value={typed.text}
  oninput={(event) => typed.type(event.currentTarget.value)} />
{#if typed.error}
  <p id="{id}-error" class="warn text-xs break-anywhere" role="alert">{page.text.reason(typed.error)}</p>
{/if}

<style>
input {
  height: var(--s-48);
  padding: 0 var(--s-12);
  border-radius: var(--r-md);
  font: var(--w-bold) var(--t-2xl) var(--font-ui);
}
.long {
  font-size: var(--t-lg);
}
</style>
