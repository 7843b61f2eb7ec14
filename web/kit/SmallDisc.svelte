<script lang="ts">
// A small version of a member's disc, which shows its term and role in a row.
import type { Disc } from "#core/cluster/frame/reading.ts";
import DiscFace from "./DiscFace.svelte";

interface Props {
  readonly disc: Disc;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
  /** The outline is as strong as on the stage, because no word beside the disc names the role. */
  readonly strong?: boolean;
}
let { disc, x, y, radius, strong = false }: Props = $props();
const stopped = $derived(disc.role === "stopped");
const unheard = $derived(disc.term === null);
const fontSize = $derived(radius * (strong ? 0.9 : 1.2));
</script>

<g class="t{(disc.term ?? 0) % 6}">
  <DiscFace
    {x}
    {y}
    {radius}
    outline={unheard ? "unheard" : disc.outline}
    isStopped={stopped}
    isUnheard={unheard}
    isHatched={stopped && !unheard}
    isThin={!strong} />
  <text
    class={["disc-number", { stopped }]}
    {x}
    y={y + fontSize * 0.367}
    text-anchor="middle"
    font-size={fontSize}>
    {disc.term ?? "?"}
  </text>
</g>
