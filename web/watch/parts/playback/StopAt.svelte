<script lang="ts">
// A breakpoint by event: the clock stops when it happens.
import { getSession } from "#web/watch/state/session.ts";
import { STOP_NAMES, type StopName } from "#web/watch/state/player/run_monitor.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { monitor } = getSession();
const text = $derived(page.text.runs);
</script>

<label class="stop hstack inline gap-6 nowrap">
  <span class="small-label">{text.stopAt}</span>
  <select
    class="bare-select"
    value={monitor.stopAt}
    onchange={(event) => monitor.setStopAt(event.currentTarget.value as StopName)}>
    {#each STOP_NAMES as name (name)}<option value={name}>{text.stops[name]}</option>{/each}
  </select>
</label>

<style>
select {
  max-width: 120px;
  font-weight: inherit;
  height: auto;
}
</style>
