<script lang="ts">
// In a small window, the column of words is a button. It opens in the log's place, so the stage keeps its size.
import type { Snippet } from "svelte";
import { getPage } from "#web/app/page.svelte.ts";
import Notice from "#web/shell/Notice.svelte";
import UnsavedRun from "../parts/playback/UnsavedRun.svelte";
import { getSession } from "../state/session.ts";
import WatchColumn from "./WatchColumn.svelte";

/** `children`: the log, or the Timing panel. */
let { hasTiming, children }: { readonly hasTiming: boolean; readonly children: Snippet } = $props();
const page = getPage();
const { panels, questions, recovery, selection } = getSession();

let isChosen = $state(false);
$effect(() => {
  if (panels.inspectorOpen) isChosen = true;
});
/** A card or a report opens the column for as long as it lasts, unless the visitor folds it. */
let isUnfolded = $derived(isChosen || Boolean(questions.asked ?? selection.followed) || recovery.isOpen);
const isOpen = $derived(isUnfolded && !hasTiming);

function toggle(): void {
  const opens = !isOpen;
  isChosen = opens;
  isUnfolded = opens;
  panels.closeTiming();
  panels.showAccount();
}
</script>

<button type="button" class="btn fold" aria-expanded={isOpen} onclick={toggle}>
  {page.text.watch.account}
</button>
{#if isOpen}<div class="column region"><WatchColumn /></div>{:else}{@render children()}{/if}
<div class="foot"><UnsavedRun keepsRoom={hasTiming} /><Notice isDocked /></div>

<style>
.fold {
  grid-area: fold;
  height: var(--hit);
  margin: var(--s-2) 0 0 var(--s-12);
  border-radius: var(--r-md);
}
.fold[aria-expanded="true"] {
  border-color: var(--accent);
  background: var(--accent-wash);
}
.column {
  grid-area: log;
  grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  margin: 0 var(--s-12) var(--s-4) 0;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-lg);
}
/* The bars above and below give some of their height to the stage. */
@media (pointer: fine) {
  :global(#app:has(.folded)) {
    --h-top: 40px;
  }
}
:global(.folded > .actions.actions) {
  --action-height: var(--hit);
  padding-block: var(--s-2) var(--s-4);
}
.foot {
  grid-area: foot;
}
</style>
