<script lang="ts">
// The state of the cluster in a sentence, or one for each side of a partition. The past is in "What happened".
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import RichText from "#web/kit/RichText.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../session.svelte.ts";
import { longWaitOf } from "../player/auto_pace.ts";
import { headlineOf } from "./headline.ts";
import { siteViewFor } from "../sites/site_view.svelte.ts";

const page = getPage();
const session = getSession();
const { hidesQuorum = false } = $derived(session.stage.overlay);
const { lines, detail } = $derived.by(
  withStableIdentity(() => headlineOf(session.frame, page.text, hidesQuorum)),
);
const sites = $derived(hidesQuorum ? null : siteViewFor(session.topology));
const { paused, pausedBecause } = $derived(session.clock);
const wait = $derived(
  session.autoPace ? null : longWaitOf(session.frame, session.clientRequests.operations, session.now()),
);
const broken = $derived(session.members.find((member) => member.why !== null));
</script>

{#snippet status(chip: string, label: string, onclick: () => void)}
  <p class="state hstack wrap gap-8 mt-4">
    <span class="chip dark">{chip}</span><button type="button" class="btn sm" {onclick}>{label}</button>
  </p>
{/snippet}

<div class="headline no-shrink" data-headline>
  <h2 class="caption phrases break-anywhere">
    {#each lines as line, at (at)}<span><RichText rich={line} />{" "}</span>{/each}
  </h2>
  {#if session.time.isPast}
    {#if session.time.description}<p class="text-md sub" data-step>
        {page.text.sentence(session.time.description)}
      </p>{/if}
    {@render status(page.text.runs.pastChip, page.text.runs.nowTitle, () => session.time.now())}
    {#if session.frame.past?.agrees === false}<p class="warn mt-4">{page.text.runs.disagreesHere}</p>
    {:else}<p class="small-label mt-4 not-on-phone">{page.text.runs.pastWaits}</p>{/if}
  {:else}
    <p class="second text-md sub phrases" class:not-on-phone={lines.length > 1}><RichText rich={detail} /></p>
    {#if sites}<p class="second text-md sub mt-4" class:not-on-phone={lines.length > 1}>
        <sites.SiteWords />
      </p>{/if}
    {#if paused}
      {@const chip = pausedBecause ? page.text.stage.pausedBecause[pausedBecause] : page.text.stage.paused}
      <div class:not-on-phone={!pausedBecause}>
        {@render status(chip, page.text.stage.resume, () => session.resumeClock())}
      </div>
    {/if}
  {/if}
  {#if wait}
    <p class="wait small-label hstack wrap gap-8 mt-4">
      <span>{page.text.wait(wait.for, wait.seconds)}</span>
      <button type="button" class="btn sm" onclick={() => session.enableAutoPace()}>
        {page.text.time.hurry}
      </button>
    </p>
  {/if}
  {#if broken?.why}<p class="warn mt-8">
      {page.text.error.memberStopped(broken.name, page.text.reason(broken.why))}
    </p>{/if}
</div>

<style>
h2 {
  margin-bottom: var(--s-2);
  font-size: var(--headline-size, var(--t-xl));
  line-height: 1.3;
  letter-spacing: -0.01em;
}
h2 span {
  display: block;
}
</style>
