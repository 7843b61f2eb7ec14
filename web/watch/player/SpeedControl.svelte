<script lang="ts">
// The speed of the cluster's clock: automatic, or between 1/1000 and 1, from a list or on a logarithmic slider.
import { SPEED_STOPS, speedToTravel, travelToSpeed } from "./speeds.ts";
import { getSession } from "../session.svelte.ts";
import { releasesFocusAfterChoice } from "#web/kit/typing.ts";
import { getPage } from "#web/app/page.svelte.ts";

/** `isBrief`: the list alone. */
let { isBrief = false }: { readonly isBrief?: boolean } = $props();

const page = getPage();
const session = getSession();
const text = $derived(page.text.time);
const scale = $derived(session.frame.clock.scale);
const written = (scale: number) => (scale >= 0.95 ? String(Math.round(scale)) : `1/${Math.round(1 / scale)}`);
const shown = $derived(written(scale));
const { isAutoSpeed } = $derived(session.player);
/** The slider and the console can set a speed between the stops. */
const stops = $derived([...new Set([...SPEED_STOPS, ...(isAutoSpeed ? [] : [scale])])].sort((a, b) => a - b));
</script>

<div class="speed hstack gap-6 nowrap">
  {#if isBrief}
    <span class="small-label">{text.speed}</span>
    <select
      class="bare-select"
      {@attach releasesFocusAfterChoice}
      aria-label={text.slider}
      title={text.autoTitle}
      value={isAutoSpeed ? "auto" : String(scale)}
      onchange={({ currentTarget: { value } }) =>
        session.player.setSpeed(value === "auto" ? value : Number(value))}>
      <option value="auto">{text.auto}</option>
      {#each stops as stop (stop)}<option value={String(stop)}>{written(stop)}</option>{/each}
    </select>
    <b class="now small-label" class:chosen={!isAutoSpeed}>{shown}</b>
  {:else}
    <b>{shown}</b> <span class="small-label">{text.speed}</span>
    <input
      type="range"
      min="0"
      max="1000"
      step="1"
      value={speedToTravel(scale)}
      aria-label={text.slider}
      aria-valuetext={shown}
      oninput={(event) => session.player.setSpeed(travelToSpeed(Number(event.currentTarget.value)))} />
    <button
      type="button"
      class="chip"
      aria-pressed={session.player.isAutoSpeed}
      title={text.autoTitle}
      onclick={() =>
        session.player.isAutoSpeed ? session.player.setSpeed(scale) : session.player.setSpeed("auto")}>
      {text.auto}
    </button>
  {/if}
</div>

<style>
b {
  min-width: 42px;
  text-align: right;
}
.now {
  font-weight: var(--w-regular);
  text-align: left;
}
.chosen {
  visibility: hidden;
}
select {
  height: var(--hit);
}
input {
  width: 84px;
  height: var(--hit);
  margin: 0;
}
</style>
