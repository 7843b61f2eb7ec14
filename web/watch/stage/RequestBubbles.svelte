<script lang="ts">
// The visitor's latest requests, each beside the member that it was sent to.
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { bubbleArea } from "./geometry/bubbles.ts";
import { fitLabel, wordWidth } from "#web/kit/geometry/text_fit.ts";
import type { Area, RingLayout } from "#web/kit/geometry/ring_layout.ts";
import { ownRequests } from "./client_boxes.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";

let {
  layout,
  areas,
  width,
  height,
}: {
  layout: RingLayout;
  areas: readonly Area[];
  width: number;
  height: number;
} = $props();

const page = getPage();
const session = getSession();
const text = $derived(page.text.watch.request);
const fontSize = $derived(page.phone ? 12 : 14);
const requests = $derived.by(
  withStableIdentity(() => ownRequests(session.clientRequests.operations, session.frame)),
);

const bubbles = $derived.by(() => {
  const taken = [...areas];
  return requests.flatMap(({ member, what, outcome, found }) => {
    const place = layout.places[session.topology.members.findIndex(({ id }) => id === member)];
    if (place === undefined) return [];
    const lines = [what, found === undefined ? text[outcome] : `→ ${found ?? text.none}`].map((one) =>
      fitLabel(one, 20),
    );
    const widest = Math.max(fontSize * 5, ...lines.map((one) => wordWidth(one, fontSize)));
    const size = { width: Math.round(widest + fontSize * 1.3), height: Math.round(fontSize * 3.2) };
    const area = bubbleArea(place, { size, stage: { width, height }, taken, members: layout.places });
    taken.push(area);
    return [{ member, outcome, lines, place, size, area, x: area.left + size.width / 2 }];
  });
});
</script>

{#each bubbles as { member, outcome, lines, place, size, area, x } (member)}
  <g class="click-through" data-request={outcome} text-anchor="middle" font-size={fontSize}>
    <path d="M{x} {area.top + size.height / 2}L{place.x} {place.y}" />
    <rect
      x={area.left}
      y={area.top}
      {...size}
      rx="7"
      stroke-dasharray={outcome === "waiting" ? "4 3" : undefined} />
    <text {x} y={area.top + fontSize * 1.35} font-weight="700">{lines[0]}</text>
    <text {x} y={area.top + fontSize * 2.6} class="member-role">{lines[1]}</text>
  </g>
{/each}

<style>
path,
rect {
  fill: var(--panel);
  stroke: var(--msg);
}
</style>
