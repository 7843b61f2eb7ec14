<script lang="ts">
// Tells the reader of a link or a file that it has a past, and offers to play that.
import { getPage } from "#web/app/page.svelte.ts";
import { rootOf } from "../player/runs.svelte.ts";
import { getSession } from "../session.svelte.ts";

const page = getPage();
const { player, sharing, stage, drawers, panels } = getSession();
const text = $derived(page.text.runs);
const hasRoom = $derived(page.phone ? panels.phoneTab !== "time" : drawers.open.length === 0);
</script>

{#if hasRoom && sharing.opened === rootOf(player.lane) && !stage.overlay.banner}
  <div class="banner hstack gap-12">
    <p><b>{text.recording}</b> <span class="not-on-phone">{text.takeOver}</span></p>
    <button type="button" class="btn sm no-shrink" onclick={() => page.act(player.playFromStart())}>
      {text.fromStart}
    </button>
  </div>
{/if}

<style>
.banner {
  padding-block: var(--s-4);
}
</style>
