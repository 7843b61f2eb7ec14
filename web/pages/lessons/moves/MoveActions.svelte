<script lang="ts">
// The controls of a lesson step in which the reader chooses moves freely: undo, reset, the hint, conceding and
// continuing. The moves themselves are in MoveButtons.svelte.
import { type AttemptState, isMove } from "#core/teaching/lessons/course/attempt.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "../en.ts";
import HelpButtons from "../HelpButtons.svelte";
import type { LessonSession } from "../lesson_session.svelte.ts";
import { takesFocus } from "../takes_focus.ts";

interface Props {
  readonly lessonSession: LessonSession;
  readonly attempt: AttemptState;
  readonly text: LearnStrings;
}
let { lessonSession, attempt, text }: Props = $props();
const page = getPage();
const { stage, advice, turns, canConcede } = $derived(attempt);
/** Describes the advised turn. Null until the reader asks for it. */
const hint = $derived.by(() => {
  if (stage !== "open" || advice === null || lessonSession.awaitsHint) return null;
  const { moveHints } = lessonSession.view.step!.texts[page.language];
  return moveHints[isMove(advice) ? advice.verb : advice] ?? null;
});
const isUntouched = $derived(turns.length === 0);

/** The first press shows the hint, and the next one takes the turn that it describes. */
function help(): void {
  if (hint) lessonSession.take(advice!);
  else lessonSession.hint();
}
</script>

<HelpButtons
  {hint}
  canUndo={!isUntouched}
  canReset={!isUntouched}
  isStuck={stage === "outOfReach"}
  onundo={() => lessonSession.undo()}
  onreset={() => lessonSession.reset()}
  onhelp={stage === "open" ? help : null}
  {text}>
  {#if stage === "open"}
    {#if canConcede}
      <button
        type="button"
        class="btn concede grow"
        data-act="concede"
        onclick={() => lessonSession.take("concede")}>
        {text.moves.concede}
      </button>
    {/if}
  {:else if advice === "continue"}
    <button
      type="button"
      class="btn primary big grow"
      data-act="continue"
      onclick={() => lessonSession.take("continue")}
      {@attach takesFocus}>
      {text.moves.continue}
    </button>
  {/if}
</HelpButtons>

<style>
.concede {
  height: 44px;
  padding-inline: var(--s-8);
  border-color: var(--accent);
  color: var(--accent);
}
</style>
