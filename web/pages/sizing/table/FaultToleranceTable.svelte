<script lang="ts">
// The fault tolerance table: one description of a cluster, with each of 1 to 9 members. Sizing, the lesson and
// the static pages all show this component, so it needs no context and also renders at build time.
import type { Language } from "#core/base/language.ts";
import { sizeRows, sizeRowsNote } from "#core/teaching/sizing/answers/size_rows.ts";
import { ETCD_PRICES } from "#core/teaching/sizing/etcd_prices.ts";
import type { Site } from "#core/cluster/sites/placement.ts";
import { type Description, usualCluster } from "#core/teaching/sizing/model/description.ts";
import { everySize } from "#core/teaching/sizing/model/sizes_compared.ts";
import { download } from "#web/base/download.ts";
import { hasZones, inZones } from "../zone_words.ts";
import { downtimePlot } from "./downtime_plot.ts";
import { tableEn } from "./en.ts";
import EtcdPrices from "./EtcdPrices.svelte";
import Marks from "./Marks.svelte";
import SizeDetails from "./SizeDetails.svelte";
import { tableZh } from "./zh.ts";
import Spoken from "#web/kit/Spoken.svelte";
import { announced } from "#web/kit/announced.ts";

interface Props {
  readonly language: Language;
  readonly description?: Description;
  /** The highlighted size, where the table fills in a description. Otherwise a row links to Sizing. */
  readonly own?: { readonly size: number; choose(sites: readonly Site[]): void };
  /** The size whose row shows the rest of its figures. */
  opened?: number | null;
  /** The app's address, on a static page. */
  readonly app?: string;
}
let { language, description = usualCluster(), own, opened = $bindable(null), app = "" }: Props = $props();
const strings = $derived(language === "zh" ? tableZh : tableEn);
const isZoned = $derived(hasZones(description));
const text = $derived(isZoned ? inZones(strings) : strings);
const rows = $derived(everySize(description));
const figures = $derived(sizeRows(description, text.answers));
const plot = $derived(downtimePlot(figures.map(({ downMinutes }) => downMinutes)));
const cpuUs = (size: number) => ETCD_PRICES.find((prices) => prices.size === size)!.cpuUs;
let isSimulating = $state(false);

function select(size: number): void {
  opened = opened === size ? null : size;
  if (size !== own?.size) own?.choose(rows[size - 1]!.placement.sites);
}
</script>

