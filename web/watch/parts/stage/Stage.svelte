<script lang="ts">
// The main cluster view: members on a ring, their links, messages in flight, partition lines ("walls") and
// the shaded quorum area ("water"). A member's marks about a peer are drawn at that peer's angle on the ring.
import type { Snippet } from "svelte";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { bundleFlights, stopShare } from "#web/kit/geometry/flight.ts";
import {
  type RingLayout,
  ringLayout,
  stageBox,
  type StageForm,
  WATER_PAD,
} from "#web/kit/geometry/ring_layout.ts";
import type { Flight } from "#core/cluster/frame/frame.ts";
import { inNextTask } from "#web/base/next_task.ts";
import { getSession } from "#web/watch/state/session.ts";
import { awaitsSiteView, siteViewFor } from "#web/watch/drawings/sites/site_view.svelte.ts";
import { bySite } from "#core/cluster/sites/sites.ts";
import DiskGauge from "#web/watch/drawings/ring/DiskGauge.svelte";
import { fewAtOnce } from "#web/watch/model/message_sampling.ts";
import { partitionWalls, stageLinks } from "#web/watch/drawings/geometry/stage_links.ts";
import Link from "./Link.svelte";
import MemberGlyph from "./MemberGlyph.svelte";
import Message from "./Message.svelte";
import QuorumArea from "#web/kit/QuorumArea.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import HatchPattern from "#web/kit/HatchPattern.svelte";
import { belongsTo } from "./step_messages.ts";
import { ownRequests } from "./client_boxes.ts";
import MemberClients from "./MemberClients.svelte";
import SideClients from "./SideClients.svelte";
import { terminalClients } from "./terminal_clients.ts";
import KnifeHint from "./KnifeHint.svelte";
import { shownClients } from "./shown_clients.ts";
import { stageFacts } from "./stage_facts.ts";
import StageStroke from "./StageStroke.svelte";
import WriteCopies from "./WriteCopies.svelte";
import { placeWords, roomForClients } from "#web/watch/drawings/words/place_words.ts";
import StageWords from "#web/watch/drawings/words/StageWords.svelte";
import { pageMeasure } from "#web/watch/drawings/words/measure_text.svelte.ts";
import type { Ground, StageFacts, Word } from "#web/watch/drawings/words/word.ts";

interface Props {
  form: StageForm;
  /** The name of this run, where two are shown. */
  run?: string;
  /** A log in view shows what is stored. Without one, each disc has its copy of the newest write. */
  hasLog?: boolean;
  /** Overlays, such as the intro. */
  children?: Snippet<[RingLayout, { width: number; height: number; words: readonly Word[] }]>;
}
let { form, run, hasLog = true, children }: Props = $props();

const page = getPage();
const session = getSession();
const { display, firstRun, newestWrite, operator, panels, questions } = session;
let width = $state(0);
let height = $state(0);

const wideForm = $derived(form === "tablet" || form === "large");
const { members } = $derived(display.topology);
const outside = $derived(members.flatMap(({ isVoter }, index) => (isVoter ? [] : [index])));
const box = $derived(stageBox(form, { width, height }));
const sites = $derived(siteViewFor(display.topology));
/**
 * The layout of a cluster with sites, whose boxes and links take the place of the ring's links, water and
 * walls.
 */
