<script lang="ts">
// The bytes of one record, eight a row, a box around each field. Bytes that are missing are empty dotted
// boxes.
import { type FieldPicture, hexByte, type HexRow } from "./disk_picture.ts";
import type { PanelStrings } from "#web/text/panels_en.ts";

interface Props {
  rows: readonly HexRow[];
  fields: readonly FieldPicture[];
  chosen: string | null;
  text: PanelStrings["disk"];
  onchoose: (name: string) => void;
}
let { rows, fields, chosen, text, onchoose }: Props = $props();

interface Run {
  readonly field: FieldPicture | null;
  readonly bytes: readonly (number | null)[];
}

/** Splits a row into runs of one field each. */
function runsOf(row: HexRow): Run[] {
  const runs: { field: FieldPicture | null; bytes: (number | null)[] }[] = [];
  row.bytes.forEach((byte, at) => {
    const place = row.offset + at;
    const field = fields.find(({ firstByte, lastByte }) => firstByte <= place && place <= lastByte) ?? null;
    const last = runs[runs.length - 1];
    if (last !== undefined && last.field === field) last.bytes.push(byte);
    else runs.push({ field, bytes: [byte] });
  });
  return runs;
}

/** The note beside a row: the fields that begin in it. */
function noteOf(row: HexRow): string {
  const missing = row.bytes.filter((byte) => byte === null).length;
  const names = fields
    .filter(({ firstByte }) => firstByte >= row.offset && firstByte < row.offset + 8)
    .map(({ name }) => name);
  return missing === row.bytes.length ? text.missing : text.fieldsShort(names);
}
</script>

<div class="hex columns middle" role="group" aria-label={text.hex}>
  {#each rows as row (row.offset)}
    <span class="at muted">{row.offset}</span>
    <span class="bytes hstack stretch gap-2">
      {#each runsOf(row) as run, at (at)}
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
        <span
          class={[
            "run hstack stretch gap-4",
            { chosen: run.field !== null && run.field.name === chosen, body: run.field === null },
          ]}
          onclick={() => run.field && onchoose(run.field.name)}>
          {#each run.bytes as byte, place (place)}
            {#if byte === null}<i></i>{:else}<b class={{ muted: byte === 0 }}>{hexByte(byte)}</b>{/if}
          {/each}
        </span>
      {/each}
    </span>
    <span class="note truncate size-xs sub">{noteOf(row)}</span>
  {/each}
</div>

<style>
.hex {
  grid-template-columns: 22px auto minmax(0, 1fr);
  gap: var(--s-2) var(--s-6);
  font-family: var(--font-mono);
  font-size: var(--t-mark);
  line-height: 18px;
}
.run {
  padding: 0 var(--s-2);
  border-radius: 3px;
  background: var(--sunken);
  cursor: default;
}
.run.body {
  background: none;
}
.chosen {
  background: var(--accent-wash);
  outline: 1.25px solid var(--accent);
}
b {
  font-weight: 400;
  min-width: 14px;
}
i {
  width: 12px;
  height: 13px;
  margin: var(--s-2) 1px;
  border: 1px dotted var(--ink-4);
  border-radius: 2px;
}
.note {
  font-family: var(--font-ui);
}
</style>
