<script lang="ts">
// Logs above one another, aligned by index. The size follows the font size around it.
import { type Seat, seatName } from "../core/scene.ts";
import type { PlayStrings } from "./en.ts";
import { type LogRow, visibleIndexes } from "./log_rows.ts";

interface Props {
  readonly rows: readonly LogRow[];
  /** The seat that is called "you". */
  readonly own: Seat | null;
  readonly text: PlayStrings;
  /** The entry that was lost. */
  readonly lost?: { readonly index: number; readonly write: string } | null;
}
let { rows, own, text, lost = null }: Props = $props();
const indexes = $derived(visibleIndexes(rows, 4));
</script>

<table style:--columns={indexes.length}>
  <thead>
    <tr>
      <td></td>
      {#each indexes as index (index)}<th class="text-center" scope="col">{index}</th>{/each}
    </tr>
  </thead>
  <tbody>
    {#each rows as { seat, cells } (seat)}
      <tr data-log={seat}>
        <th class={["sub", { own: seat === own }]} scope="row">{seat === own ? text.you : seatName(seat)}</th>
        {#each indexes as index (index)}
          {const cell = $derived(cells[index - 1])}
          <td>
            {#if cell === undefined}
              <span class="box none hstack muted">{index === 1 ? text.emptyLog : ""}</span>
            {:else if cell === null}
              <span class="box untold hstack muted" role="img" aria-label={text.cell(index, null, null)}>
                ?
              </span>
            {:else}
              <span
                class={[
                  "box",
                  `t${cell.term % 6}`,
                  cell.safety,
                  "hstack",
                  { lost: lost?.index === index && lost.write === cell.label },
                ]}
                role="img"
                aria-label={text.cell(index, cell.term, cell.label)}>
                <b>{cell.term}</b>{#if cell.label}<span class="label">{cell.label}</span>{/if}
              </span>
            {/if}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  width: min(100%, 3.7em + var(--columns) * 5.2em);
  table-layout: fixed;
}
thead td {
  width: 3.7em;
}
thead th {
  padding: 0;
  font-size: var(--index-size, var(--t-xs));
  line-height: 1.3;
}
tbody th {
  font-size: 1em;
}
tbody th.own {
  color: var(--ink);
  font-weight: var(--w-bold);
}
td {
  padding: 0.17em;
}
.box {
  justify-content: center;
  gap: 0.35em;
  height: var(--box-height, 2.35em);
  border: 0.09em dashed var(--ink);
  border-radius: 0.3em;
  white-space: nowrap;
}
b {
  font-size: 1.15em;
}
.label {
  font-family: var(--font-mono);
  font-size: var(--label-size, 0.85em);
}
.committed {
  border-style: solid;
  background: var(--hue);
  color: var(--hue-ink);
}
.disk {
  background: color-mix(in srgb, var(--hue) var(--tint), var(--panel));
}
.memory {
  border-style: dotted;
  background: color-mix(in srgb, var(--hue) var(--tint-mem), var(--panel));
}
.none,
.untold {
  border-color: var(--line-strong);
}
.untold {
  border: 0.09em dotted var(--ink-4);
  background: var(--sunken);
}
.lost {
  outline: 2.5px solid var(--violation);
}
</style>
