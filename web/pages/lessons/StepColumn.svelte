<script module lang="ts">
/** Options keep their order while the page is open. */
const [SHUFFLE_SEED = 0] = crypto.getRandomValues(new Uint32Array(1));
</script>

<script lang="ts">
// A step's text, question and buttons. Only the text scrolls, so the question and the next action stay
// visible.
import { untrack } from "svelte";
import {
  isValidAnswer,
  type LessonStep,
  plainText,
  type PredictionAnswer,
  shuffledOptions,
} from "#core/teaching/lessons/mod.ts";
import { LESSON_END, lessonHash } from "../../addresses/lessons.ts";
import { getExplain } from "../../kit/prose/explain.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";
import ExplainedWord from "./ExplainedWord.svelte";
import type { LessonSession } from "./lesson_session.svelte.ts";
import MoveActions from "./moves/MoveActions.svelte";
import MoveResult from "./moves/MoveResult.svelte";
import { isResultBesidePicture } from "./picture/compact.ts";
import Question from "./question/Question.svelte";
import StepStory from "./StepStory.svelte";
import { takesFocus } from "./takes_focus.ts";
import Spoken from "#web/kit/Spoken.svelte";

interface Props {
  readonly lessonSession: LessonSession;
  readonly step: LessonStep;
  readonly text: LearnStrings;
}
let { lessonSession, step, text }: Props = $props();
const page = getPage();
const explain = getExplain();

const { lesson, view } = $derived(lessonSession);
const { phase } = $derived(view);
const words = $derived(step.texts[page.language]);
const predictions = $derived(
  step.predictions.map((one) => ({
    ...one,
    options: shuffledOptions(one, SHUFFLE_SEED + (lesson.number ?? 0)),
  })),
);
/** Questions are asked one at a time. */
const open = $derived(predictions.find(({ id }) => view.said[id] === undefined));
let draft: PredictionAnswer = $derived(open?.kind === "order" ? open.options : []);
/** The reader has to find the action, so no button takes the focus. */
const isExercise = $derived(step.moves !== null || words.hint.length > 0);
const isSearching = $derived(isExercise && phase === "running");
const isFirstQuestion = $derived(open !== undefined && open === predictions[0]);
const isTitleFocused = $derived(isFirstQuestion || (isSearching && predictions.length === 0));
/** A screen reader says a focused title by itself. */
const isTitleAnnounced = untrack(() => !isTitleFocused && phase !== "revealed");
let isIncomplete = $state(false);
let isBackgroundOpen = $state(false);
let wantsMore = $state(false);
const isUnfolded = $derived(wantsMore && phase === "revealed");
const verdict = $derived(
  phase !== "revealed"
    ? ""
    : [
        ...view.reveals.map(({ prediction, right, judgement }) => {
          const { options } = words.predictions[prediction]!;
          return text.verdict(
            right.map((key) => plainText(options[key] ?? [`${key}`])).join(text.comma),
            judgement.right,
          );
        }),
        words.takeaway,
      ].join(" "),
);

function change(said: PredictionAnswer): void {
  draft = said;
  isIncomplete = false;
  if (open?.kind === "choice") submit();
}

function submit(event?: SubmitEvent): void {
  event?.preventDefault();
  if (open === undefined) return;
  isIncomplete = draft.length === 0 || !isValidAnswer(open, draft);
  if (isIncomplete) return;
  lessonSession.commit(open.id, draft);
  if (!lessonSession.isByHand) page.act(lessonSession.start());
}

function goOn(): void {
  const [opened, { scope }] = [lessonSession, page.router];
  opened.next();
  scope.go(lessonHash(opened.lesson, opened.view.step?.id ?? LESSON_END));
}

function tryAgain(): void {
  wantsMore = false;
  lessonSession.tryAgain();
}

const hasTallPicture = $derived(
  step.shows.logs !== null || step.shows.clients !== null || step.showsBallot || lesson.sizes.length > 0,
);
/** The options have little room. */
const isCrowded = $derived(
  predictions.length > 1 || (page.phone && (phase === "revealed" || !view.hasCluster || hasTallPicture)),
);
</script>

