<script lang="ts">
// Free-text revision questions. The reader writes an answer, reveals the model answer, and ticks the points
// that they covered. Nothing is graded automatically.
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { reviseEn } from "./en.ts";
import { reviseZh } from "./zh.ts";
import { EXAM_HASH } from "#web/addresses/exam.ts";
import NotKept from "../NotKept.svelte";
import type { CourseProgress } from "../progress.svelte.ts";
import { EXPLAIN_SLUG, type ExplainedTopic, POINT_RUNS } from "#web/addresses/revise.ts";
import { type Explanation, EXPLANATION_LENGTH_MAX, explanationOf, saveExplanation } from "../explanations.ts";
import PageLayout from "#web/shell/PageLayout.svelte";
import { announcedOnChange } from "#web/kit/announced.ts";

let {
  name,
  progress,
}: {
  /** Of the topic, from the address. */ readonly name: string | undefined;
  readonly progress: CourseProgress;
} = $props();
const page = getPage();
const all = $derived(page.language === "zh" ? reviseZh : reviseEn);
const text = $derived(all.explain);

const NAMES = Object.keys(POINT_RUNS) as ExplainedTopic[];
const topic = $derived(NAMES.find((one) => one === name) ?? NAMES[0]!);
const following = $derived(NAMES[NAMES.indexOf(topic) + 1]);
const own = $derived(explanationOf(progress, topic));
const hashFor = (topic: ExplainedTopic) => hashOf("learn", undefined, [EXPLAIN_SLUG, topic]);
const save = (change: Partial<Explanation>) => saveExplanation(progress, topic, change);
const tick = (at: number) =>
  save({ ticked: own.ticked.includes(at) ? own.ticked.filter((one) => one !== at) : [...own.ticked, at] });

const revealLabel = $derived(own.text.trim() === "" ? text.giveUp : text.reveal);
</script>

<PageLayout reading title={text.title} lede={text.lede}>
  <nav class="hstack gap-6 wrap" aria-label={all.map.title}>
    {#each NAMES as one (one)}
      {const { isRevealed, ticked } = $derived(explanationOf(progress, one))}
      <a
        class={["btn sm", { primary: one === topic }]}
        aria-current={one === topic ? "step" : undefined}
        href={hashFor(one)}
        {@attach (link) => {
          if (one === topic) link.parentElement!.scrollLeft = link.offsetLeft - 60;
        }}>
        {all.topics[one].name}{isRevealed ? ` ${ticked.length}/${POINT_RUNS[one].length}` : ""}
      </a>
    {/each}
  </nav>
  <NotKept {progress} />
  <div class="question" data-explain={topic}>
    <h2 class="text-xl"><label for="explanation">{all.topics[topic].question}</label></h2>
    <textarea
      class="field size-lg full-width"
      id="explanation"
      rows="4"
      maxlength={EXPLANATION_LENGTH_MAX}
      placeholder={text.placeholder}
      value={own.text}
      oninput={(event) => save({ text: event.currentTarget.value })}></textarea>
    <p class="acts hstack gap-6 wrap">
      <button
        type="button"
        class={["btn", { primary: !own.isRevealed }]}
        data-act="points"
        onclick={() => save({ isRevealed: !own.isRevealed, ticked: [] })}>
        {own.isRevealed ? text.again : revealLabel}
      </button>
    </p>
    {#if own.isRevealed}
      <fieldset class="mt-16">
        <legend class="extra-bold mb-6">{text.tick}</legend>
        {#each all.topics[topic].points as point, at (at)}
          <p class="point hstack stretch spread gap-12 text-md ruled">
            <label class="hstack stretch gap-8">
              <input
                class="no-shrink"
                type="checkbox"
                checked={own.ticked.includes(at)}
                onchange={() => tick(at)} /><span>{point}</span>
            </label>
            {#if !own.ticked.includes(at)}<a class="no-shrink" href={POINT_RUNS[topic][at]}>
                {text.see}
              </a>{/if}
          </p>
        {/each}
      </fieldset>
      <p class="acts hstack gap-6 wrap">
        <a class="btn primary" href={following === undefined ? EXAM_HASH : hashFor(following)}>
          {following === undefined ? text.toExam : text.next}
        </a>
        <span class="sub" {@attach announcedOnChange}>{text.had(own.ticked.length)}</span>
      </p>
    {/if}
  </div>
</PageLayout>

<style>
nav,
.acts {
  margin-top: var(--s-16);
}
.question {
  max-width: 760px;
}
h2 {
  margin: var(--s-20) 0 var(--s-12);
}
textarea {
  padding: var(--s-12);
  background: var(--sunken);
  resize: vertical;
  font-family: inherit;
}
.point {
  padding: var(--s-12) 0;
}
input {
  width: 18px;
  height: 18px;
  margin: var(--s-2) 0 0;
}
@media (max-width: 799.9px) {
  nav {
    flex-wrap: nowrap;
    overflow-x: auto;
  }
  .btn {
    flex: none;
  }
}
</style>
