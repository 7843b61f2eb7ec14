<script lang="ts">
// What each site's clients experience after each loss, for one cluster or for two side by side.
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { secondsRange } from "#core/teaching/sizing/answers/answer.ts";
import { serviceText } from "#core/teaching/sizing/answers/survival.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { lossLabel } from "#core/teaching/sizing/verdict.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { type Snippet, untrack } from "svelte";
import type { SizingStrings } from "../en.ts";
import { type Line, linesOf } from "./lines.ts";

interface Props {
  readonly clusters: readonly Description[];
  readonly selected?: string | null;
  /** Without it, the table is part of a comparison: it names its clusters, and its rows do not play. */
  readonly select?: (key: string) => void;
  /** Shown under the selected row. */
  readonly opened?: Snippet | null;
  readonly text: SizingStrings;
}
let { clusters, selected, select, opened, text }: Props = $props();
const page = getPage();
const first = untrack(() => selected);
let hasSelected = false;
$effect.pre(() => {
  if (selected !== first) hasSelected = true;
});
const words = $derived(text.answers);
const tables = $derived(
  clusters.map((cluster) => ({ sites: cluster.placement.sites, lines: linesOf(cluster) })),
);
const longest = $derived(tables.toSorted((a, b) => b.lines.length - a.lines.length)[0]!);
const pauseColumns = $derived(page.phone ? 0 : 1);
const columnCount = $derived(tables.reduce((sum, { sites }) => sum + sites.length + pauseColumns, 1));
/** Four or five sites fit only with the unit in the head. */
const isDense = $derived(longest.sites.length > 3);
const nameOf = (site: number) =>
  [...new Set(tables.flatMap(({ sites }) => sites[site]?.name ?? []))].join("/");

function moveByArrow(event: KeyboardEvent & { currentTarget: HTMLElement }, index: number): void {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  const next = step && longest.lines[index + step];
  if (!next) return;
  event.preventDefault();
  event.currentTarget
    .closest("table")!
    .querySelector<HTMLElement>(`[data-loss="${next.key}"] button`)!
    .focus();
  if (next.key !== selected) select?.(next.key);
}

/** Scrolls a row that the visitor has opened to the top, unless its picture is already in view. */
function reveal(cell: HTMLElement): () => void {
  const frame = requestAnimationFrame(() => {
    const bottom = cell.closest("main")!.getBoundingClientRect().bottom;
    if (!hasSelected || cell.getBoundingClientRect().bottom <= bottom) return;
    cell.parentElement!.previousElementSibling!.scrollIntoView({
      behavior: page.reducedMotion ? "auto" : "smooth",
    });
  });
  return () => cancelAnimationFrame(frame);
}
</script>

