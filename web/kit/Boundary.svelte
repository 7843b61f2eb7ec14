<script lang="ts">
// Keeps an error in one panel from freezing the page. The panel shows a message and can be drawn again.
import type { Snippet } from "svelte";
import { getPage } from "../app/page.svelte.ts";

let { children }: { readonly children: Snippet } = $props();
const page = getPage();
</script>

<!-- The error is still reported as uncaught, for the console and the tests. -->
<svelte:boundary onerror={(error) => reportError(error)}>
  {@render children()}
  {#snippet failed(_error, reset)}
    <div class="failed hstack wrap gap-8" role="alert" data-panel-failed>
      <p>{page.text.error.notDrawn}</p>
      <button type="button" class="btn sm" onclick={reset}>{page.text.error.again}</button>
      <button type="button" class="btn sm" onclick={() => location.reload()}>{page.text.nav.reload}</button>
    </div>
  {/snippet}
</svelte:boundary>

<style>
.failed {
  align-content: start;
  padding: var(--s-12) var(--s-16);
  pointer-events: auto;
}
</style>
