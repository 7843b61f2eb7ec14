<script lang="ts">
// The availability of each member: a slider with nine steps for each nine, and a field for an exact share.
import { availabilityAt, LADDER_MARKS, LADDER_MAX, percentOf, shareOf, stopOf } from "./ladder.ts";
import { getCosts } from "./costs.svelte.ts";
import type { CostStrings } from "./en.ts";

let { text }: { text: CostStrings } = $props();
const costs = getCosts();
const availability = $derived(costs.settings.availability);
const stop = $derived(stopOf(availability));
const percent = $derived(Number.isNaN(availability) ? "–" : percentOf(availability));
/** The text of the field as typed. It is kept while it means the value that is set. */
let typed = $state("");
$effect.pre(() => {
  if (!Object.is(shareOf(typed), availability) && !Number.isNaN(availability)) {
    typed = percentOf(availability);
  }
});
</script>

<div class="slider">
  <div class="hstack gap-8 sub">
    <label for="up">{text.up.label}</label>
    <b>{text.up.value(percent)}</b>
    <span class="grow"></span>
    <input
      class="field"
      inputmode="decimal"
      autocomplete="off"
      aria-label={text.up.exact}
      aria-invalid={!(availability >= 0 && availability <= 1)}
      value={typed}
      oninput={(event) => {
        typed = event.currentTarget.value;
        costs.set({ availability: shareOf(typed) });
      }} /><span class="unit" aria-hidden="true">%</span>
  </div>
  <input
    id="up"
    type="range"
    min="0"
    max={LADDER_MAX}
    step="1"
    value={stop}
    style:--done="{(stop / LADDER_MAX) * 100}%"
    aria-valuetext={text.up.value(percent)}
    oninput={(event) => costs.set({ availability: availabilityAt(Number(event.currentTarget.value)) })} />
  <div class="marks" aria-hidden="true">
    {#each LADDER_MARKS as mark (mark.percent)}<span style:left="{mark.share * 100}%">
        {mark.percent}
      </span>{/each}
  </div>
</div>

<style>
b {
  font-size: var(--t-md);
  color: var(--ink);
}
.field {
  width: 92px;
  text-align: right;
}
input[type="range"] {
  display: block;
  width: 100%;
  height: var(--hit);
  margin: 0;
  appearance: none;
  background: none;
  cursor: pointer;
}
input[type="range"]::-webkit-slider-runnable-track {
  height: 4px;
  border-radius: 2px;
  background: linear-gradient(to right, var(--accent) var(--done), var(--line-strong) var(--done));
}
input[type="range"]::-moz-range-track {
  height: 4px;
  border-radius: 2px;
  background: linear-gradient(to right, var(--accent) var(--done), var(--line-strong) var(--done));
}
input[type="range"]::-webkit-slider-thumb {
  appearance: none;
  width: 20px;
  height: 20px;
  margin-top: -8px;
  border: 2.5px solid var(--accent);
  border-radius: 50%;
  background: var(--panel);
}
input[type="range"]::-moz-range-thumb {
  box-sizing: border-box;
  width: 20px;
  height: 20px;
  border: 2.5px solid var(--accent);
  border-radius: 50%;
  background: var(--panel);
}
.marks {
  position: relative;
  height: 16px;
  margin: 0 10px;
  font-size: var(--t-2xs);
  line-height: 16px;
  color: var(--ink-3);
}
.marks span {
  position: absolute;
  transform: translateX(-50%);
}
</style>
