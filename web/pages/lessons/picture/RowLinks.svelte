<script lang="ts">
// Draws the network in a lesson's picture: partitions, single cut links, and messages in flight.
import type { MemberId } from "#core/base/ids.ts";
import { bundleFlights, flightProgress } from "#web/watch/stage/geometry/flight.ts";
import { isHollow, markOf, shapePath, signPath } from "#web/kit/geometry/marks.ts";
import { getSession } from "#web/watch/session.svelte.ts";
import type { LearnStrings } from "../en.ts";
import { areApart, type MemberGroup } from "./groups.ts";
import { arcBetween, type RowLayout } from "./row_layout.ts";

interface Props {
  readonly groups: readonly MemberGroup[];
  readonly xs: ReadonlyMap<MemberId, number>;
  readonly layout: RowLayout;
  /** These have a wall around them, so their cut links are not drawn. */
  readonly isolated: readonly MemberId[];
  readonly text: LearnStrings["picture"];
}
let { groups, xs, layout, isolated, text }: Props = $props();
const session = getSession();
const { frame } = $derived(session);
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
/** A step can stop the clock during an election, and then the requests and votes stay where they are. */
const flights = $derived(
  bundleFlights(
    frame.flights.filter(
      ({ dropped, kind }) =>
        !dropped && (frame.clock.paused ? markOf(kind).shape === "vote" : !session.still && !session.tooFast),
    ),
  ),
);
</script>

{#each breaks as isBroken, gap (gap)}
  {@const [left, right] = [layout.boxes[gap]!.right, layout.boxes[gap + 1]!.left]}
  {@const wall = `M${(left + right) / 2} ${layout.y - layout.radius}v${2 * layout.radius}`}
  {#if frame.layout && (groups.length === 2 || isBroken)}<path
      class="link active"
      class:cut={isBroken}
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
    {@const arrow = isCut(a.id, b.id) ? "M4-5L-4 0L4 5" : "M-4-5L4 0L-4 5"}
    <!-- A link that still works in one direction has an arrowhead instead of a cross. -->
    <path
      class="link-way"
      role="img"
      aria-label={text.cut(a.name, b.name, cutCount === 1)}
      transform="translate({at(0.5).x} {at(0.5).y}) scale({scale})"
      d={cutCount === 2 ? "M-5-5L5 5M5-5L-5 5" : arrow} />
  {/if}
{/each}
{#each flights as { key, lead } (key)}
  {@const { shape, reply } = markOf(lead.kind)}
  <g
    data-flight={lead.kind}
    {@attach (node: SVGGElement) =>
      session.ticker.flow((nowMs) => {
        const { x, y } = arc(lead.from, lead.to).at(Math.min(Math.max(flightProgress(lead, nowMs), 0), 1));
        node.setAttribute("transform", `translate(${x} ${y})`);
      })}>
    <path
      class="message {reply ? 'reply' : isHollow(shape) ? 'hollow' : 'solid'}"
      d={shapePath(shape, reply, scale)} />
    {#if reply}<path class="message-sign" d={signPath(shape, lead.reject, scale)} />{/if}
  </g>
{/each}
