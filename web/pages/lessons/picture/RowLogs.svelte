<script lang="ts">
// The few log entries that a step is about, in a column under each member.
import type { MemberId } from "#core/base/ids.ts";
import { entryLabel } from "#core/cluster/frame/reading.ts";
import type { LogCell } from "#core/member/view/view.ts";
import type { ShownLogs } from "#core/teaching/lessons/mod.ts";
import { fitLabel } from "#web/watch/log/log_window.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/session.svelte.ts";
import { entryWords } from "#web/watch/log/entry_words.ts";
import type { LearnStrings } from "../en.ts";
import { entriesOf, isLost } from "./groups.ts";
import type { RowLayout } from "./row_layout.ts";

interface Props {
  readonly shown: ShownLogs;
  readonly acknowledged: ReadonlySet<string>;
  readonly xs: ReadonlyMap<MemberId, number>;
  readonly layout: RowLayout;
  readonly text: LearnStrings["picture"];
}
let { shown, acknowledged, xs, layout, text }: Props = $props();
const page = getPage();
const session = getSession();
const { frame } = $derived(session);
const { isCompact } = $derived(layout);
const [pitch, gap, letterWidth] = $derived(isCompact ? [20, 3, 6] : [32, 5, 8]);
const width = $derived(Math.min(layout.slotWidth - 2 * gap, shown.kind === "logs" ? 170 : 128));
/** The room for the term, at the left of a cell. */
const termWidth = $derived(shown.kind === "logs" ? 2 * letterWidth + 2 : 0);
const columns = $derived(frame.members.map((member) => ({ member, cells: entriesOf(member, shown) })));
const rowCount = $derived(Math.max(...columns.map(({ cells }) => cells.length)));

const labelOf = (cell: LogCell | "snapshot") =>
  cell === "snapshot"
    ? text.snapshot
    : entryWords({ ...cell, label: entryLabel(frame, cell.label) }, page.language).short;
const description = $derived(
  columns
    .map(({ member, cells }) => {
      const entries = cells
        .filter((cell) => cell !== null)
        .map((cell) =>
          cell === "snapshot"
            ? text.snapshot
            : text.entry(
                labelOf(cell),
                cell.term,
                cell.index <= member.view!.commit
                  ? "committed"
                  : cell.index <= member.view!.durableIndex
                    ? "stored"
                    : "writing",
              ),
        );
      return page.text.about(member.name, entries.join(", ") || "–");
    })
    .join("; "),
);
</script>

{#if columns.some(({ cells }) => cells.some(Boolean))}
  {#if shown.kind === "logs"}<p class="small-label mt-4">{text.logKey}</p>{/if}
  <svg
    class="full-width text-middle mt-4"
    class:compact={isCompact}
    height={rowCount * pitch + 2}
    role="img"
    aria-label={description}>
    {#if shown.kind === "logs"}
      {#each { length: rowCount }, row (row)}
        <text class="member-note" x="0" y={row * pitch + (pitch + gap) / 2} text-anchor="start">
          {shown.from + row}
        </text>
      {/each}
    {/if}
    {#each columns as { member, cells } (member.id)}
      {#each cells as cell, row (row)}
        {@const entry = typeof cell === "object" ? cell : null}
        {@const safety =
          shown.kind === "writes" && acknowledged.has(entry!.label) ? "committed" : entry?.safety}
        <g
          class="t{(entry?.term ?? 0) % 6}"
          class:lost={entry !== null && isLost(frame, entry, acknowledged)}
          class:filled={safety === "committed" || safety === "applied"}
          transform="translate({xs.get(member.id)} {row * pitch + (pitch + gap) / 2})">
          <rect
            class="cell {safety ?? cell ?? 'empty'}"
            x={-width / 2}
            y={(gap - pitch) / 2}
            {width}
            height={pitch - gap}
            rx="4" />
          {#if entry && termWidth > 0}<text x={gap - width / 2} text-anchor="start">t{entry.term}</text>{/if}
          {#if cell}
            <text class:bold={!isCompact} x={entry ? termWidth / 2 : 0}>
              {fitLabel(labelOf(cell), Math.floor((width - termWidth) / letterWidth))}
            </text>
          {/if}
        </g>
      {/each}
    {/each}
  </svg>
{/if}

<style>
text {
  font-size: var(--t-md);
  dominant-baseline: central;
}
.compact text {
  font-size: var(--t-mark);
}
.filled text {
  fill: var(--hue-ink);
}
.lost rect {
  fill: var(--violation-wash);
  stroke: var(--violation);
  stroke-dasharray: none;
}
.lost text {
  fill: var(--violation-ink);
}
</style>