{#snippet cells(line: Line | undefined, siteCount: number)}
  {#if line === undefined}
    <td colspan={siteCount}></td>
  {:else if line.row.writes}
    {#each line.clients as service, site (site)}
      {const shown = $derived(serviceText(service, words))}
      <td>
        <span
          class={[
            "cell",
            { down: service === "down", stop: service === "not-served" || service === "depends" },
          ]}>
          {isDense ? shown.replace(" ms", "") : shown}
        </span>
      </td>
    {/each}
  {:else}
    <td colspan={siteCount}><span class="cell stop">{text.table.stop(line.exceptions)}</span></td>
  {/if}
  {#if !page.phone}<td>{line?.row.writes && line.pauseMs ? secondsRange(line.pauseMs) : ""}</td>{/if}
{/snippet}

<table class={{ isDense }} data-table aria-label={text.table.caption(tables.map(printPlacement).join(", "))}>
  <colgroup>
    <col class="labels" />
    {#each tables as { sites }, at (at)}
      <col span={sites.length} />
      {#if !page.phone}<col class="pauses" />{/if}
    {/each}
  </colgroup>
  <thead>
    <tr>
      <th scope="col" rowspan="2" class="label bold ink-text">{words.tolerance.loss}</th>
      {#each tables as { sites }, at (at)}
        <th scope="colgroup" colspan={sites.length}>
          {#if !select}<b class="vstack text-lg ink-text">{printPlacement({ sites })}</b>{/if}
          {isDense ? words.survival.latencyMsFor : words.survival.latencyFor}
        </th>
        {#if !page.phone}<th scope="col" rowspan="2">{words.survival.pause}</th>{/if}
      {/each}
    </tr>
    <tr>
      {#each tables.flatMap(({ sites }) => sites) as { name }, at (at)}
        <th scope="col" class="bold ink-text">
          {name.length === 1 && !isDense ? words.tolerance.losses.site(name) : name}
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each longest.lines as { key, row, pauseMs }, index (key)}
      {const label = $derived(
        key === "site+member" ? text.table.siteAndMember : lossLabel(row.loss, nameOf, words.tolerance),
      )}
      {#if index > 2 && longest.lines[index - 1]!.row.loss.kind !== row.loss.kind}<tr
          class="gap"
          aria-hidden="true"></tr
        >{/if}
      <!-- The button takes the keyboard, and its clicks bubble to the row. -->
      <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
      <tr
        class={{ selected: key === selected, clickable: select }}
        data-loss={key}
        onclick={() => select?.(key)}>
        <th scope="row" class="label">
          {#snippet name()}
            {label}
            {#if page.phone && row.writes && pauseMs}
              <span class="vstack small-label not-bold">{text.table.pause(secondsRange(pauseMs))}</span>
            {/if}
          {/snippet}
          {#if select}
            <button
              type="button"
              class="touch-target"
              aria-pressed={key === selected}
              onkeydown={(event) => moveByArrow(event, index)}>
              {@render name()}
            </button>
          {:else}{@render name()}{/if}
        </th>
        {#each tables as { sites, lines }, at (at)}{@render cells(
            lines.find((line) => line.key === key),
            sites.length,
          )}{/each}
      </tr>
      {#if opened && key === selected}<tr>
          <td class="opened" colspan={columnCount} {@attach reveal}>{@render opened()}</td>
        </tr>{/if}
    {/each}
  </tbody>
</table>

<style>
table {
  table-layout: fixed;
}
.labels {
  width: 11em;
}
.pauses {
  width: 5.4em;
}
th,
td {
  padding: 1px;
  line-height: 1.3;
  text-align: center;
  overflow-wrap: anywhere;
}
td {
  color: var(--ink-2);
}
thead th {
  padding-bottom: var(--s-4);
  font-size: var(--t-sm);
  vertical-align: bottom;
}
.label {
  padding: 0 0 0 var(--s-8);
  text-align: left;
}
thead .label {
  padding-bottom: var(--s-4);
}
tbody th {
  color: var(--ink);
  font-size: inherit;
}
.gap {
  height: var(--s-8);
}
.cell {
  display: grid;
  place-items: center;
  min-height: var(--hit);
  border: 1px solid transparent;
  border-radius: 3px;
  background: var(--water);
}
.down {
  background: none;
  color: var(--ink-3);
  font-weight: var(--w-regular);
}
.stop {
  background: var(--ink);
  color: var(--on-ink);
  font-size: var(--t-sm);
  font-weight: var(--w-bold);
}
@media (hover: hover) {
  .clickable:not(.selected):hover {
    border-radius: var(--r-sm);
    outline: 1px solid var(--line-strong);
  }
}
.selected {
  border-radius: var(--r-sm);
  outline: 2px solid var(--accent);
}
.selected > * {
  color: var(--ink);
  font-weight: var(--w-bold);
}
.isDense .cell {
  font-size: var(--t-xs);
}
tr {
  scroll-margin-top: var(--s-8);
}
.opened {
  padding: var(--s-8) 0 var(--s-20);
  color: var(--ink);
  text-align: left;
}
@media (max-width: 799.9px) {
  table {
    font-size: var(--t-sm);
  }
  .labels {
    width: 38%;
  }
  .isDense .labels {
    width: 28%;
  }
  .stop {
    font-size: var(--t-xs);
  }
}
</style>
