<script lang="ts">
// Says so when Undo, a branch or a simulated fault has left the saved cluster, and offers the way back. It
// appears after a press, so its place is below the controls, where it moves none of them.
import { getPage } from "#web/app/page.svelte.ts";
import { rootOf } from "#web/watch/model/lane.ts";
import { getSession } from "#web/watch/state/session.ts";
import { announced } from "#web/kit/announced.ts";

/** `keepsRoom`: its place stays free beforehand, so that it cannot appear under the pointer. */
let { keepsRoom = false }: { readonly keepsRoom?: boolean } = $props();

const page = getPage();
const { player } = getSession();
const saved = $derived(rootOf(player.lane));

function goBack(): void {
  player.show(saved);
  player.resume();
}
</script>

{#if saved !== player.lane && saved.cluster.kind === "live"}
  <div class="banner hstack wrap no-shrink" {@attach announced} data-unsaved>
    <p><b>{page.text.watch.unsaved}</b> <span class="why">{page.text.watch.unsavedWhy}</span></p>
    <button type="button" class="btn sm no-shrink" onclick={goBack}>{page.text.watch.backToSaved}</button>
  </div>
{:else if keepsRoom && player.kind === "live"}<div class="room"></div>{/if}

<style>
.banner,
.room {
  min-height: calc(var(--hit) + var(--s-8) + 1px);
}
.banner {
  gap: var(--s-4) var(--s-12);
  padding: var(--s-4) var(--s-12);
  border-top: 1px solid var(--line);
  border-bottom: 0;
}
@media (max-width: 799.9px), (max-height: 619.9px) {
  p {
    flex: 1 1 90px;
  }
  .why {
    display: none;
  }
}
</style>
