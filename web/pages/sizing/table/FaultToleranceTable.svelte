<script lang="ts">
// The fault tolerance table: one description of a cluster, with each of 1 to 9 members. Sizing, the lesson and
// the static pages all show this component, so it needs no context and also renders at build time.
import type { Language } from "#core/base/language.ts";
import { sizeRows, sizeRowsNote } from "#core/teaching/sizing/answers/size_rows.ts";
import { workingSubsets } from "#core/teaching/sizing/formulas.ts";
import type { Site } from "#core/cluster/sites/placement.ts";
import { type Description, usualCluster } from "#core/teaching/sizing/model/description.ts";
import { everySize } from "#core/teaching/sizing/model/sizes_compared.ts";
import { download } from "#web/kit/download.ts";
import { hasZones, inZones } from "../zone_words.ts";
import { tableEn } from "./en.ts";
import EtcdPrices from "./EtcdPrices.svelte";
import SizeDetails from "./SizeDetails.svelte";
import { blockX, ROW_HEIGHT, stairPath, TRIANGLE_WIDTH, triangleRow } from "./triangle.ts";
import { tableZh } from "./zh.ts";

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
const note = $derived(text.answers.sentences([sizeRowsNote(description, text.answers), text.hint]));
let isSimulating = $state(false);

function select(size: number): void {
  opened = opened === size ? null : size;
  if (size !== own?.size) own?.choose(rows[size - 1]!.placement.sites);
}
</script>

<div class="whole text-md" data-tolerance>
  <table class="full-width" aria-label={text.title}>
    <thead class="text-xs">
      <tr>
        <th scope="col" class="count">{text.answers.tolerance.members}</th>
        <th scope="col" class="count">{text.answers.tolerance.quorum}</th>
        <th scope="col" class="count">{text.answers.tolerance.tolerated}</th>
        <th scope="col" class="picture">
          {text.combinations}
          <svg viewBox="0 0 {TRIANGLE_WIDTH} 16" aria-hidden="true">
            {#each { length: 10 }, down}<text x={blockX(down)} y="14" font-size="14">{down}</text>{/each}
          </svg>
        </th>
        <th scope="col" class="placement">{text.answers.sizes.placement}</th>
        <th scope="col" class="figure">{text.answers.sizes.downtime}</th>
        <th scope="col" class="figure">{text.answers.sizes.price}</th>
        <th scope="col" class="verdict">{text.answers.sizes.verdict}</th>
      </tr>
    </thead>
    <tbody>
      {#each sizeRows(description, text.answers) as { sized, size, ...row } (size)}
        {@const { works, stops } = triangleRow(size)}
        {@const survived = text.survived(
          workingSubsets(size).reduce((sum, count) => sum + count),
          2 ** size,
        )}
        <!-- The button takes the keyboard, and its clicks bubble to the row. -->
        <tr
          class="size clickable"
          class:muted={size % 2 === 0}
          class:chosen={size === (own?.size ?? opened)}
          data-members={size}
          onclick={() => select(size)}>
          <th scope="row" class="count">
            <button
              type="button"
              class="text-lg bold"
              aria-label={text.select(size)}
              aria-expanded={size === opened}>
              {size}
            </button>
          </th>
          <td class="count">{row.quorum}</td>
          <td class="count bold">{row.tolerates}</td>
          <td class="picture">
            <svg viewBox="0 0 {TRIANGLE_WIDTH} {ROW_HEIGHT}" role="img" aria-label={survived}>
              <path class="works" d={works} /><path class="stops" d={stops} /><path
                class="stair"
                d={stairPath(size)} />
            </svg>
          </td>
          <td class="placement text-sm">{row.placement}</td>
          <td class="figure nowrap" data-downtime>
            {row.downtime}
          </td>
          <td class="figure nowrap">{row.copies}</td>
          <td class="verdict text-sm" class:bold={row.isAdvised}>{row.verdict}</td>
        </tr>
        {#if size === opened}
          <tr class="chosen" data-details={size}>
            <td colspan="8" class="details"><SizeDetails {sized} app={own ? null : app} {text} /></td>
          </tr>
        {/if}
      {/each}
    </tbody>
  </table>
  <div class="text-sm muted mt-8 mb-8"><span class="legend">{text.legend}</span> {note}</div>
  <details>
    <summary class="accent-text">{text.measured.title}</summary>
    <EtcdPrices {text} />
  </details>
  <details bind:open={isSimulating}>
    <summary class="accent-text">{text.simulation.title}</summary>
    {#if isSimulating && !import.meta.env.SSR}
      {#await download(() => import("./Simulation.svelte")) then { default: Simulation }}
        {#key rows}<Simulation {rows} {language} text={text.simulation} />{/key}
      {:catch}<div class="warn" role="alert">{text.simulation.notLoaded}</div>{/await}
    {/if}
  </details>
</div>

<style>
.whole {
  container: table / inline-size;
  font-variant-numeric: tabular-nums;
}
th,
td {
  padding: 0 var(--s-6);
  vertical-align: middle;
}
thead th {
  padding-bottom: var(--s-4);
  line-height: var(--lh-xs);
  vertical-align: bottom;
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
  height: var(--hit);
  text-align: center;
}
.count {
  width: 8%;
  padding-inline: var(--s-2);
  text-align: center;
}
.picture {
  width: 32%;
  padding-inline: 0;
}
.figure {
  width: 10%;
  text-align: right;
}
.verdict {
  padding-left: var(--s-12);
  line-height: var(--lh-xs);
}
.details {
  padding: var(--s-8) var(--s-16) var(--s-12);
}
svg {
  display: block;
  width: 100%;
}
text,
.works {
  fill: var(--ink-2);
}
.stops {
  fill: none;
  stroke: var(--ink-4);
  stroke-width: 0.7;
}
.stair {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
summary {
  padding: 0;
  border: 0;
  line-height: var(--hit);
}
/* Each size takes two lines: its figures, then its placement and verdict. The squares would need a header of their own. */
@container table (max-width: 639.9px) {
  table,
  thead,
  tbody,
  tr,
  td {
    display: block;
  }
  .picture,
  .legend {
    display: none;
  }
  thead tr,
  .size {
    display: grid;
    grid-template-columns: 18.5% 16.5% 19% 19.5% 26.5%;
    align-items: center;
  }
  .size {
    padding-block: var(--s-2);
  }
  thead tr {
    align-items: end;
  }
  :is(.count, .figure, .verdict) {
    width: auto;
    padding-inline: var(--s-2);
  }
  .count,
  .figure {
    grid-row: 1;
  }
  .placement {
    grid-area: 2 / 1;
    padding: 0;
    font-size: var(--t-xs);
    line-height: 1.15;
    overflow-wrap: anywhere;
    text-align: center;
  }
  th.count[scope="row"] {
    grid-area: 1 / 1 / 3;
  }
  button {
    padding-bottom: var(--s-20);
  }
  .figure + .figure {
    padding-right: var(--s-6);
  }
  .verdict {
    grid-area: 2 / 2 / 3 / 6;
    padding-right: var(--s-6);
    font-size: var(--t-xs);
    line-height: 1.15;
    text-align: right;
  }
  thead :is(.placement, .verdict) {
    position: absolute;
    clip-path: inset(50%);
    width: 1px;
    height: 1px;
    overflow: hidden;
  }
  .details {
    padding-inline: var(--s-8);
  }
}
</style>
