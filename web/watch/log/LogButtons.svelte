<script lang="ts">
// The buttons that choose the part of the logs that is shown. Where the legend has no room, one opens it.
import { getPage } from "#web/app/page.svelte.ts";
import Icon from "#web/kit/Icon.svelte";
import LogLegend from "./LogLegend.svelte";

interface Props {
  compact: boolean;
  /** The log stands beside the stage, and has its buttons under it. */
  isBeside: boolean;
  hasLegend: boolean;
  /** The index of the last bootstrap entry, or 0 if there is nothing to fold. */
  startIndex: number;
  folded: boolean;
  onfold: () => void;
  /** Null at that end of the log. */
  onearlier: (() => void) | null;
  onnewest: (() => void) | null;
}
let { compact, isBeside, hasLegend, startIndex, folded, onfold, onearlier, onnewest }: Props = $props();

const page = getPage();
const text = $derived(page.text.matrix);
const look = $derived(compact ? "btn sm" : "ibtn");
const wordLook = $derived(isBeside ? "btn sm ghost" : look);
let legendOpen = $state(false);
</script>

<div class="acts hstack gap-2" class:compact class:beside={isBeside}>
  {#if startIndex > 0}
    {@const label = folded ? text.unfold(startIndex) : text.fold(startIndex)}
    <button
      type="button"
      class={wordLook}
      aria-label={compact || isBeside ? null : label}
      title={label}
      data-fold
      onclick={onfold}>
      {#if compact || isBeside}{folded ? text.unfoldShort : text.foldShort}{:else}<Icon
          name={folded ? "plus" : "minus"}
          size={14} />{/if}
    </button>
  {/if}
  {#if onearlier || onnewest}<button
      type="button"
      class={look}
      aria-label={text.earlier}
      title={text.earlier}
      disabled={!onearlier}
      onclick={onearlier}>
      {#if compact}{text.earlier}{:else}<span class="flip vstack"><Icon name="next" /></span>{/if}
    </button>{/if}
  {#if onnewest}
    <button type="button" class={look} aria-label={text.newest} title={text.newest} onclick={onnewest}>
      {#if compact}{text.newest}{:else}<Icon name="next" />{/if}
    </button>
  {/if}
  {#if hasLegend}
    <span class="grow"></span>
    <button
      type="button"
      class={wordLook}
      aria-expanded={legendOpen}
      onclick={() => (legendOpen = !legendOpen)}>
      {text.edges}<Icon name="down" />
    </button>
  {/if}
</div>
{#if hasLegend && legendOpen}<div class="under">
    <LogLegend row />
  </div>{/if}

<style>
.acts {
  position: absolute;
  left: 14px;
  top: 8px;
}
.flip {
  transform: scaleX(-1);
}
.ibtn:disabled {
  opacity: 0.35;
}
.beside {
  position: static;
  flex: none;
  padding: var(--s-4) var(--s-4) 0;
}
.compact {
  position: static;
  gap: var(--s-6);
  padding: var(--s-8) var(--s-20) 0;
}
.compact .btn {
  height: 44px;
}
.under {
  padding: var(--s-8) var(--s-20) 0;
}
</style>