const sited = $derived.by(
  withStableIdentity(() => {
    if (sites === null) return null;
    const indexes = bySite(display.topology.layout!, members).map((site) => ({
      name: site.name,
      indexes: site.members.map((member) => members.indexOf(member)),
    }));
    return sites.siteLayout(indexes, box);
  }),
);
const memberClients = $derived(
  display.frame.reported?.clients ?? terminalClients(display.moment, session.clients.watches),
);
/** The ring makes room for the first box of clients. It keeps that room, or it would jump with every client. */
let hasHadClients = false;
const roomBelow = $derived.by(() => {
  hasHadClients ||= memberClients.size > 0;
  return hasHadClients ? roomForClients(box, members.length) : 0;
});
const layout = $derived.by(
  withStableIdentity(
    (): RingLayout =>
      sited ?? ringLayout(members.length, { ...box, height: box.height - roomBelow }, new Set(outside)),
  ),
);
const siteMarks = $derived.by(
  withStableIdentity(() => {
    if (sites === null || sited === null) return null;
    const facts = sites.siteFacts(display.frame);
    return sites.siteMarks(sited, { topology: display.topology, facts, text: sites.siteText(page.language) });
  }),
);
const isReady = $derived(width > 0 && !awaitsSiteView(display.topology));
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

const groups = $derived(display.connectivity.groups);
const quorumGroup = $derived(display.connectivity.quorumGroup);
const walls = $derived.by(
  withStableIdentity(() => (sited ? [] : partitionWalls(layout, display.connectivity))),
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
    (questions.majority?.members ?? []).flatMap((id) => layout.places[indexOf.get(id) ?? -1] ?? []),
  ),
);
const quorum = $derived.by(() => {
  if (!wideForm || walls.length === 0 || quorumGroup === null || members.length > 5) return null;
  const { indexes } = quorumGroup;
  return {
    text: page.text.stage.waterLabel(indexes.length, display.connectivity.voterCount),
    members: indexes,
  };
});

