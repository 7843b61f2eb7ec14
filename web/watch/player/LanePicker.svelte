<script lang="ts">
// The list of runs, with the one on the stage and the one beside it.
import { openParentOf } from "./time_machine.svelte.ts";
import { getSession } from "../session.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const session = getSession();
const text = $derived(page.text.runs);
const machine = session.time.machine;
const seconds = (ms: number) => (ms / 1000).toFixed(2);
const other = $derived(
  openParentOf(machine.lane, machine.lanes) ??
    machine.lanes.find((lane) => openParentOf(lane, machine.lanes) === machine.lane) ??
    null,
);
</script>

{#if machine.lanes.length > 1}
  <div class="lanes hstack gap-2" role="group" aria-label={text.lanes}>
    {#each machine.lanes as lane (lane.id)}
      {@const origin =
        lane.parent === null
          ? text.lane(lane.id + 1)
          : text.laneFrom(lane.id + 1, lane.parent.id + 1, seconds(lane.branchedAtMs))}
      <button
        type="button"
        class="chip"
        class:dark={lane === machine.lane}
        aria-pressed={lane === machine.lane}
        title={origin}
        data-lane={lane.letter}
        onclick={() => session.time.show(lane)}>
        {lane.id + 1}
      </button>
    {/each}
    {#if machine.beside}
      <button type="button" class="btn sm" onclick={() => session.time.compare(null)}>
        {text.compareEnd}
      </button>
    {:else if other}
      <button type="button" class="btn sm" onclick={() => session.time.compare(other)}>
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
</style>
