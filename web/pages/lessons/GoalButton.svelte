<script lang="ts">
// The button for the step's next action. If finding that action is the exercise, it waits for the hint.
import { pageToVisit } from "#core/teaching/lessons/mod.ts";
import InlineText from "../../kit/prose/InlineText.svelte";
import { setupHash } from "../setup/sections.ts";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";
import type { LessonSession } from "./lesson_session.svelte.ts";
import { takesFocus } from "./takes_focus.ts";
import { announced } from "#web/kit/announced.ts";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();
const { step, goal, reachedCount, hasStrayed } = $derived(lessonSession.view);
</script>

{#if step && goal && (lessonSession.playing || !lessonSession.awaitsHint)}
  {const { goals, hint } = $derived(step.texts[page.language])}
  {const targetPage = $derived(pageToVisit(goal))}
  <div class="goal vstack gap-4 text-center">
    {#if lessonSession.playing}
      <button
        type="button"
        class="btn big"
        data-act="hurry"
        onclick={() => lessonSession.hurry()}
        {@attach takesFocus}>
        {text.hurry}
      </button>
    {:else if targetPage === "attach" || targetPage === "setup"}
      <a
        class="btn primary big"
        data-goal={goal.id}
        href={targetPage === "setup" ? setupHash("machines") : hashOf(targetPage)}
        {@attach takesFocus}>
        {goals[goal.id]}
      </a>
    {:else}
      <button
        type="button"
        class={["btn big", { primary: hint.length === 0 }]}
        data-once
        data-goal={goal.id}
        onclick={() => page.act(lessonSession.press())}
        {@attach takesFocus}>
        {goals[goal.id]}
      </button>
    {/if}
    {#if !lessonSession.awaitsHint}
      {#if hint.length > 0 && reachedCount === 0}<p class="sub text-sm" {@attach announced}>
          <InlineText text={hint} />
        </p>
      {:else if step.goals.length > 1}<p class="muted text-sm">
          {text.progress(reachedCount + 1, step.goals.length)}
          {#if lessonSession.playsByItself && !hasStrayed}· {text.playsByItself}{/if}
        </p>{/if}
      {#if hasStrayed && !lessonSession.playing && targetPage === null}<p class="muted text-sm">
          {text.undoes}
        </p>{/if}
    {/if}
  </div>
{/if}

<style>
.goal {
  justify-items: center;
}
.primary {
  box-shadow: var(--shadow-2);
}
</style>