<Spoken text={figures.find(({ size }) => size === opened)?.verdict ?? ""} onlyChanges />
<div class="whole text-md" data-tolerance>
  <table class="full-width" aria-label={text.title}>
    <thead class="text-xs">
      <tr>
        <th scope="col" class="members">{text.answers.tolerance.members}</th>
        <th scope="col" class="quorum">
          {text.answers.tolerance.quorum}<span class="gloss">{text.mustBeUp}</span>
        </th>
        <th scope="col" class="tolerated">
          <span class="wide">
            {text.answers.tolerance.tolerated}<span class="gloss">{text.mayBeDown}</span>
          </span>
          <span class="narrow">{text.mayFail}</span>
        </th>
        <th scope="col" class="wide">{text.answers.sizes.placement}</th>
        <th scope="col" class="downtime">
          {text.answers.sizes.downtime}
          <span class="axis" aria-hidden="true">
            {#each plot.ticks as { unit, x } (unit)}<span class="nowrap" style:left="{x}%">
                {text.ticks[unit]}
              </span>{/each}
          </span>
        </th>
        <th scope="col" class="wide">{text.answers.sizes.price}</th>
        <th scope="col" class="verdict">{text.answers.sizes.verdict}</th>
      </tr>
    </thead>
    <tbody>
      {#each figures as row (row.size)}
        {const { size } = $derived(row)}
        {const { x, path } = $derived(plot.rows[size - 1]!)}
        <!-- The button takes the keyboard, and its clicks bubble to the row. -->
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
        <tr
          class={["size clickable", { muted: size % 2 === 0, chosen: size === (own?.size ?? opened) }]}
          data-members={size}
          onclick={() => select(size)}>
          <th scope="row" class="members">
            <button
              type="button"
              class="text-lg bold"
              aria-label={text.select(size)}
              aria-expanded={size === opened}>
              {size}
            </button>
          </th>
          <td class="quorum">
            <span class="marked ink-text"><Marks count={row.quorum} kind="up" />{row.quorum}</span>
          </td>
          <td class="tolerated">
            <span class="marked ink-text bold">
              {row.tolerates}<Marks count={row.tolerates} kind="down" />
            </span>
          </td>
          <td class="placement wide text-sm">{row.placement}</td>
          <td class="downtime">
            <span class="figure nowrap text-sm" data-downtime>{row.downtime}</span>
            <span class="plot" aria-hidden="true">
              <svg viewBox="0 0 100 100" preserveAspectRatio="none">
                <path class="ticks" d={plot.ticks.map((tick) => `M${tick.x} 0V100`).join("")} />
                <path d={path} />
              </svg>
              <i style:left="{x}%"></i>
            </span>
          </td>
          <td class="wide text-sm" data-copies>
            <span class="marked"><Marks count={row.copyCount} kind="copy" />{row.copyCount}×</span>
          </td>
          <td class={["verdict text-sm", { bold: row.isAdvised }]}>{row.verdict}</td>
        </tr>
        {#if size === opened}
          <tr class="chosen" data-details={size}>
            <td colspan="7" class="details"><SizeDetails {row} app={own ? null : app} {text} /></td>
          </tr>
        {/if}
      {/each}
    </tbody>
  </table>
  <div class="text-sm sub mt-8">
    {text.measured.cpu([3, 5, 9].map(cpuUs))}
  </div>
  <div class="text-sm muted mb-8">
    {sizeRowsNote(description, text.answers)}
    {text.hint}
  </div>
  <details>
    <summary class="accent-text">{text.measured.title}</summary>
    <EtcdPrices {text} />
  </details>
  <details bind:open={isSimulating}>
    <summary class="accent-text">{text.simulation.title}</summary>
    {#if isSimulating && !import.meta.env.SSR}
      {#await download(() => import("./Simulation.svelte")) then { default: Simulation }}
        {#key rows}<Simulation {rows} {language} text={text.simulation} />{/key}
      {:catch}<div class="warn" {@attach announced}>{text.simulation.notLoaded}</div>{/await}
    {/if}
  </details>
</div>

<style>
.whole {
  container: table / inline-size;
  font-variant-numeric: tabular-nums;
}
table {
  --mark: 12px;
  /* The downtime column holds a number, and then the plot. */
  --figure-width: 64px;
}
th,
td {
  padding: 0 var(--s-6);
  text-align: left;
  vertical-align: middle;
}
thead th {
  padding-bottom: var(--s-4);
  line-height: var(--lh-xs);
  vertical-align: bottom;
}
.gloss {
  display: block;
  white-space: nowrap;
}
thead :is(.quorum, .tolerated) {
  white-space: nowrap;
}
.size {
  box-shadow: 0 -1px var(--line);
}
.size th {
  color: inherit;
}
.size:hover {
  background: var(--hover);
}
tr.chosen {
  background: var(--accent-wash);
}
button {
  width: 100%;
  min-width: var(--s-24);
  height: var(--hit);
  text-align: center;
}
.members {
  padding-inline: 0;
  text-align: center;
}
.marked {
  display: flex;
  gap: var(--s-6);
  align-items: center;
}
.quorum {
  border-right: 1.5px solid var(--ink-4);
  text-align: right;
}
.quorum .marked {
  justify-content: end;
}
.downtime {
  position: relative;
  width: 29%;
}
.figure {
  display: block;
  width: calc(var(--figure-width) - var(--s-6));
  text-align: right;
}
.plot {
  position: absolute;
  inset: 0 var(--s-6) 0 calc(var(--figure-width) + var(--s-6));
}
.plot svg {
  display: block;
  width: 100%;
  height: 100%;
}
.plot path {
  fill: none;
  stroke: var(--ink-4);
  stroke-width: 1.5;
  vector-effect: non-scaling-stroke;
}
.plot .ticks {
  stroke: var(--line);
  stroke-width: 1;
}
.plot i {
  position: absolute;
  top: 50%;
  border: 4px solid var(--ink-2);
  translate: -50% -50%;
  rotate: 45deg;
}
.axis {
  position: relative;
  display: block;
  height: 1lh;
  margin-left: var(--figure-width);
}
.axis span {
  position: absolute;
  font-weight: normal;
  translate: -50%;
}
.verdict {
  line-height: var(--lh-xs);
}
.details {
  padding: var(--s-8) var(--s-16) var(--s-12);
}
summary {
  padding: 0;
  border: 0;
  line-height: var(--hit);
}
.narrow {
  display: none;
}
@container table (min-width: 900px) {
  table {
    --mark: 18px;
  }
}
/* As wide as a page of text. The verdicts get the room that the other columns can spare. */
@container table (min-width: 680px) and (max-width: 899.9px) {
  thead .tolerated {
    white-space: normal;
  }
  .downtime {
    width: 28%;
  }
  .verdict {
    width: 19%;
    padding-inline: 0;
    font-size: var(--t-xs);
  }
}
/* The plot does not fit, and the cost is in a row's details. */
@container table (max-width: 679.9px) {
  table {
    --mark: 8px;
  }
  .wide,
  .gloss,
  .axis,
  .plot {
    display: none;
  }
  .downtime,
  .figure {
    width: auto;
    font-size: var(--t-xs);
    text-align: right;
  }
  .downtime {
    padding-left: 0;
  }
  .narrow {
    display: revert;
  }
  .marked {
    gap: var(--s-4);
  }
  .verdict {
    padding-inline: var(--s-2) 0;
    font-size: var(--t-xs);
  }
  .details {
    padding-inline: var(--s-8);
  }
}
@container table (max-width: 339.9px) {
  /* The numbers stay, without their marks. */
  .marked > :global(*) {
    display: none;
  }
  .tolerated {
    padding-right: 0;
  }
  thead .tolerated {
    white-space: normal;
  }
}
</style>
