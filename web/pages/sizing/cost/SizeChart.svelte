<script lang="ts">
// One chart over the nine sizes: lines for the formula, dots for measurements. Each line has its name beside
// it.
import { CHART_LEFT, chartOf } from "./geometry/chart.ts";

interface Line {
  readonly name: string;
  readonly formula: readonly number[];
  readonly measured: readonly (number | null)[];
  readonly dashed?: boolean;
}
interface Props {
  readonly id: string;
  readonly title: string;
  readonly note: string;
  readonly lines: readonly Line[];
  readonly show: (value: number) => string;
  readonly label: string;
  readonly dots: string | null;
}
let { id, title, note, lines, show, label, dots }: Props = $props();
const BOX = { width: 360, height: 186 };
const max = $derived(
  Math.max(...lines.flatMap(({ formula, measured }) => [...formula, ...measured.map((value) => value ?? 0)])),
);
const chart = $derived(chartOf(BOX, max));
const measured = $derived(lines.some((line) => line.measured.some((value) => value !== null)));

/** The name is above the right end of its line, or below it when the line above is too near. */
const names = $derived(
  lines.map(({ name, formula }, i) => {
    const y = chart.y(formula[8]!);
    const other = lines[1 - i];
    const above = other !== undefined && chart.y(other.formula[8]!) < y;
    return { name, y: above ? y + 17 : y - 10 };
  }),
);
</script>

<section aria-labelledby={id}>
  <h3 {id} class="text-md" data-caption>{title}</h3>
  <p>{note}</p>
  <svg
    data-figure={id}
    width="100%"
    viewBox="0 0 {BOX.width} {BOX.height}"
    style:max-width="440px"
    role="img"
    aria-label={label}>
    {#each chart.ticks as tick (tick.value)}
      <path class="grid" d="M{CHART_LEFT} {tick.y}H{BOX.width}" />
      <text class="axis" x={CHART_LEFT - 6} y={tick.y + 4} text-anchor="end">{show(tick.value)}</text>
    {/each}
    {#each [1, 2, 3, 4, 5, 6, 7, 8, 9] as size (size)}<text
        class="axis"
        class:odd={size % 2 === 1}
        x={chart.x(size)}
        y={BOX.height - 6}
        text-anchor="middle">
        {size}
      </text>{/each}
    {#each lines as line (line.name)}
      <path class="line" class:dashed={line.dashed} d={chart.path(line.formula)} />
      {#each line.measured as value, i (i)}{#if value !== null}<circle
            class="dot"
            class:hollow={line.dashed}
            cx={chart.x(i + 1)}
            cy={chart.y(value)}
            r={line.dashed ? 3 : 4} />{/if}{/each}
    {/each}
    {#each names as name (name.name)}<text
        class="note"
        x={lines.length > 1 ? BOX.width - 12 : chart.x(6) - 6}
        y={lines.length > 1 ? name.y : chart.y(lines[0]!.formula[5]!) - 8}
        text-anchor="end">
        {name.name}
      </text>{/each}
    {#if dots && measured}<text class="note" x={chart.x(6) + 10} y={chart.y(lines[0]!.formula[5]!) + 18}>
        {dots}
      </text>{/if}
  </svg>
</section>

<style>
p {
  min-height: 40px;
  margin: var(--s-2) 0 var(--s-8);
  color: var(--ink-2);
  text-wrap: pretty;
}
svg {
  overflow: visible;
}
.grid {
  stroke: var(--line);
}
.axis.odd {
  fill: var(--ink);
  font-weight: 700;
}
.line {
  fill: none;
  stroke: var(--msg);
  stroke-width: 1.5;
}
.dashed {
  stroke-dasharray: 4 3;
}
.dot {
  fill: var(--ink);
  stroke: var(--panel);
  stroke-width: 1.5;
}
.dot.hollow {
  fill: var(--panel);
  stroke: var(--ink);
}
</style>
