<script lang="ts">
// The main cluster view: members on a ring, their links, messages in flight, partition lines ("walls") and
// the shaded quorum area ("water"). A member's marks about a peer are drawn at that peer's angle on the ring.
import type { Snippet } from "svelte";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { bundleFlights, flightPose, flightProgress, pausedProgress, stopShare } from "./geometry/flight.ts";
import { axisWordWidth } from "#web/kit/geometry/text_fit.ts";
import {
  areasOf,
  type RingLayout,
  ringLayout,
  STAGE_EDGES,
  type StageForm,
  WATER_PAD,
} from "#web/kit/geometry/ring_layout.ts";
import { wallsBetween, waterLabelPlace } from "#web/kit/geometry/wall.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";
import { faultBetween } from "#core/cluster/frame/reading.ts";
import { linkState } from "#core/cluster/network/links.ts";
import { inNextTask } from "#web/kit/next_task.ts";
import { getSession } from "../session.svelte.ts";
import { getPanels } from "../panels.svelte.ts";
import { awaitsSiteView, siteViewFor } from "../sites/site_view.svelte.ts";
import { bySite } from "#core/cluster/sites/sites.ts";
import ClientBox from "./ClientBox.svelte";
import CutWall from "./CutWall.svelte";
import DiskGauge from "./DiskGauge.svelte";
import { spreadOverFrames } from "./spread_over_frames.svelte.ts";
import KnifeHint from "./KnifeHint.svelte";
import RequestBubbles from "./RequestBubbles.svelte";
import Link from "./Link.svelte";
import MemberGlyph from "./MemberGlyph.svelte";
import Message from "./Message.svelte";
import QuorumArea from "./QuorumArea.svelte";
import StageStroke from "./StageStroke.svelte";
import WriteCopies from "./WriteCopies.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import HatchPattern from "#web/kit/HatchPattern.svelte";
import { belongsTo, labelOf, withoutOverlaps } from "./message_labels.ts";

interface Props {
  form: StageForm;
  /** The name of this run, where two are shown. */
  run?: string;
  /** Overlays such as the headline and the legend. */
  children?: Snippet<[RingLayout, { width: number; height: number }]>;
}
let { form, run, children }: Props = $props();

const NEW_MARKS_PER_FRAME = 4;
const LABELLED_CUTS_MAX = 4;

const page = getPage();
const session = getSession();
const panels = getPanels();
let width = $state(0);
let height = $state(0);

const wideForm = $derived(form === "tablet" || form === "large");
const { members, cuts, troubles } = $derived(session.topology);
const outside = $derived(members.flatMap(({ isVoter }, index) => (isVoter ? [] : [index])));
const box = $derived.by(() => {
  const [wide, high] = [Math.max(width, 200), Math.max(height, 150)];
  const taken = form === "hero" || form === "phone" ? undefined : STAGE_EDGES;
  return { width: wide, height: high, form, ...(taken && { taken }) };
});
const sites = $derived(siteViewFor(session.topology));
/**
 * The layout of a cluster with sites, whose boxes and links take the place of the ring's links, water and
 * walls.
 */
const sited = $derived.by(
  withStableIdentity(() => {
    if (sites === null) return null;
    const indexes = bySite(session.topology.layout!, members).map((site) => ({
      name: site.name,
      indexes: site.members.map((member) => members.indexOf(member)),
    }));
    return sites.siteLayout(indexes, box);
  }),
);
const layout = $derived.by(
  withStableIdentity((): RingLayout => sited ?? ringLayout(members.length, box, new Set(outside))),
);
const areas = $derived(sited?.boxes ?? areasOf(layout, form));
const isReady = $derived(width > 0 && !awaitsSiteView(session.topology));
const indexOf = $derived(new Map(members.map((member, index) => [member.id, index])));
const pad = $derived((form === "phone" ? 52 : WATER_PAD) * layout.scale);
const markScale = $derived(
  form === "hero"
    ? 1.5
    : form === "large"
      ? Math.min(width / 400, 1.15)
      : wideForm
        ? 1
        : form === "phone"
          ? 0.9
          : 0.7,
);

