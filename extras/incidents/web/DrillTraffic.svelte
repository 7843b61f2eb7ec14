<script lang="ts">
// The live traffic chart above the terminal: a one-line status, requests over time, and a marker for each
// command, drawn as in the report.
import { CALM_SECONDS } from "../core/progress.ts";
import type { DrillTraffic } from "../jobs/drill_protocol.ts";
import { axisTicks, levelPath, levelsOf, NUMBER_WIDTH, numberPlaces, placeOn } from "./drill_lanes.ts";
import type { IncidentsStrings } from "./en.ts";
import type { PageDrill } from "./page_drill.svelte.ts";
import { serviceStatus } from "./traffic.ts";

interface Props {
  readonly drill: PageDrill;
  readonly traffic: DrillTraffic;
  readonly text: IncidentsStrings;
}
let { drill, traffic, text }: Props = $props();

const [TOP, BAND, GAP, HEIGHT] = [18, 26, 8, 104] as const;
const BOTTOM = TOP + 2 * BAND + GAP;
let width = $state(0);
const isNarrow = $derived(width < 560);
const { clients, clockMs } = $derived(drill.incidentCase.incident);
const isSolved = $derived(drill.state?.solvedAtMs != null);

const spanSeconds = $derived(isNarrow ? 150 : 300);
const tallies = $derived(traffic.tallies.slice(-spanSeconds));
const fromMs = $derived(traffic.toMs - tallies.length * 1000);
const axis = $derived({
  fromMs,
  toMs: fromMs + spanSeconds * 1000,
  left: isNarrow ? 58 : 116,
  right: width - 14,
});
const nowX = $derived(placeOn(axis, traffic.toMs));
const ticks = $derived(axisTicks(axis, clockMs).filter(({ x }) => Math.abs(x - nowX) > 44 && x < width - 24));
const bands = $derived(
  (["writes", "reads"] as const).map((kind, at) => {
    const rate = clients[`${kind}PerSecond`];
    const top = TOP + at * (BAND + GAP);
    const levels = (what: "Answered" | "Lost") =>
      levelsOf(
        axis,
        tallies.map((tally) => tally[`${kind}${what}`]),
      );
    return {
      kind,
      rate,
      top,
      service: serviceStatus(tallies, kind, rate),
      answered: levelPath(levels("Answered"), top + BAND, BAND, rate),
      lost: levelPath(levels("Lost"), top, -BAND, rate),
    };
  }),
);
const headline = $derived(text.traffic.now(bands[0]!.service.failing, bands[1]!.service.failing));
/** The newest commands that are in sight, as many as there is room for. */
const commands = $derived(
  traffic.commands
    .map(({ atMs }, at) => ({ number: at + 1, atMs, x: placeOn(axis, atMs) }))
    .filter(({ atMs }) => atMs >= fromMs)
    .slice(-Math.max(1, Math.floor((axis.right - axis.left) / NUMBER_WIDTH))),
);
const places = $derived(
  numberPlaces(
    commands.map(({ x }) => x),
    axis.left,
    axis.right,
  ),
);
</script>

<section class="traffic can-shrink" aria-label={text.traffic.label} data-traffic>
  <div class="head hstack spread gap-12">
    <p class="text-xl bold" role="status">
      {#if isSolved}<b>✓ {text.solved}</b>{" "}{/if}<span class={{ sub: isSolved }}>{headline}</span>
    </p>
    {#if !isSolved && traffic.calmSeconds > 0}<label class="small-label hstack gap-8 no-shrink">
        <progress max={CALM_SECONDS} value={traffic.calmSeconds}></progress>
        {text.traffic.calm(traffic.calmSeconds, CALM_SECONDS)}
      </label>{/if}
  </div>
  <div class="graph" bind:clientWidth={width}>
    {#if width > 0}
      <svg {width} height={HEIGHT} aria-hidden="true">
        <pattern id="failed" width="5" height="5" patternTransform="rotate(45)" patternUnits="userSpaceOnUse">
          <path class="hatch ink-line thick" d="M0 0V5" />
        </pattern>
        {#each ticks as { x, label }}<text class="axis" {x} y="11" text-anchor="middle">{label}</text>{/each}
        {#each bands as { kind, rate, top, service, answered, lost } (kind)}
          <text class="lane-label" y={top + 11}>{text.traffic[kind]}</text>
          <text class="note" y={top + 26}>
            {isNarrow ? `${service.answered}/${rate}` : text.traffic.rate(service.answered, rate)}
          </text>
          <rect class="band grid-line" x={axis.left} y={top} width={axis.right - axis.left} height={BAND} />
          <path class="answered" d={answered} />
          <path class="lost" d={lost} />
        {/each}
        {#each commands as { number, x }, at (number)}
          <path class="moment" d="M{x} {TOP}V{BOTTOM}L{places[at]} {HEIGHT - 20}" />
          <g class="number numbered" data-number={number}>
            <circle cx={places[at]} cy={HEIGHT - 11} r="9" />
            <text x={places[at]} y={HEIGHT - 7} text-anchor="middle">{number}</text>
          </g>
        {/each}
        <path class="needle" d="M{nowX} {TOP - 4}V{BOTTOM + 3}" />
        <text class="axis now" x={nowX} y="11" text-anchor="middle">{text.traffic.present}</text>
      </svg>
    {/if}
  </div>
</section>

<style>
.traffic {
  padding: var(--s-12) var(--s-12) var(--s-2) var(--s-20);
  border-bottom: 1px solid var(--line-strong);
}
.head {
  min-height: var(--lh-xl);
  padding-right: var(--s-16);
}
p .sub {
  font-size: var(--t-lg);
  font-weight: var(--w-regular);
}
progress {
  width: 80px;
}
.graph {
  height: 104px;
}
.band {
  fill: none;
}
.answered {
  fill: var(--msg);
  fill-opacity: 0.3;
}
.lost {
  fill: url(#failed);
  stroke: var(--ink);
  stroke-dasharray: 3 2.5;
}
.moment {
  fill: none;
  stroke: var(--ink);
  stroke-opacity: 0.6;
}
.needle {
  stroke: var(--accent);
  stroke-width: 2;
}
svg .now {
  fill: var(--accent);
  font-weight: 700;
}
@media (max-width: 799.9px) {
  .traffic {
    padding: var(--s-6) 0 0 var(--s-12);
  }
  p,
  p .sub {
    font-size: var(--t-md);
  }
  progress {
    width: 32px;
  }
}
</style>
