<script lang="ts">
// Draws each member's log as a column under it, with Watch's cells and folds.
import type { MemberId } from "#core/base/ids.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import type { LogCell as Cell } from "#core/member/view/view.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { wordWidth } from "#web/kit/geometry/text_fit.ts";
import { describeFold, shortCommand, SIGNS } from "#web/watch/drawings/log/entry_words.ts";
import LogCell from "#web/watch/drawings/log/LogCell.svelte";
import LogFold from "#web/watch/drawings/log/LogFold.svelte";
import type { Slot } from "#web/watch/drawings/log/log_slots.ts";
import type { LearnStrings } from "../en.ts";
import { isLost } from "./groups.ts";
import type { DrawnLog, LogTable } from "./log_table.ts";
import type { SceneLayout } from "./scene_layout.ts";
import { entryWords } from "./scene_words.ts";

interface Props {
  readonly table: LogTable;
  readonly frame: ClusterFrame;
  /** The labels, such as "x=1", of the writes whose success a client was told. */
  readonly acknowledged: ReadonlySet<string>;
  readonly layout: SceneLayout;
  readonly text: LearnStrings;
}
let { table, frame, acknowledged, layout, text }: Props = $props();
const page = getPage();

/** What a screen reader is told for each `safety` of an entry, which says how far the entry has come. */
const STATES = { memory: "writing", disk: "stored", committed: "committed", applied: "committed" } as const;
/** In the drawing's own units, before it is enlarged. */
const [ROW_HEIGHT, GAP, LETTER_WIDTH] = [22, 2, 6];
/** The width of a one-digit term, as "t2" and as "term 2". */
const TERM_WIDTHS = { short: 17, spelled: 40 };
/** A narrower cell has a sign in place of a word such as "empty". */
const WORD_WIDTH_MIN = 52;
const WIDE_ZOOM = 1.35;

const { matrix } = $derived(page.text);
const zoom = $derived(layout.isCompact ? 1 : WIDE_ZOOM);
const size = $derived({ width: layout.slotWidth / zoom - GAP, height: ROW_HEIGHT - GAP });
/** The word "term" is spelled out if every command still fits beside it. */
const spellsTerm = $derived(
  table.logs.every(({ slots }) =>
    slots.every(
      (slot) =>
        slot.kind !== "entry" ||
        TERM_WIDTHS.spelled + wordWidth(entryWords(slot.cell, frame, matrix.words), 13) + LETTER_WIDTH <=
          size.width,
    ),
  ) && size.width >= 2 * TERM_WIDTHS.spelled,
);

function termBoxOf({ term }: Cell) {
  const extra = (`${term}`.length - 1) * LETTER_WIDTH;
  return spellsTerm
    ? { label: `${text.picture.term} ${term}`, width: TERM_WIDTHS.spelled + extra }
    : { label: `t${term}`, width: TERM_WIDTHS.short + extra };
}

function commandOf(cell: Cell, member: MemberId): string {
  if (cell.internal && size.width < WORD_WIDTH_MIN) return SIGNS[cell.internal.kind];
  // The lessons count copies on disk, so an entry that waits for a slow disk must not look like one.
  const isSaving =
    cell.safety === "memory" && frame.members.some(({ id, disk }) => id === member && disk?.slowMs);
  const command = isSaving ? text.picture.saving : entryWords(cell, frame, matrix.words);
  return shortCommand(command, [], Math.floor((size.width - termBoxOf(cell).width) / LETTER_WIDTH));
}

function describeLog({ id, slots }: DrawnLog): string {
  const entries = slots.filter(({ kind }) => kind !== "empty").map(describe);
  return page.text.about(memberNameOf(frame, id), entries.join(", ") || "–");
}

function describe(slot: Slot): string {
  if (slot.kind === "snapshot") return text.scene.snapshot;
  if (slot.kind === "empty") return matrix.noEntry;
  if (slot.kind !== "entry") return describeFold(slot, matrix);
  const { cell } = slot;
  return text.picture.entry(entryWords(cell, frame, matrix.words), cell.term, STATES[cell.safety]);
}
</script>

<svg
  class="full-width mt-4 no-shrink"
  height={table.rows.length * ROW_HEIGHT * zoom}
  role="img"
  aria-label={table.logs.map(describeLog).join("; ")}>
  {#each table.rows as { first, last }, row (row)}
    <g transform="scale({zoom}) translate(0 {row * ROW_HEIGHT})">
      <text class="heading member-note" x={layout.firstSlotLeft / zoom - 3} y="14">
        {first < last ? `${first}–${last}` : `${row === 0 ? text.scene.log : ""} ${first}`}
      </text>
      <!-- Keyed by kind too, for the reason that LogRow gives. -->
      {#each table.logs as { id, slots, decidingRow } (`${id} ${slots[row]?.kind}`)}
        {const slot = $derived(slots[row]!)}
        <g
          class={{ lost: slot.kind === "entry" && isLost(frame, slot.cell, acknowledged) }}
          data-slot={memberNameOf(frame, id)}
          transform="translate({layout.xs.get(id)! / zoom - size.width / 2} 0)">
          {#if slot.kind === "empty"}<rect
              class="cell empty"
              x="1"
              y="1"
              width={size.width - 2}
              height={size.height - 2}
              rx="3" />
          {:else if slot.kind === "entry"}<LogCell
              cell={slot.cell}
              command={commandOf(slot.cell, id)}
              {size}
              termBox={termBoxOf(slot.cell)} />
          {:else}<LogFold fold={slot} {size} isInline />{/if}
          {#if row === decidingRow}
            <rect class="halo" x="2" y="2" width={size.width - 4} height={size.height - 4} rx="3" />
            <rect class="deciding" {...size} rx="4" />
          {/if}
        </g>
      {/each}
    </g>
  {/each}
</svg>

<style>
svg {
  display: block;
  overflow: visible;
}
.heading {
  font-size: var(--t-mark);
  text-anchor: end;
}
.halo {
  fill: none;
  stroke: var(--panel);
  stroke-width: 2;
}
.deciding {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2.5;
}
.lost :global(rect.cell) {
  fill: var(--violation-wash);
  stroke: var(--violation);
}
.lost :global(.log-cell text:is(.cell-term, .cell-op)) {
  fill: var(--violation-ink);
}
</style>
