<script lang="ts">
// The log matrix for screen readers: a table with a row for each member and a column for each index.
import type { LogCell } from "#core/member/view/view.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LogWindow, Slot } from "./log_window.ts";

interface Props {
  readonly label: string;
  readonly window: LogWindow;
  readonly rows: readonly {
    readonly name: string;
    readonly slots: readonly Slot[];
    /** What a member says of a log whose entries it does not report. */
    readonly summary: string | undefined;
    /** The leader's next index for a follower that lags or differs. */
    readonly next: number | null;
  }[];
  readonly labelOf: (cell: LogCell) => string;
}
let { label, window, rows, labelOf }: Props = $props();

const page = getPage();
const text = $derived(page.text.matrix);
const indexes = $derived(
  Array.from({ length: window.last - window.first + 1 }, (_, at) => window.first + at),
);

function spoken(slot: Slot | undefined): string {
  if (slot?.kind === "entry")
    return text.spokenCell(slot.cell.term, labelOf(slot.cell), text[slot.cell.safety]);
  return slot?.kind === "snapshot" ? text.inSnapshot : text.noEntry;
}
</script>

<div class="visually-hidden">
  <table aria-label={label}>
    <thead>
      <tr>
        <th scope="col">{text.member}</th>
        {#each indexes as index (index)}<th scope="col">{text.index} {index}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { name, slots, summary, next }, at (at)}
        <tr>
          <th scope="row">{name}</th>
          {#if summary !== undefined}<td colspan={indexes.length}>{summary}</td>{:else}
            {#each indexes as index (index)}
              <td>
                {spoken(slots.find((slot) => slot.index === index))}{index === next
                  ? ` (${text.next(null)})`
                  : ""}
              </td>
            {/each}
          {/if}
        </tr>
      {/each}
    </tbody>
  </table>
</div>
