<script lang="ts">
// The headline and text of the first visit: before the crash, while there is no leader, and after the next
// election.
import { connectivity, workingLeader } from "#core/cluster/frame/reading.ts";
import { hashOf } from "#web/addresses/place.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { Rich } from "#web/text/rich.ts";
import NextSteps from "./NextSteps.svelte";
import RichText from "#web/kit/RichText.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { situationOf } from "#core/cluster/frame/situation.ts";
import { isLowWindow } from "./low_window.ts";

const page = getPage();
const { display, firstRun, player, stories } = getSession();
const run = firstRun;
const text = $derived(page.text.firstRun);
const isSmall = $derived(page.phone || isLowWindow());
const size = $derived(display.members.length);
const leader = $derived(workingLeader(display.frame));

const headline = $derived(run.phase === "before" ? [text.headline] : text.gone);
const line = $derived.by((): Rich => {
  if (run.phase === "before") {
    return [leader === null || size < 2 ? text.opening(size) : text.leads(size, leader.name)];
  }
  if (leader?.view) {
    return text.after(leader.name, leader.view.term, connectivity(display.frame).needed, size);
  }
  const situation = situationOf(display.frame);
  if (situation.kind === "splitVote" || situation.kind === "noQuorum") return page.text.situation(situation);
  const inRole = (role: string) =>
    display.members
      .toSorted((a, b) => (b.view?.term ?? 0) - (a.view?.term ?? 0))
      .find(({ state, view }) => state === "running" && view?.role === role);
  const asking = inRole("candidate");
  if (asking?.view) return text.asking(asking.name, asking.view.term);
  const first = inRole("preCandidate");
  return first ? text.askingFirst(first.name) : text.waiting(run.crashed ?? "");
});
</script>

<h2 class={["phrases extra-bold balanced", { isSmall }]}>
  {#each headline as part, index (index)}{#if index > 0}<br />{/if}<RichText rich={[part]} />{/each}
</h2>
<p class={["phrases sub mt-16", { isSmall }]}>
  <RichText rich={line} />
</p>
{#if display.frame.clock.paused}
  <p class={["paused sub mt-16", { isSmall }]}>
    <span class="chip dark">{page.text.stage.paused}</span>
    <button type="button" class="btn sm" onclick={() => player.resume()}>
      {page.text.stage.resume}
    </button>
  </p>
{/if}
{#if run.phase === "after"}
  <NextSteps />
{:else}
  <p class={["skip sub mt-16 hstack wrap", { isSmall }]}>
    <button class="quiet-link" type="button" onclick={() => run.leave()}>{text.skip}</button>
    {#if run.phase === "before"}<button
        class="quiet-link"
        type="button"
        onclick={() => page.act(stories.startPartition())}>
        {text.partition}
      </button>{/if}
    <a class="quiet-link hstack" href={hashOf("learn", undefined, ["tolerance"])} onclick={() => run.leave()}>
      {text.sizes}
    </a>
  </p>
{/if}

<style>
h2 {
  font-size: var(--t-hero);
  line-height: 1.15;
  letter-spacing: -0.026em;
}
:global(:lang(zh)) h2 {
  letter-spacing: 0;
  line-height: 1.25;
}
p {
  font-size: var(--t-lead);
  line-height: 29px;
}
.skip {
  column-gap: var(--s-24);
}
.skip .quiet-link {
  min-height: var(--hit);
  font-size: var(--t-md);
  color: var(--accent);
  font-weight: var(--w-medium);
}
h2.isSmall {
  font-size: var(--t-head);
}
:global(:lang(zh)) h2.isSmall {
  line-height: 1.2;
}
p.isSmall {
  margin-top: var(--s-6);
  font-size: var(--t-md);
  line-height: var(--lh-md);
}
.skip.isSmall {
  margin-top: 0;
}
</style>
