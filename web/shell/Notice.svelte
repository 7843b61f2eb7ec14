<script lang="ts">
// The last error, as a sentence. It covers no control, and stays until the reader closes it or goes to
// another page.
import IconButton from "#web/kit/IconButton.svelte";
import { getPage } from "../app/page.svelte.ts";
import { createVoice } from "#web/kit/voice.ts";

/** `fixed` anchors the notice to the bottom of the window instead of its container. */
let { fixed = false }: { readonly fixed?: boolean } = $props();
const page = getPage();
const say = createVoice();

// An equal notice is a new one, after another press.
$effect(() => {
  if (page.notice) say(page.notice());
});
</script>

{#if page.notice}
  <div class="notice float hstack gap-8" class:fixed data-notice>
    <span>{page.notice()}</span>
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
.notice.fixed {
  position: fixed;
}
</style>
