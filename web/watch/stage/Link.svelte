<script lang="ts">
// A link between two members. A cut link is dashed. A link that is open in one direction shows that
// direction. A press opens the menu of the link.
import { linkPath } from "./geometry/flight.ts";
import { round } from "#web/kit/geometry/angles.ts";
import type { Place, RingLayout } from "#web/kit/geometry/ring_layout.ts";
import type { LinkQuality, LinkState } from "#core/cluster/network/links.ts";
import { getSession } from "../session.svelte.ts";
import { getPanels } from "../panels.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  link: {
    /** `a` and `b` are member names. */
    readonly a: string;
    readonly b: string;
    readonly from: Place;
    readonly to: Place;
    readonly state: LinkState;
    readonly quality: LinkQuality;
    /** One end cannot send or receive at all. */
    readonly dead: boolean;
    /** A partition's wall is between its ends. */
    readonly isPartitioned: boolean;
  };
  /** Messages are on the link now. */
  active: boolean;
  layout: RingLayout;
}
let { link, active, layout }: Props = $props();

const page = getPage();
const session = getSession();
const panels = getPanels();
const { a, b, from, to, state, quality, dead } = $derived(link);
const path = $derived(linkPath(from, to, layout));
const middle = $derived({ x: round((from.x + to.x) / 2), y: round((from.y + to.y) / 2) });
const angle = $derived((Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI);
const faultLabel = $derived(
  [
    quality.delayMs > 0 ? `+${quality.delayMs} ms` : "",
    quality.lossPerMille > 0 ? `−${Math.round(quality.lossPerMille / 10)}%` : "",
    quality.duplicatePerMille > 0 ? "×2" : "",
  ]
    .filter((part) => part !== "")
    .join(" "),
);
/** The chevrons point in the open direction. */
const openAngle = $derived(state === "cutOut" ? angle + 180 : angle);

function open(event: MouseEvent): void {
  event.preventDefault();
  panels.openMenu({ kind: "link", a, b, x: event.clientX, y: event.clientY });
}
</script>

{#if path}
  <path
    class="link"
    class:cut={state === "cut" || dead}
    class:walled={state === "cut" && !link.isPartitioned}
    class:active={active && !session.tooFast}
    class:busy={active && session.tooFast}
    class:faulty={faultLabel !== ""}
    d={path}
    data-link="{a} {b}"
    data-cut={state} />
  {#if state === "cutOut" || state === "cutIn"}
    <g transform="translate({middle.x} {middle.y}) rotate({openAngle})">
      <path class="link-way" d="M-8 -4l4 4l-4 4M0 -4l4 4l-4 4" />
    </g>
  {/if}
  {#if faultLabel !== "" && state !== "cut"}<text
      class="quality"
      x={middle.x}
      y={middle.y - 5}
      text-anchor="middle">
      {faultLabel}
    </text>{/if}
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
.quality {
  font-size: var(--t-mark);
  fill: var(--ink-2);
  paint-order: stroke;
  stroke: var(--panel);
  stroke-width: 3px;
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
