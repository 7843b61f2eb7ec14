<script lang="ts">
// The beginning of a member's row: its disc, name and role, so that the row can be read by itself.
import type { Disc } from "#core/cluster/frame/reading.ts";
import { fitLabel } from "./log_window.ts";
import { getSelection } from "../selection.svelte.ts";
import SmallDisc from "#web/kit/SmallDisc.svelte";

interface Props {
  name: string;
  disc: Disc;
  role: string;
  y: number;
  width: number;
  height: number;
  compact: boolean;
}
let { name, disc, role, y, width, height, compact }: Props = $props();

const selection = getSelection();
</script>

{#if selection.name === name}
  <rect
    class="wash-fill"
    x={compact ? 6 : 14}
    y={y - 3}
    width={width - (compact ? 10 : 20)}
    height={height + 6}
    rx="5" />
{/if}
<SmallDisc {disc} x={compact ? 22 : 29} y={y + height / 2} radius={compact ? 10.5 : 8.5} />
<text x={compact ? 36 : 45} y={y + height / 2 + 4.5}>
  <tspan class="name extra-bold" font-size={compact ? 12 : 13}>{fitLabel(name, compact ? 7 : 11)}</tspan>
  {#if !compact}<tspan class="role size-xs" class:long={role.length > 9} dx={role.length > 9 ? 4 : 6}>
      {role}
    </tspan>{/if}
</text>

<style>
.role {
  fill: var(--ink-3);
}
.role.long {
  font-size: var(--t-mark);
}
</style>
