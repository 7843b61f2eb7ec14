<script lang="ts">
// A lesson's text panel, shown beside its picture or beside the full playground.
import { OWN_CLUSTER, OWN_SERVICE } from "#core/teaching/lessons/mod.ts";
import { shortcutKey } from "../../kit/shortcuts.ts";
import { course } from "virtual:lessons";
import { lessonPosition } from "../../addresses/lessons.ts";
import { hashOf } from "#web/addresses/place.ts";
import { isSingleKey } from "#web/kit/keys.ts";
import { getPage } from "#web/app/page.svelte.ts";
import AllControls from "#web/watch/layout/AllControls.svelte";
import type { LearnStrings } from "./en.ts";
import GoalButton from "./GoalButton.svelte";
import LessonEnd from "./LessonEnd.svelte";
import type { LessonSession } from "./lesson_session.svelte.ts";
import NotKept from "./NotKept.svelte";
import OwnClusterEnd from "./OwnClusterEnd.svelte";
import OwnServiceEnd from "./OwnServiceEnd.svelte";
import StepColumn from "./StepColumn.svelte";
import StepDots from "./StepDots.svelte";
import WhatIfCard from "./WhatIfCard.svelte";
import SizeChoice from "./sizes/SizeChoice.svelte";
import { getSession } from "#web/watch/state/session.ts";

interface Props {
  readonly lessonSession: LessonSession;
  readonly text: LearnStrings;
  /** Beside the playground, the panel also holds the switch and the goal's button. */
  readonly isDocked?: boolean;
}
let { lessonSession, text, isDocked = false }: Props = $props();
const page = getPage();
const { player } = getSession();

const { lesson, view } = $derived(lessonSession);
const { step } = $derived(view);
const { title } = $derived(lesson.texts[page.language]);
const place = $derived(lessonPosition(course.lessons, lesson));

/** Takes the lesson's cluster along to the playground. */
function playOn(event: Event): void {
  const opened = lessonSession;
  event.preventDefault();
  page.router.scope.go(hashOf("playground"), ({ signal }) => {
    opened.enter(signal);
    player.resume();
  });
}

/** Beside the playground, the panel stays scrolled from step to step. */
function showsTitle(panel: HTMLElement): void {
  void step;
  if (isDocked) panel.querySelector("h1")?.scrollIntoView({ block: "nearest" });
}

/**
 * N triggers "Show me", unless the reader is viewing history. Enter on the text focuses the next control.
 */
function onkeydown(event: KeyboardEvent): void {
  if (event.defaultPrevented) return;
  // Not the event's target: this very key may have ended a handover of the focus.
  const isOnText = document.activeElement?.matches("[data-lesson] :is(h1, legend, .story)");
  if (event.key === "Enter" && isOnText) {
    event.preventDefault();
    document.querySelector<HTMLElement>("[data-prediction] :enabled, .btn.primary.big, [data-move]")?.focus();
  } else if (
    shortcutKey(event) === "n" &&
    isSingleKey(event, page) &&
    !player.isPast &&
    lessonSession.canShow
  ) {
    page.act(lessonSession.showMe());
  }
}
</script>

<svelte:window {onkeydown} />

<section
  class={["lesson flex-column can-shrink on-panel", { docked: isDocked }]}
  {@attach showsTitle}
  aria-label={title}
  data-lesson={lesson.slug}
  data-phase={view.phase}
  data-step={step?.id ?? ""}
  data-playing={lessonSession.playing}>
  {#if isDocked || !page.phone}
    <div class="hstack spread gap-8 text-md muted mb-8">
      {#if !isDocked}<span>
          {place === null ? "" : `${text.lesson(place)} · `}{title.replace(/^[a-z]/, (letter) =>
            letter.toUpperCase(),
          )}
        </span>{/if}
      <StepDots {lesson} current={view.stepIndex} {text} />
      {#if isDocked}<AllControls />{/if}
    </div>
  {/if}
  <NotKept progress={lessonSession.progress} />
  {#if isDocked && view.isNewCluster}<p class="accent-text bold text-sm" data-new-cluster>
      {text.newCluster}
    </p>{/if}
  {#if step === null && lesson.sizes.length > 0}<SizeChoice
      {lesson}
      {text}
      onagain={() => lessonSession.progress?.resetLesson(lesson)} />
  {:else if step === null && lesson.slug === OWN_CLUSTER}<OwnClusterEnd {lesson} {text} />
  {:else if step === null && lesson.slug === OWN_SERVICE}<OwnServiceEnd {lessonSession} {text} />
  {:else if step === null}<LessonEnd {lessonSession} {text} />
  {:else}{#key step}<StepColumn {lessonSession} {step} {text} />{/key}{/if}
  {#if isDocked}
    {#if page.phone}<WhatIfCard />{/if}
    {#if view.goal}<div class="goal on-panel"><GoalButton {lessonSession} {text} /></div>
    {:else if view.phase === "revealed"}
      <a class="text-md mt-8" href={hashOf("playground")} title={text.sandboxNote} onclick={playOn}>
        {text.sandbox}
      </a>
    {/if}
  {/if}
</section>

<style>
.lesson {
  --title-size: var(--t-3xl);
  --option-size: var(--t-lg);
  --option-pad: 11px;
  min-height: 0;
}
.docked {
  --title-size: var(--t-xl);
  --option-size: var(--t-md);
  --option-pad: var(--s-8);
  padding: var(--s-8) var(--s-20);
  overflow: auto;
}
.goal {
  position: sticky;
  bottom: calc(-1 * var(--s-8));
  padding-block: var(--s-8);
}
@media (max-width: 1099.9px), (max-height: 619.9px) {
  .lesson {
    --title-size: var(--t-xl);
    --option-size: calc(var(--t-md) + 1px);
  }
}
</style>
