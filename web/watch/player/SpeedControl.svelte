<script lang="ts">
// The speed of the cluster's clock: a logarithmic slider between 1/1000 and 1, or automatic.
import { speedToTravel, travelToSpeed } from "./time_track.ts";
import { getSession } from "../session.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const session = getSession();
const text = $derived(page.text.time);
const scale = $derived(session.frame.clock.scale);
const shown = $derived(scale >= 0.95 ? String(Math.round(scale)) : `1/${Math.round(1 / scale)}`);
</script>

<div class="speed hstack gap-6 nowrap">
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
</div>

<style>
b {
  min-width: 42px;
  text-align: right;
}
input {
  width: 84px;
  height: var(--hit);
  margin: 0;
}
</style>
