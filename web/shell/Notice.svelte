<script lang="ts">
// The last error, as a sentence. It stays until the reader closes it or goes to another page.
import IconButton from "#web/kit/IconButton.svelte";
import { getPage } from "../app/page.svelte.ts";
import { createVoice } from "#web/kit/voice.ts";

/** `isDocked`: it takes a row of its own at the foot of its container. Otherwise it floats there. */
let { isDocked = false }: { readonly isDocked?: boolean } = $props();
const page = getPage();
const say = createVoice();

// An equal notice is a new one, after another press.
$effect(() => {
  if (page.notice) say(page.notice());
});
</script>

{#if page.notice}
  <div class={["notice float hstack gap-8", { docked: isDocked }]} data-notice>
    <span class="grow">{page.notice()}</span>
    {#if page.notice.reloadLabel}
      <button type="button" class="btn sm no-shrink" onclick={() => location.reload()}>
        {page.notice.reloadLabel()}
      </button>
    {/if}
    <IconButton icon="close" label={page.text.error.dismiss} size={14} onclick={() => page.dismissNotice()} />
  </div>
{/if}

<style>
.notice {
  position: absolute;
  z-index: 3;
  left: 50%;
  bottom: 12px;
  transform: translateX(-50%);
  width: max-content;
  max-width: min(520px, calc(100% - 24px));
  padding: var(--s-4) var(--s-4) var(--s-4) var(--s-12);
  border-left: 3px solid var(--ink);
}
.docked {
  position: sticky;
  inset: auto auto 0;
  order: 1;
  flex: none;
  margin: var(--s-4) auto;
  transform: none;
  max-width: min(520px, calc(100% - 12px));
}
</style>
