<script lang="ts">
// A dial's value as a field. What is typed counts at Enter, or when the focus leaves.
import { getPage } from "#web/app/page.svelte.ts";
import { timingText } from "./text.ts";
import { type DialRange, nearestIn, typedAmount } from "./typed_amount.ts";

interface Props {
  readonly label: string;
  readonly value: number;
  readonly unit: "ms" | "%";
  readonly limits: DialRange;
  readonly onenter: (value: number) => void;
  /** Says why the value is not the one that was typed; null if it is. */
  readonly onremark: (remark: (() => string) | null) => void;
}
let { label, value, unit, limits, onenter, onremark }: Props = $props();
const page = getPage();
const text = $derived(timingText(page));

function enter({ currentTarget: field }: { currentTarget: HTMLInputElement }): void {
  const typed = field.value;
  const amount = typedAmount(typed, unit);
  const isAllowed = amount !== null && amount >= limits.min && amount <= limits.max;
  const nearest = isAllowed ? nearestIn(limits, amount) : value;
  field.value = String(nearest);
  if (!isAllowed) return onremark(() => text.refused(typed, limits, text.units[unit]));
  onremark(nearest === amount ? null : () => text.rounded(nearest, limits.grain, text.units[unit]));
  onenter(nearest);
}
</script>

<input
  class="field"
  type="text"
  inputmode="decimal"
  autocomplete="off"
  maxlength="12"
  aria-label={text.inUnit(label, unit)}
  {value}
  onfocus={({ currentTarget }) => currentTarget.select()}
  onchange={enter} />

<style>
input {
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
