<script lang="ts">
// The controls of a step with free moves that are not moves. Help is quiet, and the large button only continues.
import type { AttemptState } from "#core/teaching/lessons/moves/attempt.ts";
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
const hint = $derived.by(() => {
  if (stage !== "open" || advice === null || lessonSession.awaitsHint) return null;
  const { moveHints } = lessonSession.view.step!.texts[page.language];
  return moveHints[typeof advice === "string" ? advice : advice.verb];
});
const isUntouched = $derived(turns.length === 0);
</script>

{#snippet back(look: string)}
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
  {#if stage === "outOfReach"}{@render back("btn big grow")}
  {:else}{@render back("minor")}{/if}
  {#if stage === "open"}
    <!-- One element for both, so that it keeps the focus. -->
    <button
      type="button"
      class="minor"
      data-act={hint ? "show" : "hint"}
      onclick={() => (hint ? lessonSession.take(advice!) : lessonSession.hint())}>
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
