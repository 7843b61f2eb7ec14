<script lang="ts">
// The embedded view: the stage, its caption and the time bar. It fits a height of 320 px and a phone's width.
// Where there is room, it adds the chapters, the log and the speed.
import { INVARIANT_NAMES } from "#web/watch/text/invariant_names.ts";
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import { isCorrectRaft } from "#core/cluster/plan.ts";
import { REASONS } from "#core/cluster/reasons.ts";
import { situationOf } from "#core/cluster/frame/situation.ts";
import { innerHeight, innerWidth } from "svelte/reactivity/window";
import { getChapters } from "../watch/state/chapters.svelte.ts";
import { stepHeadline } from "../watch/parts/headline/step_headline.ts";
import { stormHeadline } from "../watch/parts/headline/storm_headline.ts";
import { accountWords } from "../watch/text/account/phrasing.ts";
import LogMatrix from "../watch/parts/log/LogMatrix.svelte";
import SpeedControl from "../watch/parts/playback/SpeedControl.svelte";
import { embedRoom } from "./room.ts";
import { pressKey } from "../watch/layout/keyboard/keyboard.ts";
import { setPage } from "../app/page.svelte.ts";
import { type Session, setSession } from "../watch/state/session.ts";
import type { EmbedStrings } from "./en.ts";
import EventTrack from "../watch/parts/playback/EventTrack.svelte";
import Icon from "../kit/Icon.svelte";
import Narration from "../watch/layout/Narration.svelte";
import Notice from "../shell/Notice.svelte";
import RichText from "../kit/RichText.svelte";
import IconButton from "../kit/IconButton.svelte";
import Stage from "../watch/parts/stage/Stage.svelte";
import Transport from "../watch/parts/playback/Transport.svelte";
import ActionMenu from "../watch/parts/actions/ActionMenu.svelte";
import { postToParent, watchVisibility } from "./messages.ts";
import { siteAddress } from "./addresses.ts";
import { playSubject, type Subject } from "./subject.ts";
import Lazy from "../kit/Lazy.svelte";
import WhatHappened from "../watch/parts/account/WhatHappened.svelte";
import { isPaletteKey } from "../kit/keys.ts";
import { announced } from "#web/kit/announced.ts";

interface Props {
  readonly session: Session;
  /** Null if `error` is set. */
  readonly subject: Subject | null;
  readonly error: string | null;
  /** Whether the clock starts automatically. */
  readonly starts: boolean;
  readonly text: EmbedStrings;
}
let { session, subject, error, starts, text }: Props = $props();
// svelte-ignore state_referenced_locally
const page = setPage(setSession(session).page);

const chapters = getChapters();
const step = $derived(stepHeadline(session.display.step, chapters, page));
const storm = $derived(stormHeadline(session.display.moment, chapters.account, accountWords(page)));

const paused = $derived(session.display.frame.clock.paused);
/** The introduction is shown until the clock first runs. */
// svelte-ignore state_referenced_locally
let begun = $state(starts);
let hasPaused = false;
$effect(() => {
  if (paused && !session.display.caption) hasPaused = true;
  else if (hasPaused) begun = true;
});
$effect(() => {
  if (begun) postToParent({ kind: "start" });
});
const leader = $derived(session.display.leader);
const leads = $derived(leader === null ? null : `${leader.name} ${leader.view?.term ?? 0}`);
/** A run that was shared at its end shows that end until it has been rewound. */
// svelte-ignore state_referenced_locally
let isRewinding = $state(starts && subject?.isAtEnd === true);
$effect(() => {
  if (session.display.frame.past !== undefined) isRewinding = false;
});
$effect(() => {
  if (!begun || isRewinding || leads === null) return;
  const [member = "", term] = leads.split(" ");
  postToParent({ kind: "leader", member, term: Number(term) });
});

const broken = $derived(session.monitor.invariants.broken);
const room = $derived(
  embedRoom({ width: innerWidth.current!, height: innerHeight.current! }, session.display.members.length),
);
const log = $derived(error === null && subject?.hasCluster && !session.questions.asked ? room.log : null);

/** Keys that are always forwarded to the host page, so that it can scroll or change slides. */
const PAGING_KEYS = ["PageUp", "PageDown"];
/** Keys that are forwarded only while no control here has the focus. */
const ARROWS = ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Home", "End"];

