<script lang="ts">
// The settings of the next experiment. They never change the visitor's own cluster.
import { MEMBER_COUNT_MAX } from "#core/cluster/identity.ts";
import { TIMING } from "#core/cluster/plan.ts";
import { placementOf } from "#core/cluster/sites/placement.ts";
import { type Experiment, hasSites } from "#core/teaching/timing/experiment.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { type Dial, dialsOf } from "#web/watch/parts/timing/dial_table.ts";
import DialFields from "#web/watch/parts/timing/DialFields.svelte";
import DialRemarks from "#web/watch/parts/timing/DialRemarks.svelte";
import { timingText } from "#web/watch/parts/timing/text.ts";
import { roundTripOf, sizeOf } from "./phrases.ts";
import { crashesText } from "./text.ts";

let { draft = $bindable() }: { draft: Experiment } = $props();
const page = getPage();
const text = $derived(crashesText(page));
const table = $derived(
  dialsOf(draft, {
    tickMs: TIMING[draft.profile].tickMs,
    hasRandomTimeouts: draft.broken !== "randomTimeouts",
    text: timingText(page),
  }),
);
const size = $derived(sizeOf(draft, text));
const sizes = $derived(new Set([...Array.from({ length: MEMBER_COUNT_MAX }, (_, at) => `${at + 1}`), size]));
const ruleSets = $derived(new Set(["etcd", "textbook", "paper", draft.rules] as const));

function change(changed: Partial<Experiment>): void {
  draft = { ...draft, ...changed };
}
</script>

{#snippet fields(name: string, dial: Dial)}
  <div class="hstack gap-6"><span class="sub">{name}</span><DialFields {dial} onchange={change} /></div>
{/snippet}

<DialRemarks {table} />
<div class="dials hstack wrap size-md">
  <label class="hstack gap-6">
    <span class="sub">{text.names.n}</span>
    <select
      class="field"
      value={size}
      onchange={({ currentTarget }) => change({ placement: placementOf([Number(currentTarget.value)]) })}>
      {#each sizes as one (one)}<option value={one}>{one}</option>{/each}
    </select>
  </label>
  <label class="hstack gap-6">
    <span class="sub">{text.names.rules}</span>
    <select
      class="field"
      value={draft.rules}
      onchange={({ currentTarget }) => change({ rules: currentTarget.value as Experiment["rules"] })}>
      {#each ruleSets as one (one)}<option value={one}>{text.rules[one]}</option>{/each}
    </select>
  </label>
  {@render fields(text.names.timeouts, table.timeout)}
  {#if hasSites(draft)}<p><span class="sub">{text.names.rtt}</span> <b>{roundTripOf(draft, text)}</b></p>
  {:else}{@render fields(text.names.rtt, table.roundTrip)}{/if}
  {@render fields(text.names.heartbeat, table.heartbeat)}
  {@render fields(text.names.loss, table.loss)}
</div>

<style>
.dials {
  gap: var(--s-8) var(--s-16);
}
select {
  width: auto;
}
</style>
