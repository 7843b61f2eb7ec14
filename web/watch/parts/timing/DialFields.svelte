<script lang="ts">
// A dial's values as fields. What is typed counts at Enter, or when the focus leaves.
import type { TimingInMs } from "#core/cluster/actions/timing_changes.ts";
import { nearestIn, rangeWith, typedAmount } from "#core/teaching/timing/typed_amount.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { Dial } from "./dial_table.ts";
import { remarks } from "./remarks.svelte.ts";
import { timingText } from "./text.ts";

let { dial, onchange }: { readonly dial: Dial; readonly onchange: (change: Partial<TimingInMs>) => void } =
  $props();
const page = getPage();
const text = $derived(timingText(page));

function enter(field: HTMLInputElement, end: number): void {
  const { name, values, limits, unit, changeTo } = dial;
  const typed = field.value;
  const amount = typedAmount(typed, unit);
  const isAllowed = amount !== null && amount >= limits.min && amount <= limits.max;
  const value = isAllowed ? nearestIn(limits, amount) : values[end]!;
  field.value = String(value);
  if (!isAllowed) {
    remarks.forgetRefusals();
    return remarks.add({ kind: "refused", name, end, typed, value });
  }
  remarks.noteChoice({ name, end, value });
  if (value !== amount) remarks.add({ kind: "rounded", name, end, typed, value });
  const [low, high] = values;
  onchange(changeTo(high === undefined ? [value] : rangeWith([low!, high], { end, value, limits })));
}
</script>

<span class="hstack gap-6">
  {#each dial.labels as label, end (end)}
    {#if end > 0}{text.to}{/if}
    <input
      class="field"
      type="text"
      inputmode="decimal"
      autocomplete="off"
      maxlength="12"
      aria-label={text.inUnit(label, dial.unit)}
      value={dial.values[end]}
      onfocus={({ currentTarget }) => currentTarget.select()}
      onchange={({ currentTarget }) => enter(currentTarget, end)} />
  {/each}
  <span class="unit">{text.units[dial.unit]}</span>
</span>

<style>
.unit {
  width: 2em;
}
input {
  flex: none;
  width: 54px;
  height: calc(var(--hit) - 6px);
  padding: 0 var(--s-6);
  font: var(--w-bold) var(--t-md) var(--font-ui);
  text-align: right;
}
/* Safari zooms in on a field with smaller text. */
@media (pointer: coarse) {
  input {
    font-size: var(--t-lg);
  }
}
</style>
