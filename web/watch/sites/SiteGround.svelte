<script lang="ts">
// The background of a multi-site stage: a box for each site and a link between each pair. Those in the quorum
// are shaded. Clicking a site's name or a link opens its menu.
import { shortcutKey } from "#web/kit/shortcuts.ts";
import { areSitesCut, siteCommands } from "#core/cluster/sites/site_commands.ts";
import { roundTripMs } from "#core/cluster/sites/sites.ts";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { fitLabel, wordWidth } from "#web/kit/geometry/text_fit.ts";
import { middleOf, type SiteBox, type SitedLayout } from "./site_layout.ts";
import { isSingleKey } from "../actions/keyboard.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";
import { getPanels } from "../panels.svelte.ts";
import { siteMenu, type SiteTarget } from "./site_actions.ts";
import { siteFacts, siteText } from "./site_facts.ts";
import { untrack } from "svelte";

let { layout }: { layout: SitedLayout } = $props();
const page = getPage();
const session = getSession();
const panels = getPanels();
const text = $derived(siteText(page.language));
const facts = $derived.by(withStableIdentity(() => siteFacts(session.frame)));
const isFlat = $derived(layout.headHeight < 30);
const channelWidth = $derived(Math.max(12, 22 * layout.scale));
const wallReach = $derived(Math.max(11, 32 * layout.scale));

