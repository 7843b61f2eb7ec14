<script lang="ts">
// A still of a moment: the ring with roles, terms and cuts, and the ends of the logs, with a hue for each
// term. Committed entries are filled.
import { type DrawnRole, spelledRole } from "#core/cluster/frame/reading.ts";
import { type Still, STILL_CELLS_MAX } from "#core/cluster/timeline/classic_scenarios/mod.ts";
import LogStrip from "./LogStrip.svelte";
import SmallRing from "./SmallRing.svelte";

let { still, label }: { readonly still: Still; readonly label: string } = $props();

const [WIDTH, HEIGHT] = [292, 128];
const count = $derived(still.members.length);
const rowHeight = $derived(Math.min(15, (HEIGHT - 12) / count));
const members = $derived(still.members.map(({ role, term }) => ({ role: drawn(role, term), term })));

function drawn(role: Still["members"][number]["role"], term: number): DrawnRole {
  if (term === 0 || role === "refused" || role === "removed") return "stopped";
  return role === "starting" || role === "elsewhere" ? "follower" : spelledRole(role);
}
</script>

<svg viewBox="0 0 {WIDTH} {HEIGHT}" role="img" aria-label={label}>
  <SmallRing {members} cuts={still.cuts} x={62} y={HEIGHT / 2} radius={42} dot={count > 5 ? 11 : 13} />
  {#each still.members as { cells }, at (at)}
    {const y = $derived(HEIGHT / 2 + (at - count / 2) * rowHeight)}
    {const slots = $derived(
      Array.from({ length: STILL_CELLS_MAX }, (_, column) =>
        cells.find(({ index }) => index === still.firstIndex + column),
      ),
    )}
    <text x="136" y={y + rowHeight / 2 + 3} font-size="9" text-anchor="end">{at + 1}</text>
    <LogStrip
      cells={slots.map((cell) => cell && { term: cell.term, isUncommitted: !cell.committed })}
      x={142}
      y={y + 2}
      width={8}
      height={rowHeight - 4} />
  {/each}
</svg>

<style>
text {
  fill: var(--ink-3);
}
</style>