const groups = $derived(session.connectivity.groups);
const quorumGroup = $derived(session.connectivity.quorumGroup);
const walls = $derived.by(
  withStableIdentity(() =>
    sited
      ? []
      : wallsBetween(
          layout,
          groups.map((group) => group.indexes),
        ),
  ),
);
/** A request on or beyond a wall would seem to belong to the other side. */
const wallAreas = $derived(
  walls
    .flatMap(({ points }) => points.filter((_, at) => at % 5 === 0))
    .map(({ x, y }) => ({ left: x - 16, right: x + 16, top: y - 16, bottom: y + 16 })),
);
const wallScale = $derived(form === "strip" ? 0.72 : 1);
/** The quorum's area is filled. Each group outside the quorum is only outlined. */
const shores = $derived.by(
  withStableIdentity(() =>
    [
      ...(quorumGroup === null ? [] : [quorumGroup]),
      ...groups.filter(({ indexes }) => !indexes.some((index) => quorumGroup?.indexes.includes(index))),
    ]
      .map((group) => ({
        key: group.indexes.join(" "),
        quorum: group === quorumGroup,
        places: group.indexes
          .filter((index) => members[index]!.isUp && members[index]!.isVoter)
          .map((index) => layout.places[index]!),
      }))
      .filter((shore) => shore.places.length > 0),
  ),
);
/** The positions of the majority that the open answer refers to. */
const askedPlaces = $derived.by(
  withStableIdentity(() =>
    (session.questions.majority?.members ?? []).flatMap((id) => layout.places[indexOf.get(id) ?? -1] ?? []),
  ),
);
const waterLabel = $derived.by(() => {
  const water = shores.find((shore) => shore.quorum);
  if (!wideForm || walls.length === 0 || !water || !quorumGroup || members.length > 5) return null;
  const text = page.text.stage.waterLabel(quorumGroup.indexes.length, session.connectivity.voterCount);
  const place = waterLabelPlace(
    { places: water.places, pad, labelWidth: axisWordWidth(text) },
    layout,
    walls,
  );
  return place && { ...place, text };
});

// The state of links changes seldom, the messages on them change all the time: the two are derived
// separately.
const links = $derived.by(
  withStableIdentity(() =>
    members.flatMap((a, aIndex) =>
      members.slice(aIndex + 1).map((b, offset) => ({
        key: `${a.id} ${b.id}`,
        a: a.name,
        b: b.name,
        from: layout.places[aIndex]!,
        to: layout.places[aIndex + 1 + offset]!,
        state: linkState(cuts, a.id, b.id),
        quality: faultBetween({ troubles }, a.id, b.id),
        dead: [a, b].some(({ isUp, isPaused }) => !isUp && !isPaused),
        isPartitioned: !groups.some(({ indexes }) =>
          [aIndex, aIndex + 1 + offset].every((at) => indexes.includes(at)),
        ),
      })),
    ),
  ),
);
const singleCuts = $derived(links.filter(({ state, isPartitioned }) => state === "cut" && !isPartitioned));
/** For each link, whether messages are on it now. */
const active = $derived.by(
  withStableIdentity(() => {
    const busy = new Set(
      session.frame.flights
        .filter((flight) => !flight.dropped)
        .flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]),
    );
    return links.map(({ key }) => busy.has(key));
  }),
);

const bundles = $derived(
  session.tooFast
    ? []
    : bundleFlights(session.frame.flights).flatMap((bundle) => {
        const [a, b] = [indexOf.get(bundle.lead.from) ?? -1, indexOf.get(bundle.lead.to) ?? -1];
        if (sites && sited) {
          const way = sites.wayOf(sited, a, b);
          return way === null ? [] : [{ ...bundle, ...way, stopAt: bundle.lead.dropped ? 0.3 : 1 }];
        }
        const [from, to] = [layout.places[a], layout.places[b]];
        if (from === undefined || to === undefined) return [];
        return [
          { ...bundle, from, to, stopAt: bundle.lead.dropped ? stopShare(from, to, walls, layout) : 1 },
        ];
      }),
);

/** While the visitor steps, only the step's own messages are large and labelled. */
const isAside = (flight: Flight) => session.step !== null && !belongsTo(flight, session.step.event);

const labels = $derived.by(() => {
  const nowMs = session.now();
  // The intro speaks of elections and heartbeats, and does not explain entries.
  const isUnexplained = ({ kind }: Flight) => session.firstRun.active && kind.startsWith("append");
  const wanted = bundles.flatMap(({ key, lead, from, to, stopAt }) => {
    const text = labelOf(lead, page.text.stage.labels);
    if (text === null || form === "strip" || isAside(lead) || isUnexplained(lead)) return [];
    const progress = Math.min(stopAt, pausedProgress(flightProgress(lead, nowMs)));
    return {
      key,
      text,
      sentAtMs: lead.sentAtMs,
      ...flightPose(from, to, progress, { ...layout, laneOffset: 28 }),
    };
  });
  return new Map(withoutOverlaps(wanted).map(({ key, text }) => [key, text]));
});

const entering = spreadOverFrames<(typeof bundles)[number]>(NEW_MARKS_PER_FRAME);
/** Entries are drawn above heartbeats, so that their labels stay readable. */
const layerOf = ({ count, lead: { summary } }: (typeof bundles)[number]): number =>
  Number(count === 1 && typeof summary !== "string" && summary.entryCount > 0);
const drawnBundles = $derived(
  (session.still ? bundles : entering(bundles)).toSorted((a, b) => layerOf(a) - layerOf(b)),
);

let svg: SVGSVGElement | undefined = $state();

