<script lang="ts">
// The list of runs, with the one on the stage and the one beside it.
import { openParentOf } from "#web/watch/model/lane.ts";
import { NoCluster } from "#web/watch/state/runs/shown_cluster.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";

/** `isBrief`: only the way out of a comparison. */
let { isBrief = false }: { readonly isBrief?: boolean } = $props();

const page = getPage();
const { player } = getSession();
const text = $derived(page.text.runs);
const seconds = (ms: number) => (ms / 1000).toFixed(2);
const other = $derived(
  openParentOf(player.lane, player.runs.lanes) ??
    player.runs.lanes.find((lane) => openParentOf(lane, player.runs.lanes) === player.lane) ??
    null,
);
</script>

{#if isBrief ? player.runs.beside : player.runs.lanes.length > 1}
  <div class="lanes hstack gap-2" role="group" aria-label={text.lanes}>
    {#each isBrief ? [] : player.runs.lanes as lane (lane.id)}
      {const origin = $derived(
        lane.parent === null
          ? text.lane(lane.id + 1)
          : text.laneFrom(lane.id + 1, lane.parent.id + 1, seconds(lane.branchedAtMs)),
      )}
      <button
        type="button"
        class={["chip", { dark: lane === player.lane }]}
        aria-pressed={lane === player.lane}
        title={origin}
        data-lane={lane.letter}
        onclick={() => player.show(lane)}>
        {#if lane.cluster instanceof NoCluster}<span class="own">{text.ownCluster}</span>{:else}{lane.id +
            1}{/if}
      </button>
    {/each}
    {#if player.runs.beside}
      <button type="button" class="btn sm" onclick={() => player.runs.compare(null)}>
        {text.compareEnd}
      </button>
    {:else if other}
      <button type="button" class="btn sm" onclick={() => player.runs.compare(other)}>
        {text.compare(other.id + 1)}
      </button>
    {/if}
  </div>
{/if}

<style>
.btn {
  margin-left: var(--s-6);
}
.chip {
  min-width: 24px;
  padding-inline: 0;
  justify-content: center;
}
.own {
  padding-inline: var(--s-6);
  white-space: nowrap;
}
</style>