const trunks = $derived(
  layout.trunks.map(({ a, b, from, to }) => {
    const { topology } = session;
    const cluster = {
      ...topology,
      members: topology.members.map((member) => ({ ...member, state: "running" })),
    };
    const ends = [a.name, b.name];
    const isCut = areSitesCut(cluster, a.name, b.name);
    const isPartlyCut =
      !isCut && siteCommands(cluster, { kind: "healSites", a: a.name, b: b.name }).length > 0;
    const ms = roundTripMs(topology.layout!, a.name, b.name);
    const isLeaders = facts.leader === null || ends.includes(facts.leader.site);
    const angle = Math.atan2(to.y - from.y, to.x - from.x);
    const isLevel = Math.abs(to.y - from.y) < 1;
    // With four or five sites, links cross in the middle, so their labels move towards one end.
    const share = layout.boxes.length > 3 && !isLevel ? 0.3 : 0.5;
    const middle = { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
    const side = isLevel ? 0 : middle.x < layout.centre.x ? -1 : 1;
    const clearance = isCut ? wallReach + 6 : channelWidth / 2 + (isLevel ? 6 : 12);
    const [centreA, centreB] = [middleOf(a), middleOf(b)];
    return {
      target: { a: a.name, b: b.name },
      path: `M${from.x} ${from.y}L${to.x} ${to.y}`,
      channel: `M${centreA.x} ${centreA.y}L${centreB.x} ${centreB.y}`,
      wall: `translate(${middle.x} ${middle.y}) rotate(${(angle * 180) / Math.PI})`,
      isCut,
      isDead: isCut || isPartlyCut || ends.some((site) => facts.down.includes(site)),
      isWet: !isCut && !facts.isSplit && isLeaders && ends.every((site) => facts.holding.includes(site)),
      isAwaited:
        !isCut &&
        isLeaders &&
        facts.leader?.waitMs === ms &&
        ends.every((site) => facts.holding.includes(site)),
      words: isCut ? text.cut : isPartlyCut ? text.partlyCut : text.ms(ms),
      label: { x: middle.x + side * clearance, y: middle.y + (isLevel ? -clearance : 4) },
      anchor: ["end", "middle", "start"][side + 1],
    };
  }),
);

/**
 * Among many sites, a label that would lie on a box is left out. The link's menu still has its round trip.
 */
function hasRoom({ label: { x, y }, words, anchor }: (typeof trunks)[number]): boolean {
  const width = wordWidth(words, 12);
  const left = anchor === "start" ? x : x - (anchor === "end" ? width : width / 2);
  return (
    layout.boxes.length <= 3 ||
    !layout.boxes.some(
      (box) => left < box.right && left + width > box.left && y > box.top && y - 10 < box.bottom,
    )
  );
}

/** Running members that have no contact with the others of their site. */
const islands = $derived(
  layout.boxes.flatMap(({ indexes }) => {
    const { groups, quorumGroup } = session.connectivity;
    const main = indexes.find((index) => quorumGroup?.indexes.includes(index)) ?? indexes[0]!;
    const mainland = groups.find((group) => group.indexes.includes(main));
    return indexes
      .filter((index) => !mainland?.indexes.includes(index))
      .map((index) => layout.places[index]!);
  }),
);

function titleOf({ name, left, right }: SiteBox, taken: number): string {
  const room = right - left - 18 - taken;
  return wordWidth(text.site(name), 14) <= room
    ? text.site(name)
    : fitLabel(name, Math.max(2, Math.floor(room / 8)));
}

const menuOf = (target: SiteTarget, frame = untrack(() => session.frame)) => siteMenu(frame, target, page);

/** A press or Enter opens the menu, and the key of one of its rows acts at once. */
function opens(target: SiteTarget) {
  const open = (event: Event, x: number, y: number) => {
    event.preventDefault();
    event.stopPropagation();
    panels.openMenu({ kind: "site", ...target, x, y });
  };
  const press = (event: MouseEvent) => open(event, event.clientX, event.clientY);
  const onkeydown = (event: KeyboardEvent & { currentTarget: Element }) => {
    const { right, top } = event.currentTarget.getBoundingClientRect();
    if (event.key === "Enter" || event.key === " ") return open(event, right, top);
    const row = menuOf(target)?.rows.find(({ key }) => key === shortcutKey(event).toUpperCase());
    if (row === undefined || !isSingleKey(event, page)) return;
    event.stopPropagation();
    if (!event.repeat) {
      page.act(
        session.operator.choose((frame) => menuOf(target, frame)?.rows.find(({ key }) => key === row.key)),
      );
    }
  };
  return {
    role: "button",
    tabindex: 0,
    "aria-haspopup": "menu" as const,
    onclick: press,
    oncontextmenu: press,
    onkeydown,
  };
}
</script>

{#each trunks as { channel, isWet }, at (at)}
  {#if isWet}<path class="bank" d={channel} stroke-width={channelWidth + 2} />{/if}
{/each}
{#each layout.boxes as { name, left, top, right, bottom } (name)}
  <rect
    class="site"
    class:wet={facts.holding.includes(name)}
    class:split={facts.isSplit && facts.holding.includes(name)}
    class:down={facts.down.includes(name)}
    x={left}
    y={top}
    width={right - left}
    height={bottom - top}
    rx={isFlat ? 8 : 14} />
{/each}
{#each trunks as trunk, at (at)}
  {#if trunk.isWet}<path class="channel" d={trunk.path} stroke-width={channelWidth} />{/if}
  <g
    class="control"
    aria-label="{text.link(trunk.target.a, trunk.target.b)}, {trunk.words}"
    data-trunk="{trunk.target.a} {trunk.target.b}"
    data-cut={trunk.isCut}
    {...opens(trunk.target)}>
    <path class="trunk" class:dead={trunk.isDead} d={trunk.path} />
    <path class="hit" d={trunk.path} />
    {#if trunk.isCut}
      <g transform={trunk.wall}>
        <path class="wall-bed" d="M0 {-wallReach}V{wallReach}" stroke-width="11" />
        <path class="wall-tick" d="M0 {-wallReach}V{wallReach}" stroke-width="11" stroke-dasharray="2.2 5" />
      </g>
    {:else if hasRoom(trunk)}
      <text class="trip halo" class:bold={trunk.isAwaited} {...trunk.label} text-anchor={trunk.anchor}>
        {trunk.words}
      </text>
    {/if}
  </g>
{/each}
{#each islands as { x, y }, at (at)}<circle
    class="island"
    cx={x}
    cy={y}
    r={layout.discRadius + 15 * layout.scale} />{/each}
{#each layout.boxes as box (box.name)}
  {@const isDown = facts.down.includes(box.name)}
  {@const y = box.top + layout.headHeight / 2 + 2}
  {@const width = box.right - box.left}
  {@const saysDown = isDown && width > 125}
  <g
    class="control"
    aria-label={isDown ? `${text.site(box.name)}, ${text.down}` : text.site(box.name)}
    data-site={box.name}
    data-down={isDown}
    {...opens({ a: box.name })}>
    <rect class="hit" x={box.left} y={box.top} {width} height={Math.max(layout.headHeight, 44)} rx="8" />
    <text class="title" class:flat={isFlat} x={box.left + 11} y={y + 4.5}>
      {titleOf(box, saysDown ? 60 : 16)}{#if saysDown}<tspan class="state" dx="7">{text.down}</tspan>{/if}
    </text>
    <path class="dots" d="M{box.right - 23} {y}h12" />
  </g>
{/each}

<style>
.site {
  fill: var(--panel);
  stroke: var(--line-strong);
  transition: fill var(--d-base);
}
.wet {
  fill: var(--water);
  stroke: var(--water-line);
}
.split {
  fill: var(--violation-wash);
  stroke: var(--violation);
}
.down {
  fill: var(--page);
}
.bank {
  stroke: var(--water-line);
}
.channel {
  stroke: var(--water);
  stroke-linecap: square;
}
.trunk {
  stroke: var(--link-active);
}
.dead {
  stroke: var(--ink-4);
  stroke-dasharray: 2 5;
}
.island {
  fill: var(--panel);
  stroke: var(--wall);
  stroke-width: 4;
  stroke-dasharray: 1.5 4;
}
.control {
  cursor: pointer;
  outline: none;
}
path.hit {
  stroke: transparent;
  stroke-width: var(--hit);
}
.control:hover path.hit,
.control:focus-visible path.hit {
  stroke: var(--accent);
  stroke-opacity: 0.14;
}
.control:focus-visible rect.hit,
.control:focus-visible .trunk {
  stroke: var(--focus);
  stroke-width: 2;
}
.title {
  font-size: var(--t-md);
  font-weight: 700;
}
.flat {
  font-size: var(--t-xs);
}
.state,
.trip {
  font-size: var(--t-xs);
  font-weight: var(--w-regular);
  fill: var(--ink-3);
}
.trip.bold {
  font-weight: 700;
  fill: var(--ink);
}
.dots {
  stroke: var(--ink-3);
  stroke-width: 2.6;
  stroke-linecap: round;
  stroke-dasharray: 0 5.5;
}
.control:hover .dots {
  stroke: var(--accent);
}
</style>
