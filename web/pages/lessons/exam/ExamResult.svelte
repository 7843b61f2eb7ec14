<script lang="ts">
// The result: how many were right, the lessons to look at again, and each question with its reason.
import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { isScripted } from "#core/teaching/lessons/exam/cases.ts";
import type { ExamItem } from "#core/teaching/lessons/exam/closing_exam.ts";
import { ANSWERS_EN } from "#core/teaching/what_if/sentences_en.ts";
import { ANSWERS_ZH } from "#core/teaching/what_if/sentences_zh.ts";
import { POSSIBLE_EN } from "#core/teaching/possible/sentences_en.ts";
import { POSSIBLE_ZH } from "#core/teaching/possible/sentences_zh.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { ExamStrings } from "./en.ts";
import Icon from "#web/kit/Icon.svelte";
import { lessonHash, lessonPosition } from "#web/addresses/lessons.ts";
import type { Exam } from "./exam.svelte.ts";
import { optionsOf, questionText, sizingWords, verdictOf } from "./exam_words.ts";
import ExamCaseView from "./ExamCaseView.svelte";
import ExamItemView from "./ExamItemView.svelte";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  readonly exam: Exam;
  readonly lessons: readonly Lesson[];
  readonly text: ExamStrings;
  /** The exam's address, for linking back to it. */
  readonly address: string;
  readonly onanother: () => void;
}
let { exam, lessons, text, address, onanother }: Props = $props();
const page = getPage();
const session = getSession();
const language = $derived(page.language);
const answers = $derived(language === "zh" ? ANSWERS_ZH : ANSWERS_EN);
const pictures = $derived(language === "zh" ? POSSIBLE_ZH : POSSIBLE_EN);
const items = $derived(exam.items ?? []);
const again = $derived(
  exam.lessonsToReview.flatMap(([slug, count]) => {
    const lesson = lessons.find((one) => one.slug === slug);
    return lesson === undefined ? [] : [{ lesson, count }];
  }),
);

async function show(item: Exclude<ExamItem, { kind: "sizing" }>): Promise<void> {
  const { scope } = page.router;
  const { showCase, showExplanation } = await import("./show_explanation.ts");
  if (item.kind !== "case") await showExplanation(session, scope, item, address);
  else if (isScripted(item.asked)) await showCase(scope, item.asked, address);
}
</script>

<h1 class="page-title">{text.result(exam.rightCount, items.length)}</h1>
{#if again.length === 0}<p class="lede">{text.allRight}</p>
{:else}
  <h2 class="text-md mt-16">{text.again}</h2>
  <ul class="again plain-list">
    {#each again as { lesson, count } (lesson.slug)}
      <li class="hstack stretch spread gap-12 ruled-row touch-target">
        <a class="quiet-link" href={lessonHash(lesson)}>
          <span class="sub">{text.lessonOf(lessonPosition(lessons, lesson)!)}</span>
          {lesson.texts[language].question}
        </a><span class="sub no-shrink">{text.missed(count)}</span>
      </li>
    {/each}
  </ul>
{/if}
<p class="acts hstack wrap gap-8">
  <button type="button" class="btn primary" data-act="another" onclick={onanother}>{text.another}</button>
  <button type="button" class="btn" data-act="again" onclick={() => exam.startOver()}>
    {text.sameAgain}
  </button>
</p>
<ol class="plain-list">
  {#each items as item, at (at)}
    {const isRight = $derived(exam.isRight(at))}
    {const verdict = $derived(verdictOf(item, { text, answers, pictures, language }))}
    <li
      class={[
        "columns gap-20 relative ruled-strong",
        { wide: item.kind === "case" || item.kind === "sizing" },
      ]}
      data-right={isRight}>
      <div class="picture clips">
        {#if item.kind === "sizing"}<p class="sub text-md">
            {sizingWords(item, text).given}
          </p>{:else if item.kind === "case"}<ExamCaseView
            asked={item.asked}
            {text}
            isReview />{:else}<ExamItemView {item} {text} small />{/if}
      </div>
      <div>
        <h3 class="hstack stretch gap-8">
          <span class="mark no-shrink" aria-hidden="true">{isRight ? "✓" : "✕"}</span><span
            class="visually-hidden">
            {isRight ? text.right : text.wrong}:
          </span>{questionText(item, text, answers)}
        </h3>
        <p class="text-md mt-6"><b>{verdict.answer}</b>{text.space}{verdict.reason}</p>
        {#if !isRight}<p class="sub text-md mt-6">
            {text.said(optionsOf(item, text).get(exam.answers[at]!)!)}
          </p>{/if}
        {#if item.kind !== "sizing" && (item.kind !== "case" || isScripted(item.asked))}<button
            type="button"
            class={["btn sm mt-8", { primary: !isRight }]}
            data-show={at}
            onclick={() => page.act(show(item))}>
            <Icon name="play" size={12} />{item.kind === "picture" && item.verdict.kind === "impossible"
              ? text.rule
              : text.show}
          </button>{/if}
      </div>
    </li>
  {/each}
</ol>

<style>
.again li {
  line-height: 24px;
}
.again li:first-child {
  border-top: 0;
}
a .sub {
  margin-right: var(--s-8);
}
.acts {
  margin: var(--s-16) 0 var(--s-20);
}
ol li {
  grid-template-columns: 210px minmax(0, 1fr);
  padding: var(--s-16) 0;
}
ol .wide {
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-4);
}
.mark {
  width: 16px;
}
@media (max-width: 799.9px) {
  ol li {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-4);
  }
}
</style>
