<script lang="ts">
// Draws a lesson's members in one row, with the network between them. A box surrounds each group of members: a
// site, or one side of a partition.
import type { MemberId } from "#core/base/ids.ts";
import type { ElectionLine } from "#core/cluster/account/lines.ts";
import { splitLeaders } from "#core/cluster/frame/reading.ts";
import { roundTripMs } from "#core/cluster/sites/sites.ts";
import type { Snippet } from "svelte";
import type { ClusterFrame, HostedMember } from "#core/cluster/frame/frame.ts";
import type { LearnStrings } from "../en.ts";
import { voteOf } from "./ballot.ts";
import type { MemberGroup } from "./groups.ts";
import type { SceneLayout } from "./scene_layout.ts";
import RowLinks from "./RowLinks.svelte";
import RowMember, { type ClientChoice } from "./RowMember.svelte";
import { getSession } from "#web/watch/state/session.ts";

interface Props {
  readonly frame: ClusterFrame;
  readonly layout: SceneLayout;
  readonly choice: ClientChoice | null;
  /** The messages, which are drawn over the members. */
  readonly children: Snippet;
  /** The votes to show under the members. */
  readonly ballot?: readonly ElectionLine[];
  /** Whether members are drawn as servers with their data, without roles or terms. */
  readonly isPlain?: boolean;
  /** Whether members and sites open the playground's menus. */
  readonly hasMenus?: boolean;
  /** Members that are cut off, but keep their place in the row. Each gets a dashed outline. */
  readonly isolated?: readonly MemberId[];
  readonly steppedDown: readonly MemberId[];
  readonly text: LearnStrings;
}
let {
  frame,
  choice,
  children,
  layout,
  ballot = [],
  isPlain = false,
  hasMenus = true,
  isolated = [],
  steppedDown,
  text,
}: Props = $props();
const { panels } = getSession();

/** The widths that a site's box needs for its whole note, and for the word "Site" beside a short one. */
const WIDTHS_MIN = { compact: { note: 128, word: 100 }, wide: { note: 170, word: 110 } };

const { groups, xs } = $derived(layout);
const widthsMin = $derived(WIDTHS_MIN[layout.isCompact ? "compact" : "wide"]);
const membersWithSites = $derived(
  groups.flatMap(({ members, site }) => members.map((member) => ({ member, site }))),
);

/** The note beside a site's name: why it does not serve, or else its round-trip time to the first site. */
function noteOn({ site, state }: MemberGroup, width: number): string {
  if (state !== "quorum") return width < widthsMin.word ? "" : text.picture[state];
  const firstSite = groups[0]!.site!;
  if (site === firstSite) return "";
  const ms = roundTripMs(frame.layout!, firstSite, site!);
  return width < widthsMin.note ? `${ms} ms` : text.picture.distance(ms, firstSite);
}

/** A film is behind the ballot, and a member has not voted before it has reached the ballot's term. */
function shownVoteOf({ id, view }: HostedMember) {
  return voteOf(
    ballot.filter(({ outcome }) => outcome.term <= (view?.term ?? 0)),
    id,
  );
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
  {const note = $derived(noteOn(group, width))}
  <b class="nowrap">{note && width < widthsMin.word ? group.site : text.picture.site(group.site!)}</b>
  <span class="muted nowrap">{note}</span>
{/snippet}

<div class={["relative no-shrink", { compact: layout.isCompact }]}>
  {#each groups as group, groupIndex (groupIndex)}
    {const { left, right } = $derived(layout.boxes[groupIndex]!)}
    <div
      class={["box", group.state, { split: hasSplitBrainLeader(group) }]}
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
      {:else if group.state === "noQuorum" && !isPlain}
        <p class="site hstack"><span class="muted nowrap">{text.picture.noQuorum}</span></p>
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
  <svg role="none" class="relative click-through full-width" height={layout.height}>
    <RowLinks {frame} {layout} {isolated} text={text.picture} />
    {#each membersWithSites as { member, site } (member.id)}
      <RowMember
        vote={shownVoteOf(member)}
        {frame}
        {choice}
        hasSteppedDown={steppedDown.includes(member.id)}
        isIsolated={isolated.includes(member.id)}
        hasMenu={hasMenus}
        x={xs.get(member.id)!}
        {isPlain}
        {member}
        {site}
        {layout}
        text={text.picture} />
    {/each}
    {@render children()}
  </svg>
</div>

<style>
svg {
  z-index: 1;
  display: block;
  overflow: visible;
}
.box {
  --ground: var(--panel);
  position: absolute;
  inset-block: 0;
  border: 1px solid var(--line-strong);
  border-radius: var(--r-lg);
  background: var(--ground);
}
.quorum {
  border-color: var(--water-line);
  --ground: var(--water);
}
.split {
  border-color: var(--violation);
  --ground: var(--violation-wash);
}
.down {
  --ground: var(--page);
}
.empty {
  border-style: dashed;
}
.wall {
  border: 2px dashed var(--ink-2);
}
.site {
  column-gap: var(--s-6);
  padding: var(--s-12) 0 0 var(--s-12);
}
/* A client's line passes behind these words. */
.site > :global(*) {
  z-index: 1;
  background: var(--ground);
  line-height: 1.1;
}
.site span {
  font-size: var(--t-md);
}
svg :global(.member.clickable) {
  pointer-events: auto;
}
.compact .site {
  flex-wrap: nowrap;
  column-gap: var(--s-4);
  padding: var(--s-4) 0 var(--s-6) var(--s-4);
}
.compact .site span {
  font-size: var(--t-mark);
}
</style>
