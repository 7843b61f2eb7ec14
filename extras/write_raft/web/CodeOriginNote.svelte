<script lang="ts">
// A note above the editor that says where unrun code came from, and offers to restore the visitor's own code.
import type { WriteStrings } from "./en.ts";
import type { Draft } from "./draft.svelte.ts";

let { draft, text }: { readonly draft: Draft; readonly text: WriteStrings } = $props();
const error = $derived.by(() => {
  const { error } = draft;
  if (error === null) return null;
  return error.kind === "noText" || error.kind === "tooLong"
    ? text[error.kind](error.name)
    : text[error.kind];
});
const own = $derived(draft.own);
</script>

{#snippet back()}
  {#if own}<button type="button" class="in-text nowrap" onclick={() => draft.restore(own)}>
      {text.mine}
    </button>{/if}
{/snippet}

{#if draft.startedOver}<p class="back sub mb-6 r">
    {text.startedOver}
    <button type="button" class="in-text nowrap" data-act="undo" onclick={() => draft.undo()}>
      {text.undo}
    </button>
  </p>{/if}
{#if error}<p class="warn mb-12" role="alert">{error}</p>{/if}
{#if draft.origin.kind !== "own"}
  <p class="warn mb-12" role="alert" data-origin={draft.origin.kind}>
    {draft.origin.kind === "link" ? text.fromLink : text.fromFile(draft.origin.name)}
    {@render back()}
  </p>
{:else if own && !draft.startedOver}
  <p class="back mb-6 r">{@render back()}</p>
{/if}

<style>
.warn {
  line-height: 21px;
}
</style>
