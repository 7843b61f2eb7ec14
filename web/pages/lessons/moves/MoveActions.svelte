<script lang="ts">
// The controls of a lesson step in which the reader chooses moves freely: undo, reset, the hint, conceding and
// continuing. The moves themselves are in MoveButtons.svelte. Help is drawn small, so that the reader tries first.
import { type AttemptState, isMove } from "#core/teaching/lessons/moves/attempt.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "../en.ts";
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
  return moveHints[isMove(advice) ? advice.verb : advice];
});
const isUntouched = $derived(turns.length === 0);

/** The first press shows the hint, and the next one takes the turn that it describes. */
function help(): void {
  if (hint) lessonSession.take(advice!);
  else lessonSession.hint();
}
</script>

{#snippet undoAndReset(look: string)}
  <button
    type="button"
    class={look}
    data-act="undo"
    aria-disabled={isUntouched}
    onclick={() => lessonSession.undo()}
    {@attach stage === "outOfReach" && takesFocus}>
    {text.moves.undo}
  </button>
  <button
    type="button"
    class={look}
    data-act="reset"
    aria-disabled={isUntouched}
    onclick={() => lessonSession.reset()}>
    {text.reset}
  </button>
{/snippet}

<p class="hint sub" role="status" data-hint>{hint}</p>
<div class="hstack wrap">
  {@render undoAndReset(stage === "outOfReach" ? "minor bold" : "minor")}
  {#if stage === "open"}
    <!-- "Hint" and "Show me" are one element, so that it keeps the focus. -->
    <button type="button" class="minor" data-act={hint ? "show" : "hint"} onclick={help}>
      {hint ? text.showMe : text.hint}
    </button>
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
</div>

<style>
.hint {
  font-size: var(--t-md);
  line-height: 1.35;
}
/* The hint appears on the side where it does not push the buttons away. */
@media (min-width: 800px) {
  .hint {
    order: 1;
  }
}
div {
  gap: 0 min(var(--s-20), 3.5vw);
}
.concede {
  height: 44px;
  padding-inline: var(--s-8);
  border-color: var(--accent);
  color: var(--accent);
}
div > .minor[aria-disabled="true"] {
  color: var(--ink-3);
  text-decoration: none;
}
</style>
