<script lang="ts">
// One experiment on the shared ruler: its label, a dot for each crash, its median and its slowest tenth,
// and a bar for the longest stall that its leader survives.
import { CRASH_COUNT } from "#core/teaching/timing/experiment.ts";
import { figuresOf } from "#core/teaching/timing/failover_figures.ts";
import { getPage } from "#web/app/page.svelte.ts";
import Icon from "#web/kit/Icon.svelte";
import type { TrialResults } from "#workers/jobs/timing/trials_worker.ts";
import { choice } from "./choice.svelte.ts";
import type { SettingLabel } from "./phrases.ts";
import { dotNear, dotsOf, type Ruler } from "./plot.ts";
import { crashesText } from "./text.ts";

interface Props {
  readonly index: number;
  readonly labels: readonly SettingLabel[];
  readonly results: TrialResults;
  /** All that is said of it, for a screen reader. */
  readonly spoken: string;
  readonly ruler: Ruler;
  /** Otherwise the page's buttons describe and play the selected crash. */
  readonly hasCard: boolean;
  readonly keysId: string;
  readonly onmove: (direction: number) => void;
}
let { index, labels, results, spoken, ruler, hasCard, keysId, onmove }: Props = $props();

const STEPS: Readonly<Record<string, number>> = {
  ArrowLeft: -1,
  ArrowRight: 1,
  PageUp: -10,
  PageDown: 10,
  Home: -CRASH_COUNT,
  End: CRASH_COUNT,
};
const MOVES: Readonly<Record<string, number>> = { ArrowUp: -1, ArrowDown: 1 };
const BAND_DOTS_HIGH = 3;

const page = getPage();
const text = $derived(crashesText(page));
let height = $state(0);
const { failovers, stallMs } = $derived(results);
const isComplete = $derived(results.quietMinute !== undefined);
const figures = $derived(figuresOf(failovers));
const dots = $derived(dotsOf(failovers, ruler, height));
const isSelected = $derived(choice.resultIndex === index);
const chosen = $derived(dots.find(({ crashIndex }) => isSelected && crashIndex === choice.crashIndex));
const chosenText = $derived(
  chosen && text.crash(chosen.crashIndex + 1, failovers[chosen.crashIndex] ?? null),
);
const radius = $derived(ruler.dotWidth / 2);
const medianX = $derived(ruler.xOf(figures.medianMs));
const slowTenthX = $derived(ruler.xOf(figures.slowTenthMs));
const bandFromX = $derived(Math.min(slowTenthX, ruler.laterFromX));

function selectRow(): void {
  if (!isSelected) choice.select(index);
}

function selectDot({ currentTarget, clientX, clientY }: MouseEvent & { currentTarget: Element }): void {
  const { left, bottom } = currentTarget.getBoundingClientRect();
  choice.select(index, dotNear(dots, { x: clientX - left, y: bottom - clientY })?.crashIndex);
}

function play(): void {
  if (isComplete || chosen) page.router.scope.go(choice.playedHash);
}

function pressKey(event: KeyboardEvent): void {
  const { key, altKey, ctrlKey, metaKey } = event;
  if (altKey || ctrlKey || metaKey) return;
  selectRow();
  if (key in STEPS) choice.step(STEPS[key]!);
  else if (key in MOVES) onmove(MOVES[key]!);
  else if (key === "Enter") play();
  else return;
  event.preventDefault();
}
</script>

