<script lang="ts">
// The links between members, and the shared causes of their failures.
import type { CostStrings } from "./en.ts";
import Choice from "../Choice.svelte";
import { getCosts } from "./costs.svelte.ts";
import { percentOf } from "./ladder.ts";
import { LINK_NAMES, SHARED_CAUSES } from "./settings.ts";

let { text }: { text: CostStrings } = $props();
const costs = getCosts();
const settings = $derived(costs.settings);
/** Custom round trips come only from a link. */
const linkNames = LINK_NAMES.filter((name) => name !== "own" || costs.settings.links === "own");
const SHARES = [0.99, 0.995, 0.999, 0.9995, 0.9999];
/** A share that came from the address is listed among the usual ones. */
const shares = $derived([...new Set([...SHARES, settings.sharedAvailability])].sort((a, b) => a - b));
</script>

<div class="vstack gap-8">
  <div class="hstack wrap gap-8">
    <span class="small-label">{text.links.label}</span>
    <Choice
      label={text.links.label}
      words={linkNames}
      names={text.links.names}
      value={settings.links}
      choose={(links) => costs.set({ links })} />
    <span class="small-label">{text.links.notes[settings.links]}</span>
  </div>
  <div class="hstack wrap gap-8">
    <span class="small-label">{text.shared.label}</span>
    <Choice
      label={text.shared.label}
      words={SHARED_CAUSES}
      names={text.shared.names}
      value={settings.shared}
      choose={(shared) => costs.set({ shared })} />
    {#if settings.shared !== "none"}
      <label class="hstack gap-6 sub">
        <select
          class="field"
          aria-label={text.shared.count[settings.shared]}
          value={settings.sharedCount}
          onchange={(event) => costs.set({ sharedCount: Number(event.currentTarget.value) })}>
          {#each [1, 2, 3, 4, 5, 6, 7, 8, 9] as count (count)}<option value={count}>{count}</option>{/each}
        </select>
        {text.shared.count[settings.shared]}
      </label>
      <label class="hstack gap-6 sub">
        {text.shared.up}
        <select
          class="field"
          value={settings.sharedAvailability}
          onchange={(event) => costs.set({ sharedAvailability: Number(event.currentTarget.value) })}>
          {#each shares as share (share)}<option value={share}>{percentOf(share)}%</option>{/each}
        </select>
      </label>
    {/if}
    <span class="small-label">{text.shared.notes[settings.shared]}</span>
  </div>
</div>

<style>
.field {
  padding: 0 var(--s-4);
}
</style>
