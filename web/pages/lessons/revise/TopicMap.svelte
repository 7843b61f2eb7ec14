<script lang="ts">
// Lists the exam topics, each with its lesson's status and the reader's self-assessed score.
import { type Topic, TOPICS } from "#core/teaching/lessons/exam/topics.ts";
import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { reviseEn } from "./en.ts";
import { reviseZh } from "./zh.ts";
import { lessonHash, lessonPosition } from "#web/addresses/lessons.ts";
import type { CourseProgress } from "../progress.svelte.ts";
import { EXPLAIN_SLUG, SHEET_SLUG } from "#web/addresses/revise.ts";
import { yourTurnHash } from "#web/addresses/your_turn.ts";
import { yourTurnEn } from "../your_turn/en.ts";
import { yourTurnZh } from "../your_turn/zh.ts";
import { explanationOf } from "../explanations.ts";

let { lessons, progress }: { readonly lessons: readonly Lesson[]; readonly progress: CourseProgress } =
  $props();
const page = getPage();
const text = $derived(page.language === "zh" ? reviseZh : reviseEn);
const topics = $derived(
  (Object.keys(TOPICS) as Topic[]).map((topic) => {
    const lesson = lessons.find(({ slug }) => slug === TOPICS[topic])!;
    return {
      topic,
      lesson,
      isLearned: progress.stateOf(lesson.slug) === "done",
      ...explanationOf(progress, topic),
    };
  }),
);
</script>

<section class="section mb-16" aria-labelledby="topics">
  <h2 id="topics">
    {text.map.title}
    <span class="sub size-sm">
      {text.map.count(topics.filter(({ isLearned }) => isLearned).length, topics.length)}
    </span>
  </h2>
  <ul class="plain-list columns gap-8">
    {#each topics as { topic, lesson, isLearned, isRevealed, ticked } (topic)}
      <li class={["hstack stretch wrap", { learned: isLearned }]} data-topic={topic} data-learned={isLearned}>
        <b class="full-width">{text.topics[topic].name}</b>
        <a class="text-sm" href={lessonHash(lesson)}>
          {isLearned ? text.map.learned : text.map.lesson(lessonPosition(lessons, lesson)!)}
        </a>
        {#if topic === "sizing"}<a class="text-sm" href={yourTurnHash()}>
            {(page.language === "zh" ? yourTurnZh : yourTurnEn).title}
          </a>{:else}
          <a class="text-sm" href={hashOf("learn", undefined, [EXPLAIN_SLUG, topic])}>
            {isRevealed ? text.explain.had(ticked.length) : text.explain.title}
          </a>
        {/if}
      </li>
    {/each}
  </ul>
  <p><a href={hashOf("learn", undefined, [SHEET_SLUG])}>{text.sheet.title}</a></p>
</section>

<style>
h2 .sub {
  margin-left: var(--s-8);
}
ul {
  grid-template-columns: repeat(auto-fill, minmax(220px, 1fr));
  margin: var(--s-8) 0 var(--s-12);
}
li {
  gap: 0 var(--s-12);
  padding: var(--s-8) var(--s-12) var(--s-4);
  border: 1.5px dashed var(--line-strong);
  border-radius: var(--r-md);
}
.learned {
  border: 1.5px solid var(--water-line);
  background: var(--water);
}
a {
  line-height: 28px;
}
@media (max-width: 799.9px) {
  a {
    display: inline-block;
    line-height: 44px;
  }
}
</style>
