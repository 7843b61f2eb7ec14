<script lang="ts">
// Shows the quorum as one dot per voter, followed by a sentence. A divider separates partitions, and a
// capsule encloses each site.
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { isPredictable, quorumFact } from "#core/cluster/frame/situation.ts";
import { bySite, ONE_SITE } from "#core/cluster/sites/sites.ts";
import { isUp, isVoter, splitLeaders } from "#core/cluster/frame/reading.ts";
import { getSession } from "#web/watch/state/session.ts";
import { siteViewFor } from "#web/watch/drawings/sites/site_view.svelte.ts";
import RichText from "#web/kit/RichText.svelte";
import { getPage } from "#web/app/page.svelte.ts";

let { short = false }: { short?: boolean } = $props();
const page = getPage();
const { display, firstRun, stageLock } = getSession();
const fact = $derived.by(withStableIdentity(() => quorumFact(display.frame)));
const sites = $derived(siteViewFor(display.topology));
const siteLine = $derived.by(
  withStableIdentity(() => sites?.quorumLine(display.frame, fact, page.language) ?? null),
);

/** With more pips than this, a laptop's bar has no room for the long sentence in Chinese. */
const ROOMY_SIZE_MAX = 6;
/** A degraded or a large cluster has a short form, for a bar that has no room for more. */
const hasShortForm = $derived(
  siteLine === null &&
    (!fact.whole || fact.size > ROOMY_SIZE_MAX) &&
    fact.lostBecause !== "starting" &&
    !firstRun.active,
);

interface Pip {
  readonly name: string;
  readonly site: string;
  readonly x: number;
  readonly wallBefore: boolean;
  readonly kind: "up" | "outside" | "stopped" | "unheard";
}

const pips = $derived.by(
  withStableIdentity(() => {
    const { sides, quorumGroup } = display.connectivity;
    const groupOf = (index: number) => sides.findIndex((group) => group.indexes.includes(index));
    let x = sites ? 10 : 6;
    let siteBefore = "";
    const isSplit = splitLeaders(display.frame).length > 0;
    let before: number | null = null;
    const placed = bySite(display.topology.layout ?? ONE_SITE, display.members)
      .flatMap(({ name, members }) => members.map((member) => ({ site: name, member })))
      // Group the members by partition, so that one divider separates two sides.
      .sort(
        (a, b) => groupOf(display.members.indexOf(a.member)) - groupOf(display.members.indexOf(b.member)),
      );
    return placed.flatMap(({ site, member }): Pip[] => {
      const index = display.members.indexOf(member);
      // Members without a vote are not counted.
      if (!isSplit && !isVoter(display.frame, member)) return [];
      const wallBefore = before !== null && groupOf(index) !== groupOf(before);
      if (before !== null) x += (wallBefore ? 22 : 14) + (site === siteBefore ? 0 : 8);
      siteBefore = site;
      const kind = isUp(member)
        ? isSplit || quorumGroup?.indexes.includes(index)
          ? "up"
          : "outside"
        : member.state === "stopped" || member.state === "refused"
          ? "stopped"
          : "unheard";
      before = index;
      return [{ name: member.name, site, x, wallBefore, kind }];
    });
  }),
);
const width = $derived((pips[pips.length - 1]?.x ?? 0) + (sites ? 10 : 6));
/** Neighbouring pips of one site. */
const capsules = $derived.by(() => {
  const found: Pip[][] = [];
  for (const pip of sites === null ? [] : pips) {
    if (found.at(-1)?.[0]?.site === pip.site) found.at(-1)!.push(pip);
    else found.push([pip]);
  }
  return found;
});
</script>

<div class="quorum hstack gap-12 can-shrink clips" data-quorum={fact.lostBecause === null ? "held" : "lost"}>
  <svg {width} height="20" viewBox="0 0 {width} 20" aria-hidden="true">
    {#each capsules as own (own[0]!.name)}
      <rect
        class="capsule"
        x={own[0]!.x - 9}
        y="1"
        width={own.at(-1)!.x - own[0]!.x + 18}
        height="18"
        rx="6" />
    {/each}
    {#each pips as pip, at (pip.name)}
      {#if pip.wallBefore}<path class="wall" d="M{(pip.x + pips[at - 1]!.x) / 2} 2V18" />{/if}
      <circle class="pip {pip.kind}" cx={pip.x} cy="10" r="4.75" />
      {#if pip.kind === "stopped"}<path class="cross" d="M{pip.x - 1.9} 8.1l3.8 3.8m0-3.8l-3.8 3.8" />{/if}
    {/each}
  </svg>
  {#if stageLock.overlay.hidesQuorum || display.frame.plan.learner}
    <!-- The pips alone. A student's code may count in any way. -->
  {:else if short && !fact.isJoint}
    <b>{page.text.quorumShort(fact.needed, fact.size)}</b>
  {:else if !isPredictable(display.frame.plan) && !fact.isJoint}
    <span class="words whole-sentences"><b>{page.text.quorumShort(fact.needed, fact.size)}</b></span>
  {:else}
    {#if hasShortForm}<span class="brief words whole-sentences" aria-hidden="true">
        <RichText rich={page.text.quorumHolders(fact)} />
      </span>{/if}
    <span class="words whole-sentences"><RichText rich={siteLine ?? page.text.quorum(fact)} /></span>
  {/if}
</div>

<style>
.words {
  color: var(--ink-2);
}
.words :global(b) {
  color: var(--ink);
}
.brief {
  display: none;
}
@media (max-width: 1499.9px) {
  .brief {
    display: flex;
  }
  .brief + .words {
    position: absolute;
    width: 1px;
    clip-path: inset(50%);
  }
}
/* Nine pips in a narrow window become smaller: a part of them would show another cluster. */
svg {
  min-width: 0;
}
.capsule {
  fill: var(--panel);
  stroke: var(--line-strong);
}
.cross {
  stroke: var(--ink-2);
  stroke-width: 1.4;
  stroke-linecap: round;
}
.wall {
  stroke: var(--wall);
  stroke-width: 2.5;
  stroke-dasharray: 2 1.5;
}
</style>
