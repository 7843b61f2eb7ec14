<script lang="ts">
// One figure of the table: by the formula, and below it the measured value with a sign for whether the two
// agree.
import type { Cell } from "#core/teaching/sizing/mod.ts";
import { AGREEMENT_SIGNS, agreementOf, type Measure } from "./figures.ts";
import type { CostStrings } from "./en.ts";

interface Props {
  readonly cell: Cell;
  readonly show: (value: number) => string;
  readonly text: CostStrings;
  readonly measure?: Measure;
  readonly strong?: boolean;
}
let { cell, show, text, measure = "counted", strong = false }: Props = $props();
const agreement = $derived(agreementOf(cell, measure));
const words = $derived(
  {
    unmeasured: text.table.unmeasured,
    same: text.table.agrees,
    near: text.table.near,
    outside: text.table.outside,
    different: text.table.differs,
  }[agreement],
);
</script>

<span class="formula" class:strong>{show(cell.formula)}</span>
<span class="measured {agreement}" data-agreement={agreement} title={words}>
  {#if cell.measured !== null}
    <span aria-hidden="true">{AGREEMENT_SIGNS[agreement]} {show(cell.measured)}</span><span
      class="visually-hidden">
      {text.table.measured(show(cell.measured))}, {words}
    </span>
  {:else}<span class="visually-hidden">{words}</span>{/if}
</span>

<style>
.formula {
  display: block;
  font-size: var(--t-md);
}
/* A figure is centred in its row until its measurement appears below it. */
.formula {
  transition: transform 0.2s;
}
.formula:has(+ .unmeasured) {
  transform: translateY(7px);
}
.strong {
  font-weight: var(--w-bold);
}
.measured {
  position: relative;
  display: block;
  min-height: 14px;
  font-size: var(--t-2xs);
  line-height: 14px;
  color: var(--ink-3);
}
.different {
  color: var(--ink);
  font-weight: var(--w-bold);
}
</style>
