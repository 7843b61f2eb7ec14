<script module lang="ts">
// The exam outlives a visit to the run that explains an answer.
import { Exam, type ExamAnswer, otherSeed } from "./exam.svelte.ts";
let openExam: Exam | null = null;
</script>

<script lang="ts">
// The closing exam: one question after the other, then what was wrong, with the run that explains it.
import { untrack } from "svelte";
import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { examEn } from "./en.ts";
import { examZh } from "./zh.ts";
import { examHash } from "#web/addresses/exam.ts";
import type { CourseProgress } from "../progress.svelte.ts";
import NotKept from "../NotKept.svelte";
import TopicMap from "../revise/TopicMap.svelte";
import { optionsOf, sizingWords } from "./exam_words.ts";
import ExamCaseView from "./ExamCaseView.svelte";
import ExamItemView from "./ExamItemView.svelte";
import ExamResult from "./ExamResult.svelte";
import { valuesIn } from "#web/addresses/address_form.ts";
import { examSeed } from "#web/addresses/exam.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";

let { lessons, progress }: { readonly lessons: readonly Lesson[]; readonly progress: CourseProgress } =
  $props();
const exam = untrack(() => (openExam ??= new Exam(progress)));
const page = getPage();
const { router } = page;
const text = $derived(page.language === "zh" ? examZh : examEn);

// The address always names the exam, so that it can be shared.
const asked = $derived(valuesIn(router.place.query, { seed: examSeed }).seed ?? null);
$effect(() => {
  const seed = asked;
  untrack(() => {
    exam.open(seed ?? (exam.seed || (exam.unfinishedSeed ?? otherSeed(0))));
    if (seed === null) router.scope.keepQuery(new URLSearchParams({ seed: `${exam.seed}` }));
  });
});
let heading: HTMLElement | undefined = $state();

function answer(said: ExamAnswer): void {
  exam.answer(said);
  heading?.focus();
}

function back(): void {
  exam.back();
  heading?.focus();
}

const phase = $derived.by(() => {
  if (exam.isDone) return "done";
  if (exam.hasFailed) return "failed";
  return exam.items === null ? "making" : "asking";
});
</script>

<div class="page-layout">
  <main class="reading page-main" data-exam={phase}>
    {#if exam.hasFailed}
      <h1 class="page-title balanced mt-4">{text.title}</h1>
      <p class="lede" {@attach announced}>{page.text.nav.notLoaded}</p>
      <p class="acts hstack wrap gap-8 mt-20">
        <button type="button" class="btn primary" onclick={() => exam.open(exam.seed)}>
          {page.text.error.again}
        </button>
      </p>
    {:else if exam.items === null}
      <h1 class="page-title balanced mt-4">{text.title}</h1>
      <p class="lede" {@attach announced}>{text.making}</p>
    {:else if exam.isDone}
      <ExamResult
        {exam}
        {lessons}
        {text}
        address={examHash(exam.seed)}
        onanother={() => (location.hash = examHash(otherSeed(exam.seed)))} />
    {:else}
      {const at = $derived(exam.answers.length)}
      {const item = $derived(exam.items[at]!)}
      <p class="place text-sm sub">{text.questionOf(at + 1, exam.items.length)}</p>
      {#if at === 0}<h1 class="page-title balanced mt-4">{text.title}</h1>
        <p class="lede">{text.lede(exam.items.length)}</p>{/if}
      <div tabindex="-1" class="item mt-16" bind:this={heading}>
        {#if item.kind === "sizing"}{const { given, question } = $derived(sizingWords(item, text))}
          <p class="sub text-md">{given}</p>
          <h2 class="text-xl mt-16">{question}</h2>{:else if item.kind === "case"}<ExamCaseView
            asked={item.asked}
            {text} />{:else}<ExamItemView {item} {text} />{/if}
      </div>
      <!-- Each question has buttons of its own, so the second half of a double click cannot answer it. -->
      {#key at}
        <p class="acts hstack wrap gap-8 mt-20">
          {#each optionsOf(item, text) as [said, label] (said)}<button
              type="button"
              class="btn primary"
              data-answer={said}
              onclick={() => answer(said)}>
              {label}
            </button>{/each}
          {#if at > 0}<button type="button" class="btn" onclick={back}>{text.back}</button>{/if}
        </p>
      {/key}
    {/if}
    <NotKept {progress} />
    <p class="sub seed">{text.seed(exam.seed)}</p>
    {#if exam.answers.length === 0 || exam.isDone}<div class="mt-24">
        <TopicMap {lessons} {progress} />
      </div>{/if}
  </main>
</div>

<style>
.item {
  outline: none;
}
.acts .primary {
  min-width: 96px;
  min-height: 40px;
}
.acts .btn:not(.primary) {
  min-height: 40px;
  margin-left: auto;
}
.seed {
  margin-top: var(--s-32);
}
@media (max-width: 799.9px) {
  .acts .primary {
    flex: 1;
  }
}
</style>
