<script lang="ts">
// One member's copy of one entry. The hue is the entry's term. The edge shows how safe the entry is, as far
// as that member's own state shows it.
import type { LogCell } from "#core/member/view/view.ts";
import { fitLabel, fitName } from "./log_window.ts";

interface Props {
  cell: LogCell;
  /** The content of the entry, with the members' names. */
  label: string;
  x: number;
  y: number;
  width: number;
  height: number;
  title: string;
  /** The reader follows this entry. */
  followed?: boolean;
  /** The open answer shows that this entry could be overwritten. */
  threatened?: boolean;
  onfollow?: () => void;
}
let {
  cell,
  label,
  x,
  y,
  width,
  height,
  title,
  followed = false,
  threatened = false,
  onfollow,
}: Props = $props();

const INSET = 0.8;
const CHAR = 6.7;
const full = $derived(cell.safety === "committed" || cell.safety === "applied");
const termText = $derived(String(cell.term));
const opX = $derived(x + 11 + termText.length * 7);
const fit = $derived(cell.kind === "normal" ? fitLabel : fitName);
const op = $derived(fit(label, Math.max(Math.floor((x + width - 3 - opX) / CHAR), 2)));
const right = $derived(x + width - INSET);
const bottom = $derived(y + height - INSET);
</script>

<!-- A cell reacts to the pointer only. With the keyboard an entry is followed by its column. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<g
  class="t{cell.term % 6}"
  class:follow={onfollow !== undefined}
  data-safety={cell.safety}
  data-index={cell.index}
  onclick={onfollow}>
  <title>{title}</title>
  <!-- An entry fades from one state to the next, but not into the entry that replaces it. -->
  {#key cell.index}<rect
      class="cell {cell.safety}"
      x={x + INSET}
      y={y + INSET}
      width={width - 2 * INSET}
      height={height - 2 * INSET}
      rx="3" />{/key}
  {#if cell.safety === "applied"}<path
      class="cell-corner"
      d="M{right - 8} {bottom}h5.5a2.5 2.5 0 0 0 2.5-2.5v-5.5Z" />{/if}
  <text class="cell-term" class:on={full} x={x + 7} y={y + height / 2 + 4}>{termText}</text>
  <text class="cell-op" class:on={full} x={opX} y={y + height / 2 + 4}>{op}</text>
  {#if threatened}<path class="threat" d="M{x - 1} {y + height - 2}L{x + width + 1} {y + 2}" />{/if}
  {#if followed || threatened}<rect
      class="ring"
      x={x - 0.8}
      y={y - 0.8}
      width={width + 1.6}
      height={height + 1.6}
      rx="4" />{/if}
</g>

<style>
.follow {
  cursor: pointer;
}
.threat {
  stroke: var(--accent);
  stroke-width: 1.5;
  stroke-dasharray: 5 4;
}
.ring {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
