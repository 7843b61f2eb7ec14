<script lang="ts">
// Draws a lesson's members in one row, with the network between them. A box surrounds each group of members: a
// site, or one side of a partition.
import type { MemberId } from "#core/base/ids.ts";
import type { ElectionLine } from "#core/cluster/account/lines.ts";
import { splitLeaders } from "#core/cluster/frame/reading.ts";
import { roundTripMs } from "#core/cluster/sites/sites.ts";
import { getPanels } from "#web/watch/panels.svelte.ts";
import { getSession } from "#web/watch/session.svelte.ts";
import type { LearnStrings } from "../en.ts";
import { voteOf } from "./ballot.ts";
import type { MemberGroup } from "./groups.ts";
import { placesOf, type RowLayout } from "./row_layout.ts";
import RowLinks from "./RowLinks.svelte";
import RowMember from "./RowMember.svelte";

interface Props {
  readonly groups: readonly MemberGroup[];
  readonly layout: RowLayout;
  /** The votes to show under the members. */
  readonly ballot?: readonly ElectionLine[];
  /** Whether members are drawn as servers with their data, without roles or terms. */
  readonly isPlain?: boolean;
  /** Whether members and sites open the playground's menus. */
  readonly hasMenus?: boolean;
  /** Members that are cut off, but keep their place in the row. Each gets a dashed outline. */
  readonly isolated?: readonly MemberId[];
  readonly text: LearnStrings;
}
let { groups, layout, ballot = [], isPlain = false, hasMenus = true, isolated = [], text }: Props = $props();
const session = getSession();
const panels = getPanels();

/** In the compact layout, a box that is narrower than this has room for the site's name only. */
const NOTE_WIDTH_MIN = 120;

const { frame } = $derived(session);
/** The x coordinate of each member. */
const xs = $derived(placesOf(groups, layout));
const membersWithSites = $derived(
  groups.flatMap(({ members, site }) => members.map((member) => ({ member, site }))),
);

/** The note beside a site's name: why it does not serve, or else its round-trip time to the first site. */
function noteOn({ site, state }: MemberGroup): string {
  if (state !== "quorum") return text.picture[state];
  const firstSite = groups[0]!.site!;
  if (site === firstSite) return "";
  return text.picture.distance(roundTripMs(frame.layout!, firstSite, site!), firstSite);
}

function hasSplitBrainLeader({ members }: MemberGroup): boolean {
  return splitLeaders(frame).some((leader) => members.includes(leader));
}

function openSiteMenu(site: string, button: HTMLElement): void {
  const { left, bottom } = button.getBoundingClientRect();
  panels.openMenu({ kind: "site", a: site, x: left, y: bottom });
}
</script>

{#snippet siteLabel(group: MemberGroup, width: number)}
  <b class="nowrap">{text.picture.site(group.site!)}</b>
  {#if !layout.isCompact || width >= NOTE_WIDTH_MIN}<span class="muted nowrap">{noteOn(group)}</span>{/if}
{/snippet}

<div class="relative" class:compact={layout.isCompact}>
  {#each groups as group, groupIndex (groupIndex)}
    {@const { left, right } = layout.boxes[groupIndex]!}
    <div
      class="box {group.state}"
      class:split={hasSplitBrainLeader(group)}
      style:left="{left}px"
      style:width="{right - left}px">
      {#if group.site !== null && hasMenus}
        <button
          type="button"
          class="site hstack wrap baseline"
          aria-haspopup="menu"
          data-site={group.site}
          disabled={group.state === "empty"}
          onclick={(event) => openSiteMenu(group.site!, event.currentTarget)}>
          {@render siteLabel(group, right - left)}
        </button>
      {:else if group.site !== null}
        <p class="site hstack wrap baseline">{@render siteLabel(group, right - left)}</p>
      {/if}
    </div>
  {/each}
  {#each isolated as id (id)}
    <div
      class="box wall"
      style:left="{xs.get(id)! - layout.slotWidth / 2}px"
      style:width="{layout.slotWidth}px">
    </div>
  {/each}
  <svg class="relative click-through full-width" height={layout.height}>
    <RowLinks {groups} {xs} {layout} {isolated} text={text.picture} />
    {#each membersWithSites as { member, site } (member.id)}
      <RowMember
        vote={voteOf(ballot, member.id)}
        isIsolated={isolated.includes(member.id)}
        hasMenu={hasMenus}
        x={xs.get(member.id)!}
        {isPlain}
        {member}
        {site}
        {layout}
        text={text.picture} />
    {/each}
  </svg>
</div>

<style>
.box {
  position: absolute;
  inset-block: 0;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-lg);
  transition: background var(--d-slow);
}
.quorum {
  border-color: var(--water-line);
  background: var(--water);
}
.split {
  border-color: var(--violation);
  background: var(--violation-wash);
}
.down {
  background: var(--page);
}
.empty {
  border-style: dashed;
}
.wall {
  border: 2px dashed var(--ink-2);
  background: var(--panel);
}
.site {
  column-gap: var(--s-6);
  padding: var(--s-12) 0 0 var(--s-12);
}
.site span {
  font-size: var(--t-md);
}
svg :global(.member.clickable) {
  pointer-events: auto;
}
.compact .site {
  padding: var(--s-6) 0 var(--s-2) var(--s-6);
}
.compact .site span {
  font-size: var(--t-mark);
}
</style>
