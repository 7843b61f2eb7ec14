<script lang="ts">
// The hundred crashes: a headline for the selected result, and up to three results on one ruler.
import { onMount } from "svelte";
import { MediaQuery } from "svelte/reactivity";
import { getPage } from "#web/app/page.svelte.ts";
import { moveFocus } from "#web/kit/focus_keeper.ts";
import Spoken from "#web/kit/Spoken.svelte";
import { timingText } from "#web/watch/parts/timing/text.ts";
import { trials } from "#web/watch/parts/timing/trials.svelte.ts";
import { choice } from "./choice.svelte.ts";
import CrashControls from "./CrashControls.svelte";
import { findingOf, labelsOf, type SettingLabel } from "./phrases.ts";
import { rulerFor } from "./plot.ts";
import ResultRow from "./ResultRow.svelte";
import { crashesText } from "./text.ts";

/** In CSS pixels. A dot is this share of the ruler, within these limits. */
const DOT_SHARE = 1 / 66;
const DOT_WIDTH_MIN = 9;
const DOT_WIDTH_MAX = 24;

const page = getPage();
const text = $derived(crashesText(page));
const { space, quietMinute } = $derived(timingText(page));
const low = new MediaQuery("max-height: 619.9px");
const isCompact = $derived(page.narrow || low.current);
const keysId = $props.id();
let width = $state(0);
let list: HTMLElement | undefined = $state();

const labels = $derived(labelsOf(trials.experiments, text));
const listed = (some: readonly SettingLabel[]) => some.map(({ name, value }) => text.setting(name, value));
const rows = $derived(
  trials.experiments.map((experiment, at) => {
    const results = trials.resultsOf(experiment);
    const { headline, details } = findingOf(experiment, results, text);
    const settings = listed(labels.own[at]!).map(text.sentence);
    const quiet = results.quietMinute ? quietMinute(results.quietMinute) : "";
    const spoken = [...settings, headline, ...details, quiet].join(space);
    // Several settings would push the dots down, and the result's label has them.
    const sentences = settings.length === 1 ? [...settings, ...details] : details;
    return { results, headline, details: sentences.join(space), quiet, spoken };
  }),
);
const complete = $derived(rows.filter(({ results }) => results.quietMinute !== undefined));
const ruler = $derived(
  rulerFor(
    complete.map(({ results }) => results.failovers),
    {
      width,
      dotWidth: Math.min(Math.max(Math.round(width * DOT_SHARE), DOT_WIDTH_MIN), DOT_WIDTH_MAX),
      emptyMs: 2 * Math.max(...trials.experiments.map(({ electionMs }) => electionMs[1])),
    },
  ),
);

function plotAt(index: number): HTMLElement | undefined {
  return list?.querySelectorAll<HTMLElement>("[role=slider]")[index];
}

onMount(() => {
  const plot = plotAt(choice.resultIndex);
  if (choice.crashIndex !== null && plot) moveFocus(plot);
});
// The headline describes the selected result, which a small window may have out of view.
$effect(() => {
  void complete.length;
  plotAt(choice.resultIndex)?.parentElement?.scrollIntoView({ block: "nearest" });
});
</script>

<main class="crashes flex-column on-panel">
  <h1 class="visually-hidden">{text.title}</h1>
  <!-- All headlines share one cell, so the dots stay in place when another result is selected. -->
  <header class="no-shrink">
    {#each rows as { headline, details, quiet }, at (at)}
      <div aria-hidden={at !== choice.resultIndex} data-finding={at === choice.resultIndex ? "" : undefined}>
        <h2>{headline}</h2>
        <p>{details}{space}<small>{quiet}{space}{quiet && !isCompact ? text.whyASecond : ""}</small></p>
      </div>
    {/each}
  </header>
  <div class="results flex-column scrolls" bind:this={list}>
    {#each rows as { results, spoken }, index (index)}
      <ResultRow
        {index}
        labels={labels.own[index]!}
        {results}
        {spoken}
        {ruler}
        {keysId}
        hasCard={!isCompact}
        onmove={(direction) => plotAt(index + direction)?.focus()} />
    {/each}
    <aside class="axis hstack no-shrink on-panel nowrap" aria-hidden="true">
      <span class="name no-shrink">{text.axis}</span>
      <div class="grow relative" bind:clientWidth={width}>
        {#each ruler.marksMs as ms (ms)}<span class="mark" style:left="{ruler.xOf(ms)}px">{ms}</span>{/each}
        <span class="later" style:left="{ruler.laterX}px">{text.later}</span>
      </div>
    </aside>
    <p class="small-label no-shrink mb-4">
      {isCompact ? text.whyASecond + space : ""}{text.hint}{space}{listed(labels.shared).join(" · ")}
    </p>
  </div>
  <p id={keysId} hidden>{text.keys}</p>
  <CrashControls {isCompact} />
</main>
<Spoken text={complete.length === rows.length ? rows.at(-1)!.spoken : ""} />

<style>
.crashes {
  --edge: 28px;
  --label-width: 10.5em;
  --plot-height-min: 72px;
  flex: 1;
  min-height: 0;
  color: var(--ink-2);
  font-size: var(--t-room);
  line-height: 1.2;
}
header {
  display: grid;
  padding: var(--s-12) var(--edge) 0;
}
header > div {
  grid-area: 1 / 1;
}
header > [aria-hidden="true"] {
  visibility: hidden;
}
h2 {
  color: var(--ink);
  font-size: var(--t-room-head);
  line-height: 1.2;
}
header p {
  margin-top: var(--s-4);
}
small {
  font-size: 0.8em;
}
.results {
  flex: 1;
  min-height: 0;
  padding: 0 var(--edge);
  overflow-x: hidden;
  scroll-padding-bottom: 1.6em;
}
.axis {
  position: sticky;
  z-index: 1;
  bottom: 0;
  align-items: stretch;
  height: 1.6em;
  line-height: 1.6;
}
.name {
  width: var(--label-width);
}
.axis div {
  border-top: 1px solid var(--ink-2);
}
.axis div span {
  position: absolute;
  translate: -50%;
}
.mark::before {
  content: "";
  position: absolute;
  left: 50%;
  height: 5px;
  border-left: 1px solid var(--ink-2);
}
@media (max-width: 959.9px), (max-height: 619.9px) {
  .crashes {
    --edge: 20px;
    --plot-height-min: 56px;
    font-size: var(--t-lg);
  }
  header {
    padding-top: var(--s-6);
  }
}
@media (max-width: 559.9px), (max-height: 419.9px) {
  .crashes {
    --edge: 14px;
    font-size: var(--t-md);
  }
  h2 {
    font-size: var(--t-xl);
  }
  small {
    font-size: 1em;
  }
}
@media (max-width: 559.9px) {
  .crashes {
    --label-width: 0px;
    --plot-height-min: 44px;
  }
  .axis {
    height: 2.8em;
  }
  .name {
    align-self: end;
  }
  .results {
    scroll-padding-bottom: 2.8em;
  }
}
</style>
