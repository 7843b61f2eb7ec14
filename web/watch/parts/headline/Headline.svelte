<script lang="ts">
// The state of the cluster in a sentence, or one for each side of a partition. While the visitor steps, the
// step's caption takes its place. The past is in "What happened". It keeps to the room that it is given, and a
// button opens what does not fit.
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
import IconButton from "#web/kit/IconButton.svelte";
import Popover from "#web/kit/Popover.svelte";
import { fitsRows } from "./fit_rows.ts";

/** `isWide`: the sentences of both sides share a line. */
let { isWide = false }: { readonly isWide?: boolean } = $props();

const POPOVER_WIDTH = { min: 420, max: 720 };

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
/** Takes the place of the detail. */
const note = $derived.by(() => {
  if (display.isReal) return paused && !player.isPast ? page.text.stage.onlyPicturePaused : null;
  if (pausedBecause) return page.text.stage.pausedBecause[pausedBecause];
  return paused && player.lastStep === "nothing" && !player.isPast ? page.text.runs.noChange : null;
});

let isCut = $state(false);
let box: HTMLElement;
/** The place of the whole text, while it is open. */
let opened: { x: number; y: number; width: number } | null = $state(null);

function open(): void {
  const { left, top, width } = box.getBoundingClientRect();
  const wanted = Math.min(Math.max(width, POPOVER_WIDTH.min), POPOVER_WIDTH.max);
  // It ends beside the button, which closes it again.
  opened = { x: left + width - wanted, y: top, width: Math.min(wanted, left + width - 8) };
}
</script>

{#snippet title()}
  {#if step}<RichText rich={step} />
  {:else}{#each lines as line, at (at)}<span class="sentence"><RichText rich={line} />{" "}</span>{/each}{/if}
{/snippet}

<!-- The most urgent row is first, since the last ones may be left out. -->
{#snippet rows(isSpoken: boolean)}
  {#if display.frame.past?.agrees === false}<p class="alert">
      <span>{page.text.runs.disagreesHere}</span>
    </p>{/if}
  {#if broken?.why}<p class="alert">
      <span>{page.text.error.memberStopped(broken.name, page.text.reason(broken.why))}</span>
    </p>{/if}
  {#if hanging}
    <p class="alert" {@attach isSpoken && announced} data-hanging>
      <span>{page.text.stage.hangs(hanging.name, HANG_SECONDS)}</span>
      <button type="button" onclick={() => page.act(operator.actOn("crash", hanging.name))}>
        {page.text.watch.crash(hanging.name)}
      </button>
    </p>
  {:else if wait}
    <p>
      <span>{page.text.wait(wait.for, wait.seconds)}</span>
      <button type="button" onclick={() => player.setSpeed("auto")}>{page.text.time.hurry}</button>
    </p>
  {/if}
  {#if step}
    {#if storm}<p><span class="phrases"><RichText rich={storm.lines[0]!} /></span></p>{/if}
  {:else}
    {#if note === null}<p><span class="phrases"><RichText rich={detail} /></span></p>
    {:else}<p class="ink-text" {@attach isSpoken && paused && announced} data-step>
        <span>{note}</span>
      </p>{/if}
    {#if sites}<sites.SiteWords frame={display.frame} linksToTable={player.runs.stageOwner === null} />{/if}
  {/if}
{/snippet}

<div class={["headline hstack align-top", { wide: isWide, sides: !step && lines.length > 1 }]} data-headline>
  <div class="rows fitted sub grow can-shrink" bind:this={box} {@attach fitsRows((cut) => (isCut = cut))}>
    <h2 class="caption phrases break-anywhere" tabindex="-1" data-step={step ? "" : undefined}>
      {@render title()}
    </h2>
    {@render rows(true)}
  </div>
  <div class="more no-shrink">
    {#if isCut || opened}<IconButton
        icon="down"
        label={page.text.stage.wholeHeadline}
        aria-haspopup="dialog"
        aria-expanded={opened !== null}
        onclick={() => (opened ? (opened = null) : open())} />{/if}
  </div>
</div>
{#if opened}
  <Popover
    class="float"
    label={page.text.stage.wholeHeadline}
    at={opened}
    width={opened.width}
    onclose={() => (opened = null)}>
    <div class="rows whole sub vstack gap-4">
      <h2 class="caption phrases break-anywhere">{@render title()}</h2>
      {@render rows(false)}
    </div>
  </Popover>
{/if}

<style>
.headline,
.fitted {
  height: 100%;
}
.rows {
  font-size: var(--detail-size, var(--t-md));
  line-height: var(--detail-line, var(--lh-md));
}
h2 {
  color: var(--ink);
  font-size: var(--headline-size);
  line-height: 1.25;
  letter-spacing: -0.01em;
}
.sides h2 {
  font-size: var(--sides-size);
}
.sentence {
  display: block;
}
/* The line breaks between two sentences rather than inside one. */
.wide .sentence {
  display: inline-block;
  white-space: pre-wrap;
}
/* An ellipsis cannot end a line inside a block of its own. */
.wide h2:global([style*="--lines"]) .sentence {
  display: inline;
}
.rows > :global(p) {
  display: flex;
  align-items: flex-start;
  gap: var(--s-8);
}
.fitted > h2,
.fitted > :global(p > span) {
  display: -webkit-box;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: var(--lines, 99);
  line-clamp: var(--lines, 99);
  overflow: hidden;
}
/* Screen readers still read it. */
.fitted > :global([data-left-out]) {
  position: absolute;
  width: 1px;
  height: 1px;
  overflow: hidden;
  clip-path: inset(50%);
}
.fitted > :global([data-left-out] :is(a, button)) {
  display: none;
}
.alert {
  padding-left: var(--s-8);
  border-left: 3px solid var(--ink);
  color: var(--ink);
}
/* As high as a line of text, with a larger target. */
button {
  position: relative;
  flex: none;
  margin-block: calc(-1 * var(--s-4));
  padding: var(--s-4);
  color: var(--accent);
  font-weight: var(--w-bold);
  line-height: inherit;
  text-decoration: underline;
}
.more {
  width: var(--hit);
}
.more :global(.ibtn) {
  outline-offset: -2px;
}
.more :global([aria-expanded="true"] .icon) {
  rotate: 180deg;
}
.whole {
  padding: var(--s-4) var(--s-8) var(--s-8);
}
.whole h2 {
  font-size: var(--t-lead);
}
</style>
