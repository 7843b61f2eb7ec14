<script lang="ts">
// While a member is dragged: the site that would take it, and what the new placement would mean.
import { placementOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { layoutAfter } from "#core/cluster/sites/sites.ts";
import type { Point } from "#web/kit/geometry/angles.ts";
import type { SitedLayout } from "./site_layout.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { placementNow, riskOf, siteText } from "./site_facts.ts";
import { boxAt, dropCommands } from "./site_gestures.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";

let { frame, layout, name, at }: { frame: ClusterFrame; layout: SitedLayout; name: string; at: Point } =
  $props();
const page = getPage();
const text = $derived(siteText(page.language));
const placement = $derived.by(() => {
  const [move] = dropCommands(frame, layout, { name, at });
  if (move?.kind !== "move") return null;
  const after = layoutAfter(
    frame.layout,
    move,
    frame.members.map((member) => member.name),
  );
  return "kind" in after ? null : placementNow(frame, after);
});
const target = $derived(boxAt(layout, at));
const reach = $derived(layout.discRadius + 26);
const box = $derived(
  target ?? { left: at.x - reach, right: at.x + reach, top: at.y - reach, bottom: at.y + reach },
);
</script>

{#if placement}
  <g class="size-sm click-through" data-drop>
    <rect
      class={{ fresh: !target }}
      x={box.left}
      y={box.top}
      width={box.right - box.left}
      height={box.bottom - box.top}
      rx="14" />
    {#if !target}<text class="bold halo" x={box.left + 11} y={box.top + 18}>{text.newSite}</text>{/if}
    <text class="bold halo" x={at.x} y={box.bottom + 20} text-anchor="middle">
      {text.makes(
        printPlacement(placementOf(placement.sites.map(({ voters, learners }) => ({ voters, learners })))),
      )}
    </text>
    <text class="halo" x={at.x} y={box.bottom + 38} text-anchor="middle">{riskOf(placement, text)}</text>
  </g>
{/if}

<style>
rect {
  fill: none;
  stroke: var(--accent);
  stroke-width: 2;
}
.fresh {
  stroke-width: 1;
  stroke-dasharray: 4 4;
}
</style>
