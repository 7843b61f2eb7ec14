<script lang="ts">
// One or two handles on the ruler. Each is a native slider, which is invisible and lies over its drawing.
import { type DialRange, nearestIn } from "#core/teaching/timing/typed_amount.ts";

interface Props {
  /** One for each handle. */
  readonly labels: readonly string[];
  readonly values: readonly number[];
  readonly limits: DialRange;
  readonly rulerMs: number;
  readonly stepMs: number;
  readonly spoken: (ms: number) => string;
  readonly onmove: (values: readonly number[]) => void;
  readonly onchange: () => void;
}
let { labels, values, limits, rulerMs, stepMs, spoken, onmove, onchange }: Props = $props();

const shares = $derived(values.map((value) => Math.min(value / rulerMs, 1)));
const from = $derived(values.length === 2 ? shares[0]! : 0);

/** A handle stops at the other one, so that no spread is easy to reach. */
function move(at: number, input: HTMLInputElement): void {
  const between = { ...limits, min: values[at - 1] ?? limits.min, max: values[at + 1] ?? limits.max };
  const value = nearestIn(between, Number(input.value));
  input.value = String(value);
  onmove(values.with(at, value));
}
</script>

<div
  class={["slider relative", { pair: values.length === 2 }]}
  style:--from={from}
  style:--to={shares.at(-1)}>
  {#each labels as label, at (at)}
    <input
      type="range"
      min="0"
      max={rulerMs}
      step={stepMs}
      aria-label={label}
      aria-valuetext={spoken(values[at]!)}
      {@attach (input) => {
        // The browser clamps a value to the old ruler, so a new ruler sets it again.
        void rulerMs;
        input.value = String(values[at]);
      }}
      oninput={({ currentTarget }) => move(at, currentTarget)}
      {onchange} />
    <i class="handle click-through" style:--at={shares[at]}></i>
  {/each}
</div>

<style>
.slider {
  --thumb: 24px;
  --height: calc(var(--hit) - 8px);
  height: var(--height);
}
.slider::before,
.slider::after {
  content: "";
  position: absolute;
  top: 50%;
  translate: 0 -50%;
  pointer-events: none;
}
.slider::before {
  inset-inline: 0;
  border-top: 2px solid var(--line-strong);
}
.slider::after {
  left: calc(100% * var(--from));
  right: calc(100% * (1 - var(--to)));
  border-top: 6px solid var(--accent);
}
input {
  appearance: none;
  position: absolute;
  left: calc(var(--thumb) / -2);
  width: calc(100% + var(--thumb));
  height: 100%;
  margin: 0;
  opacity: 0;
  cursor: pointer;
  touch-action: pan-y;
}
input::-webkit-slider-thumb {
  appearance: none;
  width: var(--thumb);
  height: var(--height);
}
input::-moz-range-thumb {
  width: var(--thumb);
  height: var(--height);
  border: 0;
}
/* A press goes to the nearer handle, even where the two are in one place. */
.pair input {
  --middle: calc(var(--thumb) / 2 + (100% - var(--thumb)) * (var(--from) + var(--to)) / 2);
  clip-path: inset(0 calc(100% - var(--middle)) 0 0);
}
.pair input:last-of-type {
  clip-path: inset(0 0 0 var(--middle));
}
.handle {
  position: absolute;
  z-index: 1;
  top: 50%;
  left: calc(100% * var(--at));
  width: 18px;
  height: 18px;
  translate: -50% -50%;
  border: 3px solid var(--accent);
  border-radius: 50%;
  background: var(--panel);
}
:global([data-input="keys"]) input:focus-visible + .handle {
  z-index: 2;
  outline: 2px solid var(--focus);
  outline-offset: 2px;
}
</style>