<div
  class={["result relative", { selected: isSelected }]}
  role="presentation"
  data-result={isComplete ? "complete" : "running"}
  onclick={selectRow}>
  <div class={["label", { several: labels.length > 1 }]}>
    {#each labels as { name, value } (name)}<p><span>{name}</span> <b>{value}</b></p>{/each}
    {#if stallMs !== undefined}
      <p class="key" data-stall>
        <i class="swatch" aria-hidden="true"></i>
        {text.stallKey} <b class="nowrap">{text.stallFigure(stallMs)}</b>
      </p>
    {/if}
    {#if isComplete && figures.noLeaderCount < CRASH_COUNT}
      <p class="key"><i aria-hidden="true">○</i> <b>{figures.moreTermsCount}</b> {text.moreTermsKey}</p>
    {/if}
    {#if isComplete && figures.noLeaderCount > 0}
      <p class="key"><i aria-hidden="true">×</i> <b>{figures.noLeaderCount}</b> {text.noLeaderKey}</p>
    {/if}
  </div>
  <div
    class="plot relative"
    role="slider"
    tabindex="0"
    aria-label={spoken}
    aria-describedby={keysId}
    aria-valuemin={0}
    aria-valuemax={dots.length}
    aria-valuenow={chosen ? dots.indexOf(chosen) + 1 : 0}
    aria-valuetext={chosenText ?? text.title}
    bind:clientHeight={height}
    onfocus={selectRow}
    onclick={selectDot}
    ondblclick={() => chosen && play()}
    onkeydown={pressKey}>
    <svg aria-hidden="true">
      <g transform="translate(0 {height}) scale(1 -1)">
        {#each ruler.marksMs as ms (ms)}<path class="grid" d="M{ruler.xOf(ms)},0V{height}" />{/each}
        {#if isComplete}
          <rect
            x={bandFromX}
            width={Math.max(0, Math.max(...dots.map(({ x }) => x)) + radius - bandFromX)}
            height={Math.min(BAND_DOTS_HIGH * ruler.dotWidth, height)} />
          <path
            class="tick"
            d="M{medianX},0v-{1.6 * ruler.dotWidth}M{slowTenthX},0v-{1.6 * ruler.dotWidth}" />
        {/if}
        {#if stallMs}
          <rect
            class="stall"
            x={ruler.xOf(0)}
            width={ruler.xOf(stallMs) - ruler.xOf(0)}
            height={ruler.dotWidth} />
        {/if}
        <path class="break" d="M{ruler.laterFromX},0V{height}" />
        {#each dots as { crashIndex, x, y, kind } (crashIndex)}
          {#if kind === "noLeader"}
            <path
              class="cross"
              transform="translate({x} {y}) scale({0.6 * radius})"
              d="M-1,-1L1,1M-1,1L1,-1" />
          {:else}<circle class={kind} cx={x} cy={y} r={radius - (kind === "oneTerm" ? 0 : 1.2)} />{/if}
        {/each}
        {#if chosen}<circle class="chosen" cx={chosen.x} cy={chosen.y} r={radius + 5} />{/if}
      </g>
    </svg>
  </div>
  <p class="marks nowrap" style:--median="{medianX}px" style:--apart="{slowTenthX - medianX}px">
    {#if isComplete}
      <span class="median">
        <span class="on-panel">{text.median} <b>{text.time(figures.medianMs)}</b></span>
      </span>
      <span class="apart"></span>
      <span class="tenth">
        <span class="on-panel">{text.slowTenth} <b>{text.orMore(figures.slowTenthMs)}</b></span>
      </span>
    {/if}
  </p>
  {#if chosen && hasCard}
    <div class={["card float nowrap", { left: chosen.x > ruler.laterX / 2 }]} style:--x="{chosen.x}px">
      <p>{chosenText}</p>
      <a class="hstack gap-6 bold" href={choice.playedHash}><Icon name="play" size={20} />{text.play}</a>
    </div>
  {/if}
</div>

<style>
.result {
  display: grid;
  grid-template:
    "label plot" minmax(var(--plot-height-min), 1fr) "marks marks" auto / var(--label-width)
    minmax(0, 1fr);
  flex: 1 0 auto;
  max-height: 340px;
  padding-top: var(--s-6);
}
.selected:not(:only-of-type)::before {
  content: "";
  position: absolute;
  inset: 15% auto 25% calc(-0.6 * var(--edge));
  border-left: 5px solid var(--accent);
  border-radius: 3px;
}
.label {
  grid-area: label;
  align-content: end;
  padding: 0 var(--s-8) var(--s-4) 0;
  border-bottom: 1px solid var(--ink-4);
  overflow-wrap: anywhere;
}
b {
  color: var(--ink);
}
.label:not(.several) p:not(.key) b {
  display: block;
  font-size: 1.5em;
  line-height: 1.15;
}
.several p:not(.key) span {
  font-size: 0.8em;
}
.several b {
  display: inline-block;
}
i {
  color: var(--ink);
  font-style: normal;
}
.plot {
  grid-area: plot;
  border-bottom: 1px solid var(--ink-4);
  cursor: pointer;
  outline-offset: -1px;
  user-select: none;
  touch-action: manipulation;
}
svg {
  position: absolute;
  width: 100%;
  height: 100%;
  overflow: visible;
  fill: none;
  stroke: var(--ink);
  stroke-width: 1.75;
}
.grid {
  stroke: var(--line);
  stroke-width: 1;
}
.break {
  stroke: var(--ink-4);
  stroke-width: 1;
  stroke-dasharray: 3 4;
}
rect {
  fill: var(--wall-bed);
  stroke: none;
}
.stall {
  fill: var(--water-line);
  stroke: var(--accent);
}
.swatch {
  display: inline-block;
  width: 0.8em;
  height: 0.5em;
  border: 1.5px solid var(--accent);
  background: var(--water-line);
}
.oneTerm {
  fill: var(--ink);
  stroke: var(--panel);
  stroke-width: 0.75;
}
.moreTerms {
  fill: var(--panel);
}
.cross {
  vector-effect: non-scaling-stroke;
}
.chosen {
  stroke: var(--accent);
  stroke-width: 3;
  filter: drop-shadow(0 0 1px var(--panel)) drop-shadow(0 0 1px var(--panel));
}
/* Each label stands beside its tick, and gives way where the row ends. */
.marks {
  grid-area: marks;
  display: flex;
  min-height: 1.5em;
  line-height: 1.5;
}
.median {
  flex: 0 1 calc(var(--label-width) + var(--median));
  text-align: right;
}
.apart {
  flex: 0 1000 var(--apart);
}
.median,
.tenth {
  z-index: 1;
  padding-inline: var(--s-8);
}
.card {
  position: absolute;
  z-index: 2;
  top: var(--s-4);
  left: calc(var(--label-width) + var(--x) + var(--s-16));
  padding: var(--s-6) var(--s-12);
  border: 2px solid var(--accent);
  color: var(--ink);
}
.card.left {
  translate: calc(-100% - var(--s-32));
}
.card a {
  min-height: var(--hit);
}
@media (max-width: 559.9px) {
  .result {
    grid-template: "label" auto "plot" minmax(var(--plot-height-min), 1fr) "marks" auto / minmax(0, 1fr);
  }
  .label {
    display: flex;
    flex-wrap: wrap;
    column-gap: var(--s-12);
    padding: 0;
    border: 0;
  }
  .label:not(.several) p:not(.key) b {
    display: inline;
    font-size: 1.15em;
  }
  .marks {
    padding-top: var(--s-12);
  }
  .median {
    flex: none;
    padding-left: 0;
  }
}
</style>