<div
  class={[
    "room hstack stretch clips",
    { reads: open, unfolded: isUnfolded, free: step.moves !== null, asks: predictions.length > 0 },
  ]}>
  <div class="flex-column grow can-shrink">
    <h1 class="balanced" tabindex="-1" {@attach isTitleFocused && takesFocus}>
      {phase === "revealed" ? words.takeaway : words.title}
    </h1>
    {#key phase}
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <div
        class="story prose scrolls sub"
        role="region"
        tabindex="0"
        aria-label={text.story}
        {@attach isSearching && !isTitleFocused && takesFocus}>
        <StepStory {lessonSession} {step} {text} {isUnfolded} bind:isBackgroundOpen />
      </div>
    {/key}
    {#if explain.shown}<ExplainedWord term={explain.shown} {text} />{/if}
  </div>
</div>
<form class={["vstack gap-12 no-shrink", phase, { free: step.moves !== null }]} onsubmit={submit}>
  {#each isUnfolded ? [] : open ? [open] : predictions as prediction (prediction.id)}
    <Question
      {prediction}
      words={words.predictions[prediction.id]!}
      said={view.said[prediction.id] ?? draft}
      reveal={view.reveals.find((reveal) => reveal.prediction === prediction.id)}
      isFollowUp={open !== undefined && !isFirstQuestion}
      isBrief={isCrowded || (phase === "revealed" && prediction.options.length > 3)}
      {text}
      onchange={open ? change : null} />
  {/each}
  {#if isIncomplete && open}<p class="warn" role="alert">
      {open.options.length > 0 ? text.chooseFirst : text.numberFirst}
    </p>{/if}
  {#if phase === "running" && view.attempt}<MoveActions {lessonSession} attempt={view.attempt} {text} />{/if}
  <div class="actions hstack gap-20">
    {#if open && open.kind !== "choice"}
      <button type="submit" class="btn primary big" data-guess={open.id}>
        {open === predictions.at(-1) ? text.commit : text.nextQuestion}
      </button>
    {:else if phase === "revealed"}
      <button type="button" class="btn primary big" data-act="next" onclick={goOn} {@attach takesFocus}>
        {step === lesson.steps.at(-1) ? text.finish : text.next}
      </button>
      <button
        type="button"
        class="minor"
        data-act="more"
        aria-expanded={isUnfolded}
        onclick={() => (wantsMore = !wantsMore)}>
        {isUnfolded ? text.less : text.more}
      </button>
      <button type="button" class="minor" data-act="again" onclick={tryAgain}>{text.tryAgain}</button>
    {:else if lessonSession.canShow}
      {#if lessonSession.awaitsHint}
        <button type="button" class="minor" data-act="hint" onclick={() => lessonSession.hint()}>
          {text.hint}
        </button>
      {:else}
        <button
          type="button"
          class="minor"
          data-act="show"
          data-once
          onclick={() => page.act(lessonSession.showMe())}>
          {text.showMe}
        </button>
      {/if}
      <button type="button" class="minor" data-act="reset" onclick={() => lessonSession.reset()}>
        {text.reset}
      </button>
    {/if}
    {#if step.optional && phase !== "revealed"}
      <button type="button" class="minor" data-act="skip" onclick={goOn}>{text.skip}</button>
    {/if}
  </div>
</form>
{#if view.attempt && isResultBesidePicture(page)}<MoveResult {lessonSession} {text} />{/if}
{#if isTitleAnnounced}<Spoken text={words.title} />{/if}
<Spoken text={verdict} topic="comment" />

<style>
/* The story's room is fixed where possible, so that the question does not jump between the three states. */
.room {
  min-height: 104px;
  margin-bottom: var(--s-16);
}
.asks::before {
  content: "";
  height: 236px;
}
h1 {
  margin-bottom: 0.3em;
  font-size: var(--title-size);
  line-height: 1.22;
  letter-spacing: -0.015em;
}
h1:lang(zh) {
  font-size: min(var(--title-size), var(--t-2xl));
  letter-spacing: 0;
  word-break: keep-all;
  overflow-wrap: anywhere;
}
/* A shadow at the lower edge shows that there is more to read. The cover above it scrolls with the text. */
.story {
  font-size: var(--option-size);
  line-height: 1.55;
  background:
    linear-gradient(var(--panel) 0 0) bottom / 100% 20px no-repeat local,
    radial-gradient(farthest-side at bottom, var(--line-strong), transparent) bottom / 100% 10px no-repeat;
}
.revealed {
  --option-pad: var(--s-8);
}
.actions:not(:has(*)) {
  display: none;
}
form :global(.minor) {
  min-height: 44px;
  color: var(--accent);
  font-size: var(--option-size);
  white-space: nowrap;
}
form :global(.minor:hover) {
  text-decoration: underline;
}
@media (max-width: 799.9px) {
  .room {
    flex: auto;
    margin-bottom: var(--s-6);
    height: 78px;
    min-height: 0;
  }
  .reads {
    height: 116px;
  }
  .unfolded {
    height: 55dvh;
  }
  /* Beside the playground, the whole lesson scrolls. */
  :global(.docked) .room {
    flex: 1 0 auto;
    height: auto;
  }
  :global(.docked) .asks::before {
    content: none;
  }
  :global(.flows) .room {
    height: auto;
  }
  :global(.flows) .asks::before {
    content: none;
  }
  :global(.flows) form {
    display: contents;
  }
  :global(.flows) .actions:has(.btn) {
    position: sticky;
    bottom: calc(-1 * var(--s-12));
    margin-bottom: calc(-1 * var(--s-12));
    padding-block: var(--s-8);
    background: var(--panel);
  }
  .room.free {
    flex: none;
    height: auto;
    margin-bottom: 0;
  }
  /* On a short screen, the moves and their result come first, and the story scrolls. */
  :global(.running) .free .story {
    max-height: max(4.4em, 100dvh - 600px);
  }
  h1 {
    --title-size: min(var(--t-xl), 5.3vw);
  }
  form.free {
    position: sticky;
    bottom: 0;
    z-index: 1;
    order: 2;
    gap: 0;
    padding-block: var(--s-4) var(--s-8);
    background: var(--panel);
  }
  .story {
    font-size: clamp(var(--t-sm), 4.1vw, var(--option-size));
    line-height: 1.45;
  }
  .revealed {
    --option-pad: var(--s-4);
    --question-size: 1em;
  }
  .actions:has(.btn) {
    flex-direction: row-reverse;
  }
  .btn {
    flex: 1;
  }
}
/* At 200% zoom, the question would leave no room for the text, and a bar none for the moves. */
@media (max-height: 619.9px) and (min-width: 560px) {
  :global(.docked) .room {
    min-height: 104px;
  }
  form.free {
    position: static;
  }
}
</style>
