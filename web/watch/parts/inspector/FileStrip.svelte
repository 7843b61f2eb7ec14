<script lang="ts">
// One file of the log. Each record is a cell as wide as its bytes. A torn record ends in a zigzag.
import type { MemberView } from "#core/member/view/view.ts";
import type { RecordCell, SegmentPicture } from "./disk_picture.ts";
import type { PanelStrings } from "#web/text/panels_en.ts";

interface Props {
  segment: SegmentPicture;
  view: MemberView | null;
  /** The member is running, so its applied index is known. */
  running: boolean;
  selected: string | null;
  text: PanelStrings["disk"];
  onselect: (record: RecordCell) => void;
}
let { segment, view, running, selected, text, onselect }: Props = $props();

const PIXELS_PER_BYTE = 0.55;
/** Older records of a long segment are counted, not drawn. */
const CELLS_MAX = 96;
const hidden = $derived(Math.max(0, segment.records.length - CELLS_MAX));
const shown = $derived(segment.records.slice(hidden));

function safety(record: RecordCell): string {
  const index = record.header?.index ?? 0;
  if (running && index <= (view?.applied ?? 0)) return "applied";
  return index <= (view?.commit ?? 0) ? "committed" : "disk";
}

/** Arrow keys move from record to record. */
function move(event: KeyboardEvent): void {
  const by = event.key === "ArrowRight" ? 1 : event.key === "ArrowLeft" ? -1 : 0;
  if (by === 0) return;
  event.preventDefault();
  const at = shown.findIndex(({ key }) => key === selected) + by;
  const next = shown[Math.max(0, Math.min(at, shown.length - 1))];
  if (next === undefined) return;
  onselect(next);
  document.getElementById(`record-${next.key}`)?.focus();
}
</script>

<div
  class="strip hstack stretch wrap gap-2"
  role="listbox"
  tabindex="-1"
  aria-label={text.segment(segment.sequence)}
  aria-orientation="horizontal"
  onkeydown={move}>
  {#if hidden > 0}<span class="small-label">{text.hidden(hidden)}</span>{/if}
  {#each shown as record, at (record.key)}
    {const kind = $derived(record.header?.kind ?? "none")}
    {const entry = $derived(kind.startsWith("entry"))}
    {const isTabStop = $derived(selected === null ? at === shown.length - 1 : selected === record.key)}
    {const label = $derived(
      text.recordLabel({
        kind,
        index: record.header?.index ?? 0,
        label: record.label,
        torn: record.state === "cut",
      }),
    )}
    <button
      type="button"
      role="option"
      id="record-{record.key}"
      data-record={kind}
      data-state={record.state}
      aria-selected={selected === record.key}
      tabindex={isTabStop ? 0 : -1}
      aria-label={label}
      title={label}
      class="{entry
        ? `entry t${(record.header?.term ?? 0) % 6} ${safety(record)}`
        : 'plain'} {record.state} text-center no-shrink"
      style:width="{Math.max(16, (record.sizeBytes + record.missingBytes) * PIXELS_PER_BYTE)}px"
      style:--there="{(100 * record.sizeBytes) / Math.max(1, record.sizeBytes + record.missingBytes)}%"
      onclick={() => onselect(record)}>
      {#if entry}{record.header?.index}
      {:else if kind === "hardState"}<u>{record.header?.index}</u>
      {:else if kind === "none"}?
      {:else}<svg width="10" height="10" viewBox="0 0 10 10" aria-hidden="true">
          <path d="M0 1.5H10M1.5 5H8.5M0 8.5H10" />
        </svg>{/if}
    </button>
  {/each}
  {#if segment.isOpen}<span class="tail" aria-hidden="true"></span>{/if}
</div>

<style>
.strip > .small-label {
  flex-basis: 100%;
}
button {
  position: relative;
  height: 22px;
  border-radius: 3px;
  font-size: var(--t-mark);
  line-height: 20px;
  font-weight: 700;
  border: 1px solid var(--ink-4);
  background: var(--sunken);
  color: var(--ink-2);
  overflow: hidden;
}
.entry {
  background: var(--hue);
  color: var(--hue-ink);
  border: 1.75px solid var(--ink);
  line-height: 18.5px;
}
.entry.disk {
  background: color-mix(in srgb, var(--hue) var(--tint), var(--panel));
  color: var(--ink);
  border: 1.5px dashed var(--ink);
}
.entry.applied::after {
  content: "";
  position: absolute;
  right: 0;
  bottom: 0;
  border: 4px solid;
  border-color: transparent var(--hue-ink) var(--hue-ink) transparent;
}
.plain {
  font-weight: 400;
}
svg path {
  stroke: var(--ink-2);
  stroke-width: 1.25;
}
[aria-selected="true"] {
  outline: 2px solid var(--accent);
  outline-offset: 1px;
  z-index: 1;
}
button:focus-visible {
  outline: 2px solid var(--focus);
  outline-offset: 1px;
}
/* The missing part of a torn record: dots, behind a zigzag. */
.cut {
  border-style: dotted;
  background: linear-gradient(
    to right,
    color-mix(in srgb, var(--hue, var(--sunken)) var(--tint), var(--panel)) var(--there),
    var(--panel) 0
  );
  color: var(--ink);
}
.cut::before {
  content: "";
  position: absolute;
  left: var(--there);
  top: 0;
  bottom: 0;
  width: 5px;
  background: repeating-linear-gradient(
    to bottom,
    transparent 0 3px,
    var(--ink) 3px 4px,
    transparent 4px 6px
  );
}
.bodyDamaged,
.unreadable {
  background-image: repeating-linear-gradient(135deg, transparent 0 4px, var(--ink-4) 4px 5px);
}
.tail {
  flex: 1;
  min-width: 18px;
  height: 22px;
  border: 1px dotted var(--ink-4);
  border-radius: 3px;
}
</style>
