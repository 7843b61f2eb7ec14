<script lang="ts">
// One brief on one board: its needs with their marks, the sites on which the design is built and played, and the
// verdict.
import { type Attempt, isSolved, type Judgement, survives } from "#core/teaching/sizing/briefs/judge.ts";
import type { BriefId } from "#web/addresses/your_turn.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { hashOf } from "#web/addresses/place.ts";
import CodeText from "#web/kit/CodeText.svelte";
import Icon from "#web/kit/Icon.svelte";
import { queryOf } from "#web/pages/sizing/link.ts";
import { inZones } from "#web/pages/sizing/zone_words.ts";
import { type Snippet, tick, untrack } from "svelte";
import type { LearnStrings } from "../en.ts";
import HelpButtons from "../HelpButtons.svelte";
import type { CourseProgress } from "../progress.svelte.ts";
import { takesFocus } from "../takes_focus.ts";
import { briefOf, lastAttempt, saveAttempt } from "./attempts.ts";
import { BriefPlay, type Scene } from "./brief_play.svelte.ts";
import NeedList from "./NeedList.svelte";
import SiteBox from "./SiteBox.svelte";
import { hintText, sceneCaption, whyText } from "./why.ts";
import WriteStrip from "./WriteStrip.svelte";
import Spoken from "#web/kit/Spoken.svelte";
import { siteLetter } from "#core/cluster/sites/placement.ts";
import { sizeOf } from "#core/teaching/sizing/briefs/brief.ts";
import { moveFocus } from "#web/kit/focus_keeper.ts";

interface Props {
  /** Read once. Use `{#key}` to open another brief. */
  readonly id: BriefId;
  readonly progress: CourseProgress;
  readonly learnText: LearnStrings;
  /** The address of the next lesson, for skipping the brief. */
  readonly nextLesson: string;
  /** The ways to go on from a solved brief. The next lesson can run only a design that survives a site. */
  readonly onward: Snippet<[canRun: boolean]>;
}
let { id, progress, learnText, nextLesson, onward }: Props = $props();
const page = getPage();
const brief = untrack(() => briefOf(id));
const text = $derived(brief.latency === null ? inZones(learnText.yourTurn) : learnText.yourTurn);
const play = new BriefPlay({
  brief,
  saved: untrack(() => lastAttempt(progress, { id, brief })),
  isStill: () => page.reducedMotion,
  onverdict,
});
$effect(() => () => play.stop());
const { scene, verdict, refusal } = $derived(play);
const isOpen = $derived(verdict === null || !isSolved(verdict));
const why = $derived(verdict ? whyText(verdict, { brief, advice: play.advice, text }) : "");
const designText = $derived.by(() => {
  const sites = play.design.flatMap((count, site) =>
    count > 0 ? [text.holds(siteLetter(site), count)] : [],
  );
  return text.design(sites, sizeOf(play.design));
});
let isHinted = $state(false);
let stage: HTMLElement | undefined = $state();
let end: HTMLElement | undefined = $state();

async function onverdict(attempt: Attempt, judgement: Judgement): Promise<void> {
  saveAttempt(progress, { id, attempt, isSolved: isSolved(judgement) });
  await tick();
  const title = end?.querySelector("h2");
  if (title) moveFocus(title);
  reveal(end);
}

function tryToBreak(): void {
  play.tryToBreak();
  if (play.verdict === null) reveal(stage);
}

async function help(): Promise<void> {
  if (isHinted) play.followAdvice();
  isHinted = true;
  await tick();
  reveal(play.isPlaying ? stage : end);
}

function startOver(): void {
  isHinted = false;
  play.startOver();
}

function reveal(part: HTMLElement | undefined): void {
  part?.scrollIntoView({ behavior: page.reducedMotion ? "auto" : "smooth", block: "nearest" });
}

async function openInWatch({ recording }: Scene): Promise<void> {
  const { scope } = page.router;
  const { runQuery } = await import("#workers/share/run_link.ts");
  scope.go(hashOf("run", await runQuery(recording.file)));
}
</script>

