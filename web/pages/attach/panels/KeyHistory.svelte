<script lang="ts">
// The last values of a key since the page attached, in the colours of their terms.
import { fitLabel } from "#web/kit/geometry/text_fit.ts";
import { shownValue } from "../editors/key_bytes.ts";
import type { KeyHistory } from "../editors/key_list.svelte.ts";
import { getWords } from "../words.svelte.ts";

let { past }: { readonly past: KeyHistory } = $props();
const words = getWords();
const text = $derived(words.text.keys);
</script>

<details>
  <summary class="small-label clickable">{text.changes(past.changes)}</summary>
  <svg width="284" height="40" viewBox="0 0 284 40">
    <path class="grid-line" d="M0 26H284" />
    {#each past.versions.slice(-3) as version, at (version.revision)}
      {const x = $derived(at * 98)}
      <g class={version.term === null ? "" : `t${version.term % 6}`}>
        <text class="axis" x={x + 44} y="10" text-anchor="middle">{words.figure(version.revision)}</text>
        <rect
          class={version.term === null ? "no-term" : "cell applied"}
          x={x + 0.9}
          y="16"
          width="86"
          height="21"
          rx="3" />
        <text class={["cell-op", { on: version.term !== null }]} x={x + 44} y="30.5" text-anchor="middle">
          {version.value === null ? text.deleted : fitLabel(shownValue(version.value, 40), 12)}
        </text>
      </g>
    {/each}
  </svg>
</details>

<style>
summary {
  line-height: 24px;
}
svg {
  max-width: 100%;
  overflow: visible;
}
.no-term {
  fill: var(--sunken);
  stroke: var(--ink);
  stroke-width: 1.75;
}
</style>
