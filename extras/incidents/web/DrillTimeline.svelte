<script lang="ts">
// A drill on one time axis: whether there was a majority, what clients got, and each command at its moment.
import { isSshLogin } from "../core/command_kinds.ts";
import type { Tally } from "../core/clients.ts";
import type { DrillReport } from "../core/report/report.ts";
import {
  axisTicks,
  healthSpans,
  levelPath,
  levelsOf,
  NUMBER_WIDTH,
  numberPlaces,
  placeOn,
} from "./drill_lanes.ts";
import type { IncidentsStrings } from "./en.ts";
import HatchPattern from "#web/kit/HatchPattern.svelte";

interface Props {
  readonly report: DrillReport;
  /** The command that is marked, by its place in the report. */
  readonly chosen: number | null;
  readonly worst: number | null;
  readonly text: IncidentsStrings;
  readonly onchoose: (command: number) => void;
}
let { report, chosen, worst, text, onchoose }: Props = $props();

const [LEFT, WIDTH_MIN, TOP, BOTTOM] = [148, 760, 26, 268] as const;
const [MAJORITY, WRITES, READS, NUMBERS, LANE] = [44, 118, 218, 300, 34] as const;
const HEIGHT = 322;
const LABEL_WIDTH = 108;
let room = $state(0);
let scroller: HTMLElement | undefined = $state();
const shown = $derived(
  report.commands.flatMap((command, place) => (isSshLogin(command.line) ? [] : [{ ...command, place }])),
);
const width = $derived(Math.max(room, WIDTH_MIN, LEFT + (shown.length + 2) * NUMBER_WIDTH));
const axis = $derived({ fromMs: report.fromMs, toMs: report.toMs, left: LEFT, right: width - 12 });
const ticks = $derived(axisTicks(axis, report.clockMs));
const spans = $derived(healthSpans(axis, report.health));
// While no member runs, none reports the voters.
const voters = $derived(report.health.findLast((second) => second.voters > 0)?.voters ?? 0);

/** The last second is not over: its figures would look like a loss. */
const tallies = $derived(report.tallies.slice(0, Math.floor((report.toMs - report.fromMs) / 1000)));
const lane = (of: (tally: Tally) => number) => levelsOf(axis, tallies.map(of));
const top = (...lanes: readonly (readonly { readonly rate: number }[])[]) =>
  Math.max(0, ...lanes.flat().map(({ rate }) => rate));
const lanes = $derived.by(() => {
  const writes = lane(({ writesAnswered }) => writesAnswered);
  const writesLost = lane(({ writesLost }) => writesLost);
  const reads = lane(({ readsAnswered }) => readsAnswered);
  const readsLost = lane(({ readsLost }) => readsLost);
  const [writesTop, readsTop] = [top(writes, writesLost), top(reads, readsLost)];
  return [
    {
      name: "writes",
      base: WRITES,
      rate: writesTop,
      up: levelPath(writes, WRITES, LANE, writesTop),
      down: levelPath(writesLost, WRITES, -LANE, writesTop),
      lost: report.lost.writes,
    },
    {
      name: "reads",
      base: READS,
      rate: readsTop,
      up: levelPath(reads, READS, LANE, readsTop),
      down: levelPath(readsLost, READS, -LANE, readsTop),
      lost: report.lost.reads,
    },
  ] as const;
});
const moments = $derived(shown.map(({ atMs }) => placeOn(axis, atMs)));
const places = $derived(numberPlaces(moments, LEFT + 10, width - 12));
/** The words beside the worst command's number, where the next number leaves them room. */
const worstLabel = $derived.by(() => {
  const at = shown.findIndex(({ place }) => place === worst);
  const x = (places[at] ?? Infinity) + 16;
  const end = places[at + 1] ?? width;
  return end - x > LABEL_WIDTH ? x : null;
});
const worstCommand = $derived(shown.find(({ place }) => place === worst) ?? null);

