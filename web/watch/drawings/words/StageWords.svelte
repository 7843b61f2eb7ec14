<script lang="ts">
// Draws the placed words. A member's accessible name has the same text as its label, with nothing omitted.
import { segmentPath } from "#web/kit/geometry/flight.ts";
import StageWord from "./StageWord.svelte";
import type { Word, WordKind } from "./word.ts";

let { words, names }: { readonly words: readonly Word[]; readonly names: readonly string[] } = $props();

/** In reading order. */
const IN_LABEL: readonly WordKind[] = ["name", "leader", "role", "follower", "fault", "vote", "note"];
/** These are drawn by their own components. */
const DRAWN_ELSEWHERE: readonly WordKind[] = ["copy", "client", "clients", "caption"];

const leads = $derived(
  words
    .flatMap(({ lead }) => lead ?? [])
    .map(segmentPath)
    .join(""),
);
const isInLabel = ({ kind, member }: Word) => member !== null && IN_LABEL.includes(kind);
const labelOf = (index: number) =>
  words
    .filter((word) => word.member === index && isInLabel(word))
    .sort((a, b) => IN_LABEL.indexOf(a.kind) - IN_LABEL.indexOf(b.kind));
const others = $derived(words.filter((word) => !isInLabel(word) && !DRAWN_ELSEWHERE.includes(word.kind)));
</script>

<g class="click-through">
  <path class="leads" d={leads} />
  {#each names as name, index (index)}
    <g class="member-label" aria-hidden="true" data-label-of={name}>
      {#each labelOf(index) as word (word.key)}<StageWord {word} />{/each}
    </g>
  {/each}
  {#each others as word (word.key)}<StageWord {word} />{/each}
</g>

<style>
.leads {
  fill: none;
  stroke: var(--ink-3);
  stroke-width: 1.25;
}
</style>
