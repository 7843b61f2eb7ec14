<script lang="ts">
// The speed of the cluster's clock: automatic, or between 1/1000 and 1.
import { SPEED_STOPS } from "#web/watch/model/speeds.ts";
import { releaseFocus } from "#web/kit/typing.ts";
import { getSession } from "#web/watch/state/session.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { display, player } = getSession();
const text = $derived(page.text.time);
const scale = $derived(display.frame.clock.scale);
const written = (scale: number) => (scale >= 0.95 ? String(Math.round(scale)) : `1/${Math.round(1 / scale)}`);
const shown = $derived(written(scale));
const { isAutoSpeed } = $derived(player);
/** The console can set a speed between the stops. */
const stops = $derived([...new Set([...SPEED_STOPS, ...(isAutoSpeed ? [] : [scale])])].sort((a, b) => a - b));

function choose(event: Event & { currentTarget: HTMLSelectElement }): void {
  const { value } = event.currentTarget;
  player.setSpeed(value === "auto" ? value : Number(value));
  releaseFocus(event);
}
</script>

<div class="speed hstack gap-6 nowrap">
  <span class="small-label">{text.speed}</span>
  <select
    class="bare-select"
    aria-label={text.speedLabel}
    title={text.autoTitle}
    value={isAutoSpeed ? "auto" : String(scale)}
    onchange={choose}>
    <option value="auto">{text.auto}</option>
    {#each stops as stop (stop)}<option value={String(stop)}>{written(stop)}</option>{/each}
  </select>
  <b class={["now small-label", { chosen: !isAutoSpeed }]}>{shown}</b>
</div>

<style>
.now {
  min-width: 42px;
  font-weight: var(--w-regular);
}
.chosen {
  visibility: hidden;
}
select {
  height: var(--hit);
}
</style>
