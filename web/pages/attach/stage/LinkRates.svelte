<script lang="ts">
// At real speed messages are too fast to be drawn in flight: a link shows the rate of each kind.
import type { LinkCut } from "#core/cluster/network/links.ts";
import { isHollow, markOf, shapePath } from "#web/kit/geometry/marks.ts";
import type { Area, RingLayout } from "#web/kit/geometry/ring_layout.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getAttachment } from "../attachment.svelte.ts";
import { placeRateLabels, type RatedLink } from "./link_figures.ts";
import { type CountedKind, type Rate, ratesOn } from "../connection/link_rates.ts";
import { getWords } from "../words.svelte.ts";

interface Props {
  readonly layout: RingLayout;
  readonly cuts: readonly LinkCut[];
  readonly taken: readonly Area[];
}
let { layout, cuts, taken }: Props = $props();
const page = getPage();
const attachment = getAttachment();
const words = getWords();
/** With more members, the labels do not fit between the links. */
const MEMBER_COUNT_MAX = 5;

const links = $derived.by((): readonly RatedLink[] => {
  const { nodes } = attachment;
  // A member also counts the messages that it sends into a cut.
  const all = attachment.rates.filter(
    ({ from, to }) => !cuts.some((cut) => cut.from === from && cut.to === to),
  );
  if (nodes.length > MEMBER_COUNT_MAX || nodes.length !== layout.places.length) return [];
  const ends = nodes
    .map((node, at) => ({ ...node, place: layout.places[at]! }))
    .filter(({ state }) => state === "answers");
  return ends.flatMap((a, at) =>
    ends.slice(at + 1).map((b) => {
      const rates = ratesOn(all, a.key, b.key, page.phone ? 1 : 2);
      const [from, to] = rates[0]?.from === a.key ? [a, b] : [b, a];
      return { from: from.place, to: to.place, rates };
    }),
  );
});
const formatRate = ({ perSecond, kind }: Rate) =>
  words.text.messageRate(
    words.figure(perSecond < 9.95 ? Math.max(Math.round(perSecond * 10), 1) / 10 : Math.round(perSecond)),
    words.text.counted[kind as CountedKind],
  );
const figures = $derived(placeRateLabels(links, { layout, formatRate, taken }));
</script>

<svg role="none" class="full-width click-through">
  {#each figures as { rate, x, y, label } (`${rate.from} ${rate.to} ${rate.kind}`)}
    {const { shape } = $derived(markOf(rate.kind))}
    <g transform="translate({x} {y})" data-rate={rate.kind} data-from={rate.from}>
      <path class="message {isHollow(shape) ? 'hollow' : 'solid'}" d={shapePath(shape, false, 1.1)} />
      {#if label}
        <text class="message-label halo" x={label.dx} y={label.dy} text-anchor={label.anchor}>
          {label.text}
        </text>
      {/if}
    </g>
  {/each}
</svg>

<style>
svg {
  position: absolute;
  height: 100%;
}
.message-label {
  font-weight: 700;
}
</style>
