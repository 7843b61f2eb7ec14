<script lang="ts">
// Says so when Undo, a branch or a simulated fault has left the saved cluster, and offers the way back.
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";
import { rootOf } from "./time_machine.svelte.ts";

const page = getPage();
const session = getSession();
const saved = $derived(rootOf(session.time.lane));

function goBack(): void {
  session.time.show(saved);
  session.resumeClock();
}
</script>

{#if saved !== session.time.lane && saved.cluster.kind === "live"}
  <div class="banner hstack gap-12" role="status" data-unsaved>
    <p><b>{page.text.watch.unsaved}</b> <span class="not-on-phone">{page.text.watch.unsavedWhy}</span></p>
    <button type="button" class="btn sm no-shrink" onclick={goBack}>{page.text.watch.backToSaved}</button>
  </div>
{/if}

<style>
.banner {
  padding-block: var(--s-4);
}
</style>