// The state of links changes seldom, the messages on them change all the time: the two are derived
// separately.
const links = $derived.by(
  withStableIdentity(() => (sited ? null : stageLinks(display.topology, layout, walls))),
);
const traffic = $derived.by(
  withStableIdentity(() => {
    const flying = display.frame.flights.filter((flight) => !flight.dropped);
    const used = new Set(flying.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
    const level = display.tooFast || display.isCrowded ? "busy" : "active";
    return (links ?? []).map(({ key }) => (used.has(key) ? level : "none"));
  }),
);

const copiedWrite = $derived(hasLog ? null : newestWrite.shown);
const thinOut = fewAtOnce();
/** The messages that a viewer can follow. */
const flights = $derived(display.tooFast ? [] : thinOut(display.frame.flights, display.isCrowded));
const bundles = $derived(
  bundleFlights(flights).flatMap((bundle) => {
    const [a, b] = [indexOf.get(bundle.lead.from) ?? -1, indexOf.get(bundle.lead.to) ?? -1];
    if (sites && sited) {
      const way = sites.wayOf(sited, a, b);
      return way === null ? [] : [{ ...bundle, ...way, stopAt: bundle.lead.dropped ? 0.3 : 1 }];
    }
    const [from, to] = [layout.places[a], layout.places[b]];
    if (from === undefined || to === undefined) return [];
    return [{ ...bundle, from, to, stopAt: bundle.lead.dropped ? stopShare(from, to, walls, layout) : 1 }];
  }),
);

/** While the visitor steps, only the step's own messages are large and labelled. */
const isAside = (flight: Flight) => display.step !== null && !belongsTo(flight, display.step.event);

/** Entries are drawn above heartbeats. */
const layerOf = ({ lead: { summary } }: (typeof bundles)[number]): number =>
  Number(typeof summary !== "string" && summary.entryCount > 0);
const drawnBundles = $derived(bundles.toSorted((a, b) => layerOf(a) - layerOf(b)));

function hasLabel(flight: Flight): boolean {
  // The intro speaks of elections and heartbeats, and does not explain entries.
  const isUnexplained = firstRun.active || display.isCrowded;
  return !isAside(flight) && !(isUnexplained && flight.kind.startsWith("append"));
}

const clients = $derived.by(withStableIdentity(() => (wideForm ? shownClients(session, width) : [])));
// The words are placed again only when one of these two changes.
const facts = $derived.by(
  withStableIdentity((): StageFacts => {
    const { frame } = display;
    const requests = wideForm || form === "phone" ? ownRequests(display.requests, frame) : [];
    const shown = {
      form,
      links,
      requests,
      text: page.text,
      flights: flights.filter(hasLabel),
      write: copiedWrite,
      clients: memberClients,
    };
    return {
      ...stageFacts(frame, shown),
      quorum,
      clients: clients.map(({ who, caption }) => ({ who, caption })),
    };
  }),
);
const ground = $derived.by(
  withStableIdentity((): Ground => {
    const shortWalls = links?.flatMap(({ wall }) => wall ?? []) ?? [];
    return { ...box, layout, walls, shortWalls, sites: siteMarks };
  }),
);
const measure = pageMeasure(page);
const words = $derived.by(
  withStableIdentity(() => (isReady ? placeWords(facts, ground, measure.current) : [])),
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
  class={[
    "stage can-shrink relative clips on-panel",
    { reported: display.isOnlyWatched, knife: panels.tool === "knife" },
  ]}
  aria-label={run === undefined ? page.text.stage.label : page.text.about(page.text.stage.label, run)}
  bind:clientWidth={width}
  bind:clientHeight={height}>
  <!-- Without a role, Orca takes the drawing for another document, and is silent on entering and leaving it. -->
  <svg role="none" {width} {height} viewBox="0 0 {Math.max(width, 1)} {Math.max(height, 1)}" bind:this={svg}>
    <defs>
      <HatchPattern id="hatch" />
      <linearGradient id="tail" gradientUnits="userSpaceOnUse" x1="-26" y1="0" x2="0" y2="0">
        <stop offset="0" class="tail-far" /><stop offset="1" class="tail-near" />
      </linearGradient>
    </defs>
    {#if sites && sited && siteMarks && isReady}<sites.SiteGround
        layout={sited}
        marks={siteMarks}
        frame={display.frame}
        connectivity={display.connectivity}
        onmenu={(target) => panels.openMenu({ kind: "site", ...target })}
        onrow={(find) => page.act(operator.choose(find))} />{:else if isReady}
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
      {#each links ?? [] as link, at (link.key)}<Link
          {link}
          traffic={traffic[at] ?? "none"}
          {layout} />{/each}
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
      <SideClients {clients} {words} {layout} />
      {#each drawnBundles as bundle (bundle.key)}
        <Message
          flight={bundle.lead}
          count={bundle.count}
          from={bundle.from}
          to={bundle.to}
          discRadius={sited ? 0 : layout.discRadius}
          scale={sited ? 0 : layout.scale}
          stopAt={bundle.stopAt}
          isBare={isAside(bundle.lead)}
          markScale={markScale * (display.step === null ? 1 : isAside(bundle.lead) ? 0.7 : 1.2)} />
      {/each}
      {#each display.members as member, index (member.id)}{#if index < drawnCount}<MemberGlyph
            {member}
            {index}
            {layout}
            {form} />{/if}{/each}
      {#if copiedWrite}<WriteCopies write={copiedWrite} {layout} {words} />{/if}
      <StageWords {words} names={members.map(({ name }) => name)} />
      {#if svg && form !== "hero"}<StageStroke {layout} {sited} {svg} />{/if}
    {/if}
  </svg>
  {#each words.filter(({ kind }) => kind === "clients") as word (word.key)}
    {const member = $derived(members[word.member!])}
    {const clients = $derived(member && memberClients.get(member.id))}
    {#if member && clients}<MemberClients {clients} member={member.name} {word} />{/if}
  {/each}
  {#if panels.tool === "knife"}<KnifeHint />{/if}
  <!-- These layouts have no account, and perhaps no log, that counts the disks. Sites leave no corner free. -->
  {#if copiedWrite && !sited && (form === "strip" || form === "embed")}<div class="gauge">
      <DiskGauge write={copiedWrite} small />
    </div>{/if}
  {#if width > 0}{@render children?.(layout, { width, height, words })}{/if}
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
