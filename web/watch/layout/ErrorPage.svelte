<script lang="ts">
// Shown when no cluster can run in this tab: a plain sentence and a way out, instead of a blank page.
import { getPage } from "#web/app/page.svelte.ts";
import { reasonOf } from "#core/base/reason.ts";

let { error }: { readonly error: Error } = $props();
const page = getPage();
const text = $derived(page.text.error);
</script>

<main class="vstack gap-16 items-left">
  <h1 class="page-title">{text.title}</h1>
  <p class="why text-lg sub">{text.unknown(page.text.reason(reasonOf(error)))}</p>
  <button type="button" class="btn primary big" onclick={() => location.reload()}>{text.again}</button>
</main>

<style>
main {
  height: 100%;
  align-content: center;
  max-width: 620px;
  margin: 0 auto;
  padding: var(--s-24);
}
</style>