// Scroll to the selected command or, without a selection, to the most damaging one.
$effect(() => {
  const at = shown.findIndex(({ place }) => place === (chosen ?? worst));
  if (at >= 0 && scroller && width > room) scroller.scrollTo({ left: places[at]! - room / 2 });
});
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="scroll scrolls-x"
  bind:clientWidth={room}
  bind:this={scroller}
  tabindex={width > room ? 0 : undefined}
  role="group"
  aria-label={text.result.timeline}>
  <svg {width} height={HEIGHT} viewBox="0 0 {width} {HEIGHT}" aria-hidden="true" data-timeline>
    <HatchPattern id="lost" />
    {#if worstCommand}
      {const from = $derived(placeOn(axis, worstCommand.atMs))}
      <rect
        class="span"
        x={from}
        y={TOP}
        width={Math.max(2, placeOn(axis, worstCommand.endedAtMs ?? report.toMs) - from)}
        height={BOTTOM - TOP} />
    {/if}
    {#each ticks as tick}<path class="grid grid-line" d="M{tick.x} {TOP}V{BOTTOM}" /><text
        class="axis"
        x={Math.min(tick.x, width - 28)}
        y="16"
        text-anchor="middle">
        {tick.label}
      </text>{/each}
    <text class="lane-label" y={MAJORITY}>{text.result.majority}</text><text class="note" y={MAJORITY + 17}>
      {text.result.majorityNote(voters)}
    </text>
    {#each spans as span}
      {#if span.hasMajority}<rect
          class="majority t{span.term % 6}"
          x={span.from}
          y={MAJORITY - 7}
          width={Math.max(0.5, span.to - span.from)}
          height="7" />
      {:else}<path class="none" d="M{span.from} {MAJORITY - 3.5}H{span.to}" />{/if}
    {/each}
    {#each lanes as { name, base, rate, up, down, lost } (name)}
      <text class="lane-label" y={base - 18}>{text.result[name]}</text><text class="note" y={base - 2}>
        {text.result.perSecond(Math.round(rate))}
      </text>
      <path class="answered" d={up} />
      {#if lost > 0}
        <text class="lane-label" y={base + 18}>{text.result[`${name}Lost`]}</text><text
          class="note"
          y={base + 34}>
          {text.result.inAll(lost)}
        </text>
        <path class="lost" d={down} />
      {/if}
      <path class="base" d="M{LEFT} {base}H{width - 12}" />
    {/each}
    <text class="lane-label" y={NUMBERS + 4}>{text.result.commands}</text>
    {#each shown as { place }, at (place)}
      <path
        class={["moment", { strong: place === worst || place === chosen }]}
        d="M{moments[at]} {TOP}V{BOTTOM}L{places[at]} {NUMBERS - 10}" />
    {/each}
    {#each shown as { place }, at (place)}
      <!-- The list below has the same commands for the keyboard. -->
      <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
      <g
        class={["numbered clickable", { chosen: place === chosen }]}
        data-number={at + 1}
        onclick={() => onchoose(place)}>
        <circle cx={places[at]} cy={NUMBERS} r="10" /><text
          x={places[at]}
          y={NUMBERS + 4.3}
          text-anchor="middle">
          {at + 1}
        </text>
      </g>
    {/each}
    {#if worstLabel !== null}<text class="lane-label" x={worstLabel} y={NUMBERS + 4}>
        {text.result.madeWorse}
      </text>{/if}
  </svg>
</div>

<style>
.span {
  fill: var(--sunken);
}
.majority {
  fill: var(--hue);
}
.none {
  stroke: var(--ink-4);
  stroke-width: 1.5;
  stroke-dasharray: 2 3;
}
.answered {
  fill: var(--msg);
  fill-opacity: 0.18;
  stroke: var(--msg);
  stroke-width: 1.5;
}
.lost {
  fill: url(#lost);
  stroke: var(--msg);
  stroke-width: 1.5;
  stroke-dasharray: 3 2.5;
}
.base {
  stroke: var(--ink);
}
.moment {
  fill: none;
  stroke: var(--ink);
  stroke-opacity: 0.35;
}
.moment.strong {
  stroke-width: 2.5;
  stroke-opacity: 1;
}
.chosen circle {
  stroke: var(--accent);
  stroke-width: 3;
}
</style>
