<script lang="ts">
// What each machine would log as a real member, beginning with the one that was started last. Advice is folded,
// because the next step may ask for it.
import { SvelteSet } from "svelte/reactivity";
import type { StartsView } from "#core/teaching/lessons/mod.ts";
import CodeText from "#web/kit/CodeText.svelte";
import type { StartStrings } from "./en.ts";

let { starts, text }: { readonly starts: StartsView; readonly text: StartStrings } = $props();
const unfolded = new SvelteSet<string>();
const machines = $derived(
  starts.machines
    .filter(({ log }) => log.length > 0)
    .toSorted((a, b) => Number(b.dataDir === starts.latest) - Number(a.dataDir === starts.latest)),
);
</script>

{#if machines.length > 0}
  <section aria-label={text.log}>
    <h2 class="small-label not-bold">{text.log}</h2>
    {#each machines as { name, dataDir, log }, place (dataDir)}
      {#each log as { sentences, advice }, at (at)}
        {const isOpen = $derived(unfolded.has(dataDir))}
        <p class={["hstack baseline gap-8", { sub: place > 0 }]} data-log={name}>
          <b class="no-shrink">{name}:</b>
          <span class="can-shrink break-anywhere">
            <CodeText text={text.sentences(sentences)} />
            {#if advice.length > 0 && place === 0}
              <button
                type="button"
                class="accent-text"
                aria-expanded={isOpen}
                onclick={() => unfolded.delete(dataDir) || unfolded.add(dataDir)}>
                {text.advice}
              </button>
              {#if isOpen}<br /><CodeText text={text.sentences(advice)} />{/if}
            {/if}
          </span>
        </p>
      {/each}
    {/each}
  </section>
{/if}

<style>
section {
  margin-top: calc(var(--inset) * 2 / 3);
  padding: calc(var(--inset) / 2) var(--inset);
  border-radius: var(--r-md);
  background: var(--page);
  font-size: max(var(--note-size), var(--t-xs));
  line-height: 1.35;
}
p + p {
  margin-top: var(--s-2);
}
button {
  text-decoration: underline;
}
</style>
