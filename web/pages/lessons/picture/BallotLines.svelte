<script lang="ts">
// Each candidate's line from "What happened", with its "Why?".
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import { phrasing } from "#web/watch/text/account/phrasing.ts";
import Why from "#web/watch/parts/account/Why.svelte";
import RichText from "#web/kit/RichText.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { ElectionLine } from "#core/cluster/account/lines.ts";

let { ballot }: { readonly ballot: readonly ElectionLine[] } = $props();
const page = getPage();
const { display } = getSession();
const { words, names } = $derived(phrasing(page, (id) => memberNameOf(display.frame, id)));
let opened: ElectionLine | null = $state.raw(null);
/** A line that is being read stays, even when a later election takes its place. */
const lines = $derived.by(() =>
  opened === null || ballot.some(({ id }) => id === opened!.id) ? ballot : [opened, ...ballot],
);
</script>

<ul class="plain-list mt-8" data-ballot>
  {#each lines as line (line.id)}
    {const isShown = $derived(line.id === opened?.id)}
    <li>
      <p class="hstack spread gap-8">
        <span><RichText rich={words.line(line, names)} /></span>
        <button
          type="button"
          class="quiet-link accent-text nowrap"
          aria-expanded={isShown}
          onclick={() => (opened = isShown ? null : line)}>
          {isShown ? words.labels.hide : words.labels.why}
        </button>
      </p>
      {#if isShown}<Why {line} {words} {names} />{/if}
    </li>
  {/each}
</ul>

<style>
li {
  border-top: 1px solid var(--line);
}
button {
  min-width: var(--hit);
  min-height: var(--hit);
}
</style>
