<script lang="ts">
// The state of the cluster in a sentence, or one for each side of a partition. While the visitor steps, the
// step's caption takes its place. The past is in "What happened".
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import RichText from "#web/kit/RichText.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { HANG_SECONDS } from "#workers/browser/deadline.ts";
import { getSession } from "#web/watch/state/session.ts";
import { getChapters } from "#web/watch/state/chapters.svelte.ts";
import { longWaitOf } from "#web/watch/state/player/auto_pace.ts";
import { headlineOf } from "./headline.ts";
import { siteViewFor } from "#web/watch/drawings/sites/site_view.svelte.ts";
import { stepHeadline } from "./step_headline.ts";
import { stormHeadline } from "./storm_headline.ts";
import { accountWords } from "#web/watch/text/account/phrasing.ts";
import { announced } from "#web/kit/announced.ts";

/** `isWide`: the sentences of both sides share a line. */
let { isWide = false }: { readonly isWide?: boolean } = $props();

const page = getPage();
const { display, operator, player, stageLock } = getSession();
const { hidesQuorum = false } = $derived(stageLock.overlay);
const chapters = getChapters();
const storm = $derived(stormHeadline(display.moment, chapters.account, accountWords(page)));
const { lines, detail } = $derived.by(
  withStableIdentity(() => storm ?? headlineOf(display.frame, page.text, hidesQuorum)),
);
const step = $derived(stepHeadline(display.step, chapters, page));
const hanging = $derived(
  player.isPast ? undefined : display.members.find(({ id }) => display.frame.hanging?.includes(id)),
);
const sites = $derived(hidesQuorum ? null : siteViewFor(display.topology));
const { paused, pausedBecause } = $derived(display.clock);
const wait = $derived(
  player.isAutoSpeed ? null : longWaitOf(display.frame, display.requests, display.moment.nowMs),
);
const broken = $derived(display.members.find((member) => member.why !== null));
/** Takes the place of the detail, so that nothing moves to make room for it. */
const note = $derived.by(() => {
  if (display.isReal) return paused && !player.isPast ? page.text.stage.onlyPicturePaused : null;
  if (pausedBecause) return page.text.stage.pausedBecause[pausedBecause];
  return paused && player.lastStep === "nothing" && !player.isPast ? page.text.runs.noChange : null;
});
</script>

<div class="headline no-shrink" class:wide={isWide} data-headline>
  {#if step}<h2 class="caption phrases break-anywhere" data-step>
      <RichText rich={step} />
    </h2>
    {#if storm}<p class="second phrases text-md sub"><RichText rich={storm.lines[0]!} /></p>{/if}
  {:else}
    <h2 class="caption phrases break-anywhere" tabindex="-1">
      {#each lines as line, at (at)}<span><RichText rich={line} />{" "}</span>{/each}
    </h2>
    <div class="detail text-md sub">
      <p class="second phrases" class:covered={note !== null} class:not-on-phone={lines.length > 1}>
        <RichText rich={detail} />
      </p>
      <div {@attach paused && announced}>
        {#if note !== null}<p data-step>{note}</p>{/if}
      </div>
    </div>
    {#if sites}<p class="second text-md sub mt-4" class:not-on-phone={lines.length > 1}>
        <sites.SiteWords frame={display.frame} linksToTable={player.runs.stageOwner === null} />
      </p>{/if}
  {/if}
  {#if display.frame.past?.agrees === false}<p class="warn mt-4">{page.text.runs.disagreesHere}</p>{/if}
  {#if hanging}
    <p class="warn hstack wrap gap-8 mt-4" {@attach announced} data-hanging>
      <span>{page.text.stage.hangs(hanging.name, HANG_SECONDS)}</span>
      <button type="button" class="btn sm" onclick={() => page.act(operator.actOn("crash", hanging.name))}>
        {page.text.watch.crash(hanging.name)}
      </button>
    </p>
  {:else if wait}
    <p class="wait small-label hstack wrap gap-8 mt-4">
      <span>{page.text.wait(wait.for, wait.seconds)}</span>
      <button type="button" class="btn sm" onclick={() => player.setSpeed("auto")}>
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
  line-height: 1.25;
  letter-spacing: -0.01em;
}
.detail {
  display: grid;
  min-height: calc(2 * var(--lh-md));
}
.detail > * {
  grid-area: 1 / 1;
}
.covered {
  visibility: hidden;
}
[data-step] {
  color: var(--ink);
}
.headline:not(.wide) h2:not([data-step]) > span {
  display: block;
}
/* The line breaks between two sentences rather than inside one. */
.wide h2:not([data-step]) > span {
  display: inline-block;
  white-space: pre-wrap;
}
.wide .detail {
  min-height: 0;
}
</style>
