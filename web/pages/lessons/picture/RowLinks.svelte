<script lang="ts">
// Draws the network in a lesson's picture: links, partitions and single cuts.
import type { MemberId } from "#core/base/ids.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import type { LearnStrings } from "../en.ts";
import { areApart } from "./groups.ts";
import { arcBetween } from "./row_layout.ts";
import type { SceneLayout } from "./scene_layout.ts";

interface Props {
  readonly frame: ClusterFrame;
  readonly layout: SceneLayout;
  /** These have a wall around them, so their cut links are not drawn. */
  readonly isolated: readonly MemberId[];
  readonly text: LearnStrings["picture"];
}
let { frame, layout, isolated, text }: Props = $props();
const { groups, xs } = $derived(layout);
const scale = $derived(layout.isCompact ? 0.65 : 1);
const arc = (from: MemberId, to: MemberId) => arcBetween(layout, xs.get(from) ?? 0, xs.get(to) ?? 0);
const isCut = (a: MemberId, b: MemberId) => frame.cuts.some(({ from, to }) => from === a && to === b);

/** For the gap after each group: whether it cuts everything on its left off from everything on its right. */
const walls = $derived(
  groups
    .slice(1)
    .map((_, gap) =>
      groups.slice(0, gap + 1).every((a) => groups.slice(gap + 1).every((b) => areApart(frame, a, b))),
    ),
);
/** Between neighbouring sites, a cut is drawn on the line that joins them. */
const breaks = $derived(groups.slice(1).map((next, gap) => areApart(frame, groups[gap]!, next)));
const links = $derived.by(() => {
  const placed = groups.flatMap(({ members }, group) => members.map((member) => ({ ...member, group })));
  return placed.flatMap((a, at) =>
    placed.slice(at + 1).flatMap((b) => {
      if (walls.slice(a.group, b.group).includes(true) || (b.group === a.group + 1 && breaks[a.group]))
        return [];
      if (isolated.includes(a.id) || isolated.includes(b.id)) return [];
      const cutCount = Number(isCut(a.id, b.id)) + Number(isCut(b.id, a.id));
      const isLed =
        frame.layout === undefined &&
        [a, b].every(({ state }) => state === "running") &&
        [a, b].some(({ view }) => view?.role === "leader" || view?.role === "candidate");
      if (cutCount === 0 && !isLed) return [];
      return [{ key: a.id + b.id, a, b, cutCount, ...arc(a.id, b.id) }];
    }),
  );
});
</script>

{#each breaks as isBroken, gap (gap)}
  {const [left, right] = $derived([layout.boxes[gap]!.right, layout.boxes[gap + 1]!.left])}
  {const wall = $derived(`M${(left + right) / 2} ${layout.y - layout.radius}v${2 * layout.radius}`)}
  {#if frame.layout && (groups.length === 2 || isBroken)}<path
      class={["link active", { cut: isBroken }]}
      d="M{left} {layout.y}H{right}" />{/if}
  {#if isBroken}
    <g role="img" aria-label={text.partition} stroke-width={12 * scale}>
      <path class="wall-bed" d={wall} />
      <path class="wall-tick" d={wall} stroke-dasharray="2 4" />
    </g>
  {/if}
{/each}
{#each links as { key, a, b, cutCount, path, at } (key)}
  <path class="link active" d={path} stroke-dasharray={cutCount > 0 ? "2 4" : null} />
  {#if cutCount > 0}
    {const arrow = $derived(isCut(a.id, b.id) ? "M4-5L-4 0L4 5" : "M-4-5L4 0L-4 5")}
    <!-- A link that still works in one direction has an arrowhead instead of a cross. -->
    <path
      class="link-way"
      role="img"
      aria-label={text.cut(a.name, b.name, cutCount === 1)}
      transform="translate({at(0.5).x} {at(0.5).y}) scale({scale})"
      d={cutCount === 2 ? "M-5-5L5 5M5-5L-5 5" : arrow} />
  {/if}
{/each}