function press(event: KeyboardEvent): void {
  if (event.defaultPrevented || isPaletteKey(event, page)) return;
  if (!PAGING_KEYS.includes(event.key) && pressKey(event, session)) return event.preventDefault();
  const { key, code, keyCode } = event;
  const isFree = event.target === document.body || event.target === document.documentElement;
  if (key === "Escape" || PAGING_KEYS.includes(key) || (isFree && ARROWS.includes(key))) {
    event.preventDefault();
    postToParent({ kind: "key", key, code, keyCode });
  }
}

/** Pauses the cluster while it is not visible, so that the reader misses nothing. */
$effect(() => {
  let wasRunning = false;
  return watchVisibility((isSeen) => {
    if (isSeen && wasRunning) page.act(session.player.play());
    if (!isSeen) wasRunning = !session.display.frame.clock.paused;
    if (!isSeen && wasRunning) session.player.pause();
  });
});
</script>

<svelte:window onkeydown={press} />

<div class="embed flex-column">
  {#if !isCorrectRaft(session.display.frame.plan)}
    <Lazy load={() => import("../watch/parts/share/AlteredRaftBand.svelte")}>
      {#snippet children(AlteredRaftBand)}<AlteredRaftBand isBrief />{/snippet}
    </Lazy>
  {/if}
  <main
    class={[
      "columns clips on-panel",
      {
        alone: !subject?.hasCluster,
        asked: session.questions.asked !== null,
        listed: room.hasChapters && begun && !broken && !session.questions.asked,
      },
    ]}
    data-embed={error === null ? (begun ? "begun" : "still") : "error"}>
    <section class="words scrolls flex-column size-md align-top gap-8">
      {#if error !== null}
        <p class="warn" {@attach announced}>{error}</p>
      {:else if session.questions.asked}
        <!-- An answer about the future takes the place of the words, so that the ring stays in sight. -->
        <Lazy
          load={() => import("../watch/parts/what_if/AnswerCard.svelte")}
          onclose={() => session.questions.close()}>
          {#snippet children(AnswerCard)}<AnswerCard plain />{/snippet}
        </Lazy>
      {:else if broken}
        <h1 class="violated violation-text size-lg">
          {INVARIANT_NAMES[page.language][broken.invariant] ?? broken.invariant}
        </h1>
        <p>
          {page.text.runs.brokenAt(
            broken.eventNumber,
            page.text.list(broken.members.map((id) => memberNameOf(session.display.frame, id))),
          )}
          {#if session.display.frame.isUnverified}{page.text.reason(REASONS.unverifiedStart())}{/if}
        </p>
      {:else if !begun && subject}
        <h1 class="size-lg">{subject.title}</h1>
        <p>{subject.message}</p>
        {#if subject.hasCluster}<button
            type="button"
            class="btn primary mt-4 no-shrink"
            onclick={() => page.act(playSubject(session, subject))}>
            <Icon name="play" size={14} />{subject.isAtEnd ? page.text.runs.fromStart : text.run}
          </button>{/if}
        {#if session.sharing.opened && !subject.isAtEnd}<button
            type="button"
            class="btn no-shrink"
            onclick={() => page.act(session.player.playFromStart())}>
            {page.text.runs.fromStart}
          </button>{/if}
      {:else}
        <div class="state no-shrink">
          <p class="caption phrases size-md" data-step={step ? "" : undefined}>
            <RichText
              rich={step ?? storm?.lines[0] ?? page.text.situation(situationOf(session.display.frame))} />
          </p>
        </div>
        {#if room.hasChapters}<WhatHappened />{:else}<div class="second"><WhatHappened isBrief /></div>{/if}
      {/if}
    </section>
    {#if error === null && subject?.hasCluster}
      <div
        class={["picture columns", { "side-by-side": log === "beside" }]}
        style:--log-height="{log === null ? 0 : 88 + 36 * session.display.members.length}px">
        <Stage form="embed" hasLog={log !== null} />
        {#if log}<LogMatrix />{/if}
      </div>
      <Notice />
    {/if}
    <footer class="columns middle gap-6 bottom-bar" aria-label={page.text.time.label}>
      {#if error === null && subject?.hasCluster}
        <Transport />
        <div class="time columns middle gap-6">
          {#if room.hasSpeed}<SpeedControl />{/if}<EventTrack />
        </div>
      {:else}<span class="grow"></span>{/if}
      {#if session.display.frame.cuts.length > 0}
        <IconButton
          icon="heal"
          label={page.text.stage.heal}
          title={page.text.stage.healTitle}
          onclick={() => page.act(session.operator.act({ kind: "heal" }))} />
      {/if}
      <a
        class="open hstack gap-6"
        href={siteAddress(new URL(location.href))}
        target="_blank"
        rel="noopener"
        aria-label={text.open}
        title={text.open}>
        <span>{text.open}</span><Icon name="out" />
      </a>
    </footer>
  </main>
</div>
<ActionMenu />
<Narration />

<style>
.embed {
  height: 100dvh;
}
main {
  flex: 1;
  grid-template: minmax(0, 1fr) 60px / clamp(180px, 34%, 250px) minmax(0, 1fr);
  min-height: 0;
}
.alone {
  grid-template-columns: minmax(0, 1fr) 0;
}
.asked {
  grid-template-columns: minmax(240px, 44%) minmax(0, 1fr);
}
.asked .words {
  display: block;
  padding-right: var(--s-12);
}
/* "Show it" stays visible above a long answer. */
.asked .words :global(.acts) {
  position: sticky;
  bottom: -12px;
  padding: var(--s-8) 0;
  background: var(--panel);
}
.asked .words :global(.acts .sub) {
  display: none;
}
.asked .words :global(.verdict) {
  font-size: var(--t-lg);
  line-height: var(--lh-lg);
}
.words {
  justify-content: center;
  padding: var(--s-12) var(--s-4) var(--s-12) var(--s-16);
  line-height: 21px;
  text-wrap: pretty;
}
h1 {
  line-height: 22px;
}
.caption {
  font-weight: var(--w-medium);
}
.second {
  color: var(--ink-2);
  font-size: var(--t-sm);
  line-height: 19px;
}
footer {
  grid-column: 1 / -1;
  grid-auto-flow: column;
  grid-template-columns: auto minmax(0, 1fr);
  padding: 0 var(--s-8);
}
.time {
  grid-template-columns: minmax(0, 1fr);
}
.time:has(> :global(.speed)) {
  grid-template-columns: auto minmax(0, 1fr);
}
.picture {
  /* The log leaves the stage at least 180 px. */
  grid-template: minmax(0, 1fr) clamp(0px, 100% - 180px, var(--log-height)) / minmax(0, 1fr);
  min-height: 0;
}
.side-by-side {
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) 52%;
}
.caption[data-step] {
  font-weight: var(--w-bold);
}
/* The list keeps its place while the caption changes. */
.listed .state {
  min-height: 76px;
}
.listed .words {
  justify-content: flex-start;
  padding: var(--s-8) var(--s-4) 0 var(--s-8);
}
.listed .caption {
  padding-left: var(--s-6);
}
.listed .words > :global(.account) {
  min-height: 0;
}
.open {
  justify-content: center;
  justify-self: end;
  min-width: var(--hit);
  height: var(--hit);
  color: var(--ink-2);
}
.open span {
  display: none;
}
@media (min-width: 680px) {
  .caption {
    font-size: var(--t-lg);
    line-height: 25px;
  }
  .open span {
    display: inline;
  }
}
@media (max-width: 519.9px) {
  main {
    grid-template: minmax(0, 1fr) auto 60px / minmax(0, 1fr);
  }
  .words {
    grid-row: 2;
    justify-content: flex-start;
    height: 108px;
    padding: var(--s-8) var(--s-12);
    gap: var(--s-4);
    border-top: 1px solid var(--line);
  }
  /* The button under a longer description stays in sight. */
  [data-embed="still"]:not(.alone, .asked) .words {
    height: auto;
    min-height: 108px;
    max-height: 42dvh;
  }
  .listed .words {
    height: 220px;
  }
  .listed .state {
    min-height: 42px;
  }
  .alone .words {
    grid-row: 1;
    height: auto;
  }
  .asked {
    grid-template: minmax(0, 9fr) minmax(0, 11fr) 60px / minmax(0, 1fr);
  }
  .asked .words {
    height: auto;
    padding: var(--s-4) var(--s-12) var(--s-8);
  }
}
/* Low and not quite narrow: below each other, neither the ring nor the answer would have room. */
@media (min-width: 420px) and (max-width: 519.9px) {
  .asked {
    grid-template: minmax(0, 1fr) 60px / minmax(0, 1fr) minmax(0, 1fr);
  }
  .asked .words {
    grid-row: 1;
    border-top: 0;
  }
}
</style>
