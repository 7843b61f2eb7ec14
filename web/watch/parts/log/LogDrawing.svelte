<script lang="ts">
// Draws the log: the columns' headers, and under them the rows and the marks.
import { tick } from "svelte";
import { usesKeys } from "#web/kit/input_mode.ts";
import type { LogIndex } from "#core/base/ids.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import { siteViewFor } from "#web/watch/drawings/sites/site_view.svelte.ts";
import ColumnHead from "./ColumnHead.svelte";
import type { Column } from "#web/watch/drawings/log/log_columns.ts";
import { lineTops, xOf } from "#web/watch/drawings/log/log_layout.ts";
import type { LogPicture } from "./log_picture.svelte.ts";
import LogMark from "#web/watch/drawings/log/LogMark.svelte";
import LogRow from "./LogRow.svelte";

let { picture, label, showsCounts }: { picture: LogPicture; label: string; showsCounts: boolean } = $props();

const page = getPage();
const { display } = getSession();
const text = $derived(page.text.matrix);
const sites = $derived(siteViewFor(display.topology));
const { layout, columns, lines } = $derived(picture);
const hasEntries = $derived(picture.comparison.logs.length > 0);
const tops = $derived(lineTops(lines, layout));
const height = $derived(Math.max(tops.at(-1)!, layout.heightMin));
const topOf = (id: string) => tops[lines.findIndex((line) => line.kind === "row" && line.member === id)] ?? 0;
/** Where no member reports entries there are no columns, and the length of a bar means nothing. */
const xOfIndex = (index: LogIndex) => (hasEntries ? xOf(index, columns, layout) : layout.width * 0.72);

let svg: SVGSVGElement;
const headers = () => [...svg.querySelectorAll<SVGElement>("[role=button]")];

/** An opened fold's header may be gone, so the focus goes to the first entry that it reveals. */
async function pressHeader(column: Column): Promise<void> {
  const hadFocus = usesKeys() && svg.contains(document.activeElement);
  picture.press(column);
  if (column.kind === "entry" || !hadFocus) return;
  await tick();
  svg.querySelector<SVGElement>(`[data-column="${picture.opened[0]}"]`)?.focus();
}

function moveFocus(event: KeyboardEvent): void {
  const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  const at = headers().indexOf(document.activeElement as SVGElement);
  headers()[at + by]?.focus({ preventScroll: true });
}
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<svg
  width={layout.width * layout.zoom}
  height={height * layout.zoom}
  viewBox="0 0 {Math.max(layout.width, 1)} {height}"
  role="group"
  aria-label={label}
  data-arrows
  bind:this={svg}
  onkeydown={moveFocus}>
  {#each hasEntries ? columns : [] as column (column.first)}
    <g transform="translate({layout.cellsX + column.x} 0)">
      <ColumnHead
        {column}
        {layout}
        showsCount={showsCounts}
        onpress={picture.canPress(column) ? () => pressHeader(column) : null} />
    </g>
  {/each}
  <!-- A table tells screen readers what is drawn here. -->
  <g aria-hidden={hasEntries}>
    {#if hasEntries}
      <text class="axis" x={layout.cellsX - 6} y="14" text-anchor="end">{text.index}</text>
      {#if showsCounts}<text class="axis" x={layout.cellsX - 6} y="29" text-anchor="end">
          {text.onDisk}
        </text>{/if}
    {/if}
    {#if sites}
      <sites.SiteBrackets
        topology={display.topology}
        rows={picture.rows.map(({ id, name }) => ({ name, y: topOf(id) }))}
        height={layout.cellHeight} />
    {/if}
    {#each picture.rows as row (row.id)}
      <g transform="translate(0 {topOf(row.id)})" data-log-row={row.name}>
        <LogRow {row} {layout} xOf={xOfIndex} onpress={(column, cell) => picture.press(column, cell)} />
      </g>
    {/each}
    {#each lines as line, at (at)}
      {#if line.kind !== "row"}<g transform="translate(0 {tops[at]})">
          <LogMark {line} xOf={xOfIndex} />
        </g>{/if}
    {/each}
  </g>
</svg>

<style>
/* A cell is reused when the columns shift, so a fade would give its entry the colour of another. */
svg :global(.cell) {
  transition: none;
}
</style>
