<script lang="ts">
// A page's empty state: a few small illustrations with captions that preview what it offers.
import type { SignMark } from "./geometry/signs.ts";
import Sign from "./Sign.svelte";

let {
  signs,
  words,
}: {
  readonly signs: readonly (readonly SignMark[])[];
  readonly words: readonly string[];
} = $props();
</script>

<ul class="plain-list columns gap-16">
  {#each words as said, at (at)}<li class="sub"><Sign marks={signs[at]} />{said}</li>{/each}
</ul>

<style>
ul {
  grid-auto-flow: column;
  grid-auto-columns: minmax(0, 1fr);
  max-width: 672px;
  margin: var(--s-16) 0;
}
li :global(svg) {
  width: 80px;
  height: 52px;
  margin-bottom: var(--s-8);
}
</style>
