<script lang="ts">
// Charts one metric over the last minute, with gaps where there was no leader. The previous cluster's curve
// is drawn faintly behind it.
import { line, max, scaleLinear } from "d3";
import { axisWordWidth } from "#web/kit/geometry/text_fit.ts";
import { METER_SECONDS, type Series } from "#web/watch/model/meters.ts";

interface Props {
  title: string;
  value: string;
  unit: string;
  lines: readonly { readonly series: Series; readonly dashed: boolean; readonly name: string }[];
  ghost: { readonly series: Series; readonly text: string } | null;
  outages: readonly (readonly [number, number])[];
  /** The label of the newest outage. */
  outageWord: string;
  from: string;
  now: string;
}
let { title, value, unit, lines, ghost, outages, outageWord, from, now }: Props = $props();

/** D3 takes this as a hint: a meter has two to four grid lines. */
const TICK_COUNT = 2;

let width = $state(0);
let height = $state(0);
const plot = $derived({ width: Math.max(20, width - 40), height: Math.max(20, height - 30) });
const highest = $derived(
  max(
    [...lines, ...(ghost ? [ghost] : [])].flatMap(({ series }) => series),
    (one) => one,
  ),
);
/** From seconds before now. */
const x = $derived(scaleLinear([METER_SECONDS, 0], [0, plot.width]).clamp(true));
const y = $derived(scaleLinear([0, Math.max(highest ?? 0, 1)], [plot.height, 0]).nice(TICK_COUNT));
const xOfSample = $derived(scaleLinear([0, METER_SECONDS - 1], [0, plot.width]));
/** The curve breaks at every second without a value. */
const curveOf = $derived(
  line<number | null>()
    .defined((amount) => amount !== null)
    .x((_, at) => xOfSample(at))
    .y((amount) => y(amount!))
    .digits(1),
);
const short = (amount: number) =>
  amount >= 1000 ? `${+(amount / 1000).toFixed(1)}k` : String(+amount.toFixed(1));
</script>

<figure class="vstack can-shrink headed" data-value={value}>
  <figcaption class="can-shrink">
    <b class="balanced">{title}</b><span class="big extra-bold">{value}</span> <span class="sub">{unit}</span>
  </figcaption>
  <div class="can-shrink relative clips" bind:clientWidth={width} bind:clientHeight={height}>
    {#if width > 0}
      <svg {width} {height} role="img" aria-label="{title}: {value} {unit}{ghost ? `; ${ghost.text}` : ''}">
        <g transform="translate(0 8)">
          {#each outages as [start, end]}<rect
              class="hole well-fill"
              x={x(start)}
              y="-6"
              width={Math.max(2, x(end) - x(start))}
              height={plot.height + 6} />{/each}
          {#each y.ticks(TICK_COUNT) as tick (tick)}
            <path class="grid grid-line" d="M0 {y(tick)}H{plot.width}" />
            <text class="axis" x={width - 2} y={y(tick) + 4} text-anchor="end">{short(tick)}</text>
          {/each}
          {#if ghost}<path class="line ghost ink-line" d={curveOf(ghost.series)} />{/if}
          {#each lines as { name, dashed, series } (name)}<path
              class={["line ink-line", { dashed }]}
              d={curveOf(series)} />{/each}
          {#if outages.length > 0 && outageWord !== ""}<text
              class="axis halo"
              x={Math.max(axisWordWidth(outageWord), x(outages[outages.length - 1]![1]) - 4)}
              y={plot.height * 0.75 + 4}
              text-anchor="end">
              {outageWord}
            </text>{/if}
          {#if ghost}<text class="axis halo" x="0" y="14">{ghost.text}</text>{/if}
          <text class="axis" x="0" y={plot.height + 18}>{from}</text>
          <text class="axis" x={plot.width} y={plot.height + 18} text-anchor="end">{now}</text>
        </g>
      </svg>
    {/if}
  </div>
</figure>

<style>
figure {
  padding: 0 var(--s-12) 0 var(--s-16);
  border-left: 1px solid var(--line);
}
figure:first-child {
  border-left: 0;
}
figcaption b {
  display: block;
}
.big {
  font-size: var(--t-xl);
  line-height: 26px;
}
div {
  min-height: 0;
}
svg {
  position: absolute;
  inset: 0;
}
.line {
  stroke-linejoin: round;
  stroke-linecap: round;
}
.line.ghost {
  stroke: var(--ink-4);
}
.line.dashed {
  stroke-dasharray: 3 3;
}
/* A title of two lines moves all six curves down by the same height. */
@media (min-width: 800px) {
  figure {
    grid-row: span 2;
    grid-template-rows: subgrid;
  }
  figcaption {
    display: grid;
    grid-template: auto auto / auto minmax(0, 1fr);
    align-items: baseline;
    align-content: end;
    gap: 0 var(--s-6);
  }
  figcaption b {
    grid-column: 1 / 3;
  }
  .sub {
    line-height: 16px;
  }
}
</style>
