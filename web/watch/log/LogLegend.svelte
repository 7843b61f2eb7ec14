<script lang="ts">
// The meaning of a cell's edges, drawn as cells. The legend is beside the matrix where there is room, and in
// a row under it otherwise.
import { getSession } from "../session.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";

let { row = false }: { row?: boolean } = $props();
const page = getPage();
const session = getSession();
const text = $derived(page.text.matrix);
const term = $derived((session.leader?.view?.term ?? 3) % 6);
const shown = $derived([
  { safety: "memory", word: text.memory },
  { safety: "disk", word: text.disk },
  { safety: "committed", word: text.committed },
  { safety: "applied", word: text.applied },
] as const);
</script>

<div class="vstack gap-4 small-label pack-start" class:row>
  {#if !row}<p class="small-label mb-4">{text.legendTitle}</p>{/if}
  {#each shown as one (one.safety)}
    <span class="t{term} hstack gap-8">
      <svg width="38" height="21" viewBox="0 0 38 21" aria-hidden="true">
        <rect class="cell {one.safety}" x=".9" y=".9" width="36.2" height="19.2" rx="3" />
        {#if one.safety === "applied"}<path
            class="cell-corner"
            d="M29 20.1h5.5a2.5 2.5 0 0 0 2.5-2.5v-5.5Z" />{/if}
      </svg>
      {one.word}
    </span>
  {/each}
  {#if (page.settings.allControls || row) && session.frame.reported === undefined}
    <span class="marks hstack gap-8 wrap mt-2">
      <svg width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">
        <circle class="match-mark" cx="5" cy="5" r="3.4" />
      </svg>{text.match}
      <svg width="12" height="10" viewBox="0 0 12 10" aria-hidden="true">
        <path class="next-mark" d="M2 8l4-5l4 5Z" />
      </svg>{text.next(session.leader?.name ?? null)}
    </span>
  {/if}
</div>

<style>
.marks {
  gap: var(--s-6);
}
.marks svg:nth-of-type(2) {
  margin-left: var(--s-6);
}
.row {
  display: flex;
  flex-wrap: wrap;
  gap: var(--s-6) var(--s-16);
}
</style>