<Spoken text={designText} onlyChanges />
<Spoken text={refusal ? text.refusals[refusal] : scene ? sceneCaption(scene, text) : ""} onlyChanges />
<!-- The verdict's title takes the focus, which says it. -->
<Spoken text={why.replaceAll("`", "")} topic="comment" onlyChanges />
<div class="board" data-brief={id.join(" ")} data-judgement={verdict?.kind}>
  <h2 class="task" tabindex="-1" {@attach takesFocus}>
    {text.sites(brief.machines.length)}<br />{text.task}
  </h2>
  <NeedList {brief} {play} {text} />
  <div
    class="player"
    data-outcome={play.isPlaying ? "playing" : (scene?.trial.result ?? "")}
    bind:this={stage}>
    <div class="caption hstack baseline gap-16">
      <p class="bold grow">
        {refusal ? text.refusals[refusal] : scene ? sceneCaption(scene, text) : text.howTo}
      </p>
      {#if scene}
        <button
          type="button"
          class="quiet-link accent-text nowrap size-md not-on-phone"
          onclick={() => page.act(openInWatch(scene))}>
          {text.watch}
        </button>
      {/if}
    </div>
    <div class="sites" style:--site-count={brief.machines.length}>
      {#each brief.machines.keys() as site (site)}<SiteBox {brief} {site} {play} {text} />{/each}
    </div>
    <div class="strip">
      {#if scene}<WriteStrip {scene} showsMs={brief.latency !== null} text={text.strip} />{/if}
    </div>
  </div>
  <section class="end" bind:this={end}>
    {#if verdict}
      <h2 class="balanced" tabindex="-1">{text.titles[verdict.kind]}</h2>
      <p id="why" class="sub"><CodeText text={why} /></p>
    {/if}
    <div class="actions hstack wrap gap-8">
      {#if verdict && isSolved(verdict)}
        {@render onward(verdict.kind === "cheapest" && survives(play.design, "site"))}
        {#if verdict.kind === "cheapest"}
          <a
            class="hstack size-md touch-target"
            href={hashOf("lab", queryOf(verdict.description.stated, null))}>
            {text.sizing}
          </a>
        {/if}
      {:else}
        <!-- One element, so that it keeps the focus when the play begins. -->
        <button
          type="button"
          class={["btn big", { primary: scene === null }]}
          data-once
          onclick={() => (play.isPlaying ? play.skip() : tryToBreak())}>
          {#if play.isPlaying}{text.skip}{:else if scene}<Icon
              name="undo" />{text.replay}{:else}{text.breakIt}{/if}
        </button>
        {#if !play.isPlaying}
          <button type="button" class="btn big" onclick={() => play.giveUp()}>{text.cannot}</button>
        {/if}
      {/if}
    </div>
    <div class="help flex-column">
      <HelpButtons
        hint={isHinted && isOpen ? hintText(play.design, { brief, text }) : null}
        canUndo={play.canUndo}
        canReset={play.canStartOver}
        onundo={() => play.undo()}
        onreset={startOver}
        onhelp={isOpen ? help : null}
        text={learnText}>
        {#if isOpen}<a class="minor leave hstack" href={nextLesson}>{text.leave}</a>{/if}
      </HelpButtons>
    </div>
  </section>
</div>

<style>
.board {
  display: grid;
  grid-template: "task player" auto "needs player" auto "end player" 1fr / minmax(0, 424fr) minmax(0, 734fr);
  column-gap: var(--s-48);
}
.task,
.caption {
  font-size: var(--t-xl);
  line-height: var(--lh-xl);
}
.player {
  grid-area: player;
}
.caption {
  margin-bottom: var(--s-12);
}
.sites {
  display: grid;
  grid-template-columns: repeat(var(--site-count), minmax(0, 1fr));
  gap: var(--s-16);
}
.strip {
  min-height: 48px;
  margin-top: var(--s-16);
}
.end {
  grid-area: end;
  margin-top: var(--s-16);
  padding-top: var(--s-20);
  border-top: 1px solid var(--line);
  font-size: var(--t-lg);
  scroll-margin-bottom: var(--s-12);
}
.end h2 {
  font-size: var(--t-2xl);
  line-height: var(--lh-2xl);
}
/* The hint comes under its button on a phone too, where the page grows downwards. */
.help :global([data-hint]) {
  order: 1;
}
.help :global(:where(.minor)) {
  min-height: 44px;
  color: var(--accent);
  font-size: var(--t-md);
  white-space: nowrap;
}
.leave {
  margin-left: auto;
}
#why {
  margin: var(--s-2) 0 var(--s-12);
}
@media (max-width: 1099.9px) {
  .board {
    grid-template-columns: minmax(0, 5fr) minmax(0, 6fr);
    column-gap: var(--s-32);
  }
  .sites {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-6);
  }
}
@media (max-width: 799.9px) {
  .board {
    grid-template: "task" "needs" "player" "end" / minmax(0, 1fr);
  }
  .task {
    font-size: var(--t-lg);
    line-height: 22px;
  }
  .caption {
    margin-bottom: var(--s-4);
    font-size: var(--t-md);
    line-height: 20px;
  }
  .strip {
    min-height: 40px;
    margin-top: var(--s-4);
  }
  .end {
    margin-top: var(--s-4);
    padding-top: var(--s-8);
    font-size: var(--t-md);
  }
  .end h2 {
    font-size: var(--t-xl);
    line-height: var(--lh-xl);
  }
  .actions :global(.btn) {
    flex: 1;
    justify-content: center;
    padding-inline: var(--s-12);
  }
}
</style>
