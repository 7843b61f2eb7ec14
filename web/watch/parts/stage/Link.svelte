<script lang="ts">
// A link between two members. A cut link is dashed. One that is cut in one direction has an arrow for the
// direction that works, and a dotted line to a short wall for the other. A press opens the link's menu.
import { linkPath, segmentPath } from "#web/kit/geometry/flight.ts";
import { oneWayLanes, type StageLink } from "#web/watch/drawings/geometry/stage_links.ts";
import type { RingLayout } from "#web/kit/geometry/ring_layout.ts";
import { getPage } from "#web/app/page.svelte.ts";
import CutWall from "#web/watch/drawings/ring/CutWall.svelte";
import { getSession } from "#web/watch/state/session.ts";

interface Props {
  link: StageLink;
  /** "busy": it carries more messages than are drawn. */
  traffic: "none" | "active" | "busy";
  layout: RingLayout;
}
let { link, traffic, layout }: Props = $props();

const page = getPage();
const { panels } = getSession();
const { a, b, from, to, state, wall } = $derived(link);
const path = $derived(linkPath(from, to, layout));
const lanes = $derived(state === "cutOut" || state === "cutIn" ? oneWayLanes(link, layout) : null);

function open(event: MouseEvent): void {
  event.preventDefault();
  panels.openMenu({ kind: "link", a, b, x: event.clientX, y: event.clientY });
}
</script>

{#if lanes}
  {const [sender, receiver] = $derived(state === "cutOut" ? [to, from] : [from, to])}
  {const angle = $derived((Math.atan2(receiver.y - sender.y, receiver.x - sender.x) * 180) / Math.PI)}
  <g class="click-through" data-link="{a} {b}" data-cut={state}>
    <path class="link-way" d={segmentPath(lanes.open)} />
    <path
      class="link-way"
      d="M-8 -5L0 0L-8 5"
      transform="translate({lanes.open.to.x} {lanes.open.to.y}) rotate({angle})" />
    <path class="link-way stopped" d={segmentPath(lanes.stopped)} />
    <CutWall wall={wall!} width={Math.max(6, 9 * layout.scale)} />
  </g>
{:else}
  <path
    class={[
      "link",
      {
        cut: state === "cut" || link.isDead,
        walled: wall !== null,
        active: traffic === "active",
        busy: traffic === "busy",
        faulty: link.isFaulty,
      },
    ]}
    d={path}
    data-link="{a} {b}"
    data-cut={state} />
  {#if wall}<g class="click-through" data-cut-wall><CutWall {wall} width={12 * layout.scale} /></g>{/if}
{/if}
{#if path}
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <path class="hit clickable" d={path} onclick={open} oncontextmenu={open}>
    <title>{page.text.stage.linkLabel(a, b)}</title>
  </path>
{/if}

<style>
.link.walled {
  stroke: var(--wall);
  stroke-width: 1.75;
  stroke-dasharray: 6 5;
}
.faulty {
  stroke-dasharray: 7 3;
  stroke: var(--ink-4);
}
.stopped {
  stroke-dasharray: 1.5 4.5;
}
.hit {
  fill: none;
  stroke: transparent;
  stroke-width: 14;
}
.hit:hover {
  stroke: var(--accent);
  stroke-opacity: 0.14;
  stroke-linecap: round;
}
</style>
