<script lang="ts">
// The log for screen readers: a table with the drawing's rows and columns, and its marks as sentences.
import { getPage } from "#web/app/page.svelte.ts";
import { describeSlot } from "#web/watch/drawings/log/entry_words.ts";
import type { LogPicture } from "./log_picture.svelte.ts";
import { withOneSnapshot } from "#web/watch/drawings/log/log_rows.ts";

let { label, picture }: { readonly label: string; readonly picture: LogPicture } = $props();

const page = getPage();
const text = $derived(page.text.matrix);
const { commits, firstConflict } = $derived(picture.comparison);
const columns = $derived(picture.columns.filter(({ kind }) => kind !== "free"));
</script>

<div class="visually-hidden off-screen">
  {#each commits as { index }, at (at)}<p>{text.committedUpTo(index)}</p>{/each}
  {#if firstConflict}<p>{text.conflict[firstConflict.kind](firstConflict.index)}</p>{/if}
  <table aria-label={label}>
    <thead>
      <tr>
        <th scope="col">{text.member}</th>
        {#each columns as { first, last }, at (at)}
          <th scope="col">{text.index} {first === last ? first : `${first}–${last}`}</th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each picture.rows as { id, name, slots, report, progress, isOlder } (id)}
        <tr>
          <th scope="row">{name}{isOlder ? ` (${text.olderReport})` : ""}</th>
          {#if slots === null}<td colspan={columns.length}>{report?.words[0] ?? text.unreported}</td>{/if}
          {#each withOneSnapshot(slots?.slice(0, columns.length) ?? []) as slot, at (at)}
            {const span = $derived(
              columns.filter(({ last }) => slot.column.first <= last && last <= slot.column.last),
            )}
            {const isNext = $derived(progress?.isRepair && progress.next === slot.column.first)}
            <td colspan={span.length}>{describeSlot(slot, text)}{isNext ? ` (${text.next})` : ""}</td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
/* Far from the window, the browser lays it out only for assistive software and for its search. */
.off-screen {
  left: -400vw;
  content-visibility: auto;
}
</style>
