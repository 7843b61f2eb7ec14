<script lang="ts">
// The side pane of an attached cluster, with tabs for member statistics and advice.
import { getAttachment } from "../attachment.svelte.ts";
import DutiesPane from "./DutiesPane.svelte";
import MemberChoice from "./MemberChoice.svelte";
import MembersPane from "./MembersPane.svelte";
import { getWords } from "../words.svelte.ts";

/** The stage shows an earlier moment. */
let { isBehind }: { readonly isBehind: boolean } = $props();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text);
const hasAdvice = $derived(attachment.adviser.duties.length > 0);
const pane = $derived(attachment.pane ?? (hasAdvice ? "duties" : "members"));
</script>

<!-- Focusing a pane pins it, so that new advice does not replace it. -->
<aside
  class="pane scrolls flex-column on-panel"
  id="attach-pane"
  aria-label={text.panes.label}
  onfocusin={() => (attachment.pane = pane)}>
  <div class="head">
    <span class="seg" role="group" aria-label={text.panes.label}>
      {#each ["members", "duties"] as const as each (each)}<button
          type="button"
          aria-pressed={pane === each}
          onclick={() => (attachment.pane = each)}>
          {text.panes[each]}
        </button>{/each}
    </span>
    {#if isBehind}<p class="small-label bold mt-8">{text.present.panel}</p>{/if}
  </div>
  {#if pane === "members"}
    <div class="read"><MemberChoice /></div>
    <MembersPane name={attachment.sourceName} />
  {:else}
    <DutiesPane />
  {/if}
</aside>

<style>
.head {
  padding: var(--s-12) var(--s-16) var(--s-8);
}
.read {
  padding: 0 var(--s-16) var(--s-4);
}
.pane :global(.said) {
  min-height: 20px;
  margin-top: var(--s-6);
}
.pane :global(section) {
  padding: var(--s-12) var(--s-16);
  border-top: 1px solid var(--line);
}
@media (max-width: 959.9px) {
  .pane {
    border-top: 1px solid var(--line-strong);
    overflow: visible;
  }
}
</style>
