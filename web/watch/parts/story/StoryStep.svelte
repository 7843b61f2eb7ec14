<script lang="ts">
// The current step of a guided story: what is going on, and one button.
import RichText from "#web/kit/RichText.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import type PartitionStory from "#web/watch/state/stories/partition_story.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import { STORY_STEPS } from "#web/watch/model/story_facts.ts";
import { memberByName } from "#core/cluster/frame/reading.ts";
import { storyEn } from "./en.ts";
import { storyZh } from "./zh.ts";
import Spoken from "#web/kit/Spoken.svelte";
import { withFullStop } from "#web/kit/announcer.ts";
import { plain } from "#web/text/rich.ts";
import { moveFocus } from "#web/kit/focus_keeper.ts";

let { story }: { readonly story: Readonly<PartitionStory> } = $props();

const page = getPage();
const { display } = getSession();
const words = $derived(page.language === "zh" ? storyZh : storyEn);
const step = $derived(STORY_STEPS[story.at]);
const progress = $derived(
  step === undefined || step === "done" ? "" : `${story.at + 1}/${STORY_STEPS.length - 1}`,
);
const { title, text, button } = $derived.by(() => {
  const { facts, isPlaying } = story;
  if (isPlaying && step && step !== "done") return { ...words.playing[step](facts), button: words.wait };
  const hasTwoLeaders = memberByName(display.frame, facts.old)?.view?.role === "leader";
  const [title, text, button] = step ? words.steps[step]({ ...facts, hasTwoLeaders }) : words.opening;
  return { title, text, button: isPlaying ? words.wait : button };
});
</script>

<Spoken text="{withFullStop(plain([title]))} {text}" topic="comment" />
<div class="story-step flex-column no-shrink" data-story={story.isPlaying ? "playing" : "waiting"}>
  <div class="grow">
    <h2 class="balanced">
      <RichText rich={[title]} />
    </h2>
    <p class="sub mt-4">{text}</p>
  </div>
  <div class="hstack gap-12 mt-8">
    <button
      type="button"
      class={["btn big grow", { primary: !story.isPlaying }]}
      aria-disabled={story.isPlaying}
      onclick={(event) => {
        // The playground takes the focus from a pressed button. This one is pressed again for the next step.
        event.stopPropagation();
        page.act(story.advance());
      }}
      {@attach moveFocus}>
      {button}
    </button>
    <span class="small-label nowrap">{progress}</span>
    {#if story.at > 0}<button
        type="button"
        class="leave quiet-link accent-text nowrap"
        aria-disabled={story.isPlaying}
        onclick={() => page.act(story.back())}>
        {words.back}
      </button>{/if}
    {#if step !== "done"}<button
        type="button"
        class="leave quiet-link accent-text nowrap"
        onclick={() => story.end()}>
        {words.leave}
      </button>{/if}
  </div>
</div>

<style>
/* The button stays under the pointer from step to step. */
.story-step {
  min-height: 190px;
}
h2 {
  font-size: var(--t-head);
  line-height: var(--lh-head);
}
p {
  font-size: var(--t-lg);
  line-height: 24px;
}
.leave {
  min-width: 44px;
  min-height: 44px;
}
.btn {
  padding-inline: var(--s-8);
}
@media (max-width: 799.9px), (max-height: 619.9px) {
  .story-step {
    min-height: 148px;
  }
  h2 {
    font-size: var(--t-lead);
    line-height: 24px;
  }
  p {
    font-size: var(--t-md);
    line-height: 20px;
  }
}
</style>
