<script lang="ts">
// One log as a row of small cells in the hues of their terms, for the inside of an svg.
interface Cell {
  readonly term: number;
  /** Only the outline has the hue. */
  readonly isUncommitted?: boolean;
  readonly isMarked?: boolean;
}
interface Props {
  /** A missing cell is an empty slot. */
  readonly cells: readonly (Cell | undefined)[];
  readonly x: number;
  readonly y: number;
  /** The size of one cell. */
  readonly width: number;
  readonly height: number;
  /** The cells have room for the number of their term. */
  readonly numbered?: boolean;
}
let { cells, x, y, width, height, numbered = false }: Props = $props();
const GAP = 3;
</script>

{#each cells as cell, at (at)}
  <g class="t{(cell?.term ?? 0) % 6}" transform="translate({x + at * (width + GAP)} {y})">
    <rect
      class={{ empty: !cell, open: cell?.isUncommitted, changed: cell?.isMarked }}
      {width}
      {height}
      rx={width / 7} />
    {#if cell && numbered}
      <text class="cell-term" x={width / 2} y={height / 2 + 4} text-anchor="middle">{cell.term}</text>
    {:else if cell && cell.term > 6}
      <!-- Hues repeat after six terms, so a later term has a dot. -->
      <circle cx={width / 2} cy={height / 2} r="2" />
    {/if}
  </g>
{/each}

<style>
rect {
  fill: var(--hue);
  stroke: var(--strip-edge, var(--hue));
}
.open {
  fill: var(--panel);
  stroke-width: 1.5;
}
.empty {
  fill: var(--sunken);
  stroke: none;
}
.changed {
  stroke: var(--accent);
  stroke-width: 3;
}
circle,
text {
  fill: var(--hue-ink);
}
.open ~ circle {
  fill: var(--ink);
}
@media print {
  rect {
    fill: none;
    stroke: #000;
  }
  text {
    fill: #000;
  }
}
</style>