/**
 * Each member is first drawn in a task of its own, so that a slow phone can handle touch input between them.
 */
let drawnCount = $state(0);
$effect(() => {
  if (width > 0 && drawnCount < members.length) inNextTask(() => drawnCount++);
});
</script>

<section
  class="stage can-shrink relative clips on-panel"
  class:reported={session.isOnlyWatched}
  class:knife={panels.tool === "knife"}
  aria-label={run === undefined ? page.text.stage.label : page.text.about(page.text.stage.label, run)}
  bind:clientWidth={width}
  bind:clientHeight={height}>
  <svg {width} {height} viewBox="0 0 {Math.max(width, 1)} {Math.max(height, 1)}" bind:this={svg}>
    <defs>
      <HatchPattern id="hatch" />
      <linearGradient id="tail" gradientUnits="userSpaceOnUse" x1="-26" y1="0" x2="0" y2="0">
        <stop offset="0" class="tail-far" /><stop offset="1" class="tail-near" />
      </linearGradient>
    </defs>
    {#if sites && sited && isReady}<sites.SiteGround layout={sited} />{:else if isReady}
      {#each shores as shore (shore.key)}{#if !shore.quorum}<QuorumArea
            places={shore.places}
            {pad}
            quorum={false} />{/if}{/each}
      {#each shores as shore (shore.key)}{#if shore.quorum && askedPlaces.length === 0}<QuorumArea
            places={shore.places}
            {pad}
            quorum={true} />{/if}{/each}
      {#if askedPlaces.length > 0}<g class="asked">
          <QuorumArea places={askedPlaces} {pad} quorum={true} />
        </g>{/if}
      {#if waterLabel}<text class="note" x={waterLabel.x} y={waterLabel.y + 4} text-anchor="middle">
          {waterLabel.text}
        </text>{/if}
      {#each links as link, at (link.key)}<Link {link} active={active[at] ?? false} {layout} />{/each}
      {#each singleCuts as { key, from, to } (key)}
        <CutWall
          {from}
          {to}
          {layout}
          label={singleCuts.length <= LABELLED_CUTS_MAX && form !== "strip" ? page.text.stage.cut : null} />
      {/each}
      {#each walls as { path } (path)}
        <g class="wall" aria-hidden="true">
          <path class="wall-knock" d={path} stroke-width={20 * wallScale} />
          <path class="wall-bed" d={path} stroke-width={12 * wallScale} />
          <path
            class="wall-tick"
            d={path}
            stroke-width={12 * wallScale}
            stroke-dasharray="{2.2 * wallScale} {5 * wallScale}" />
        </g>
      {/each}
    {/if}
    {#if isReady}
      {#if wideForm}<ClientBox {layout} {areas} {width} {height} />{/if}
      {#if wideForm || form === "phone"}<RequestBubbles
          {layout}
          areas={[...areas, ...wallAreas]}
          {width}
          height={box.height} />{/if}
      {#each drawnBundles as bundle (bundle.key)}
        <Message
          flight={bundle.lead}
          count={bundle.count}
          label={labels.get(bundle.key)}
          from={bundle.from}
          to={bundle.to}
          discRadius={sited ? 0 : layout.discRadius}
          scale={sited ? 0 : layout.scale}
          stopAt={bundle.stopAt}
          isBare={isAside(bundle.lead)}
          markScale={markScale * (session.step === null ? 1 : isAside(bundle.lead) ? 0.7 : 1.2)} />
      {/each}
      {#each session.members as member, index (member.id)}{#if index < drawnCount}<MemberGlyph
            {member}
            {index}
            {layout}
            {form} />{/if}{/each}
      {#if session.write.shown}<WriteCopies write={session.write.shown} {layout} />{/if}
      {#if svg && form !== "hero"}<StageStroke {layout} {sited} {svg} />{/if}
    {/if}
  </svg>
  {#if panels.tool === "knife"}<KnifeHint />{/if}
  <!-- These layouts have no account that counts the disks. -->
  {#if session.write.shown && (form === "strip" || form === "embed")}<div class="gauge">
      <DiskGauge write={session.write.shown} small />
    </div>{/if}
  {#if width > 0}{@render children?.(layout, { width, height })}{/if}
</section>

<style>
.stage {
  min-height: 0;
}
svg {
  position: absolute;
  inset: 0;
  touch-action: pinch-zoom;
  user-select: none;
}
.gauge {
  position: absolute;
  left: 12px;
  top: 10px;
  pointer-events: none;
}
.wall {
  pointer-events: none;
  animation: appear var(--d-slow) var(--e-inout);
}
@keyframes appear {
  from {
    opacity: 0;
  }
}
.asked :global(.water-line) {
  stroke: var(--accent);
}
.reported svg {
  pointer-events: none;
}
.knife svg {
  cursor: crosshair;
}
.knife svg :global(.hit) {
  pointer-events: none;
}
</style>
