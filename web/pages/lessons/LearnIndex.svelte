<script lang="ts">
// The course index: all lessons in order, the reader's progress, and links to related pages.
import type { GlossaryTerm, Lesson } from "#core/teaching/lessons/mod.ts";
import { hashOf, MORE_GROUPS, MORE_PAGES } from "#web/app/router.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { LearnStrings } from "./en.ts";
import PageBar from "#web/app/shell/PageBar.svelte";
import { numberedOf } from "../../addresses/lessons.ts";
import { EXAM_HASH, EXAM_SLUG } from "../../addresses/exam.ts";
import LessonList from "./LessonList.svelte";
import PurposeHead, { type Purpose } from "./PurposeHead.svelte";
import type { CourseProgress } from "./progress.svelte.ts";
import TopicMap from "./revise/TopicMap.svelte";
import { metTerms } from "./word_map.ts";
import WordMap from "./WordMap.svelte";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  readonly course: { readonly glossary: readonly GlossaryTerm[]; readonly lessons: readonly Lesson[] };
  readonly progress: CourseProgress;
  readonly text: LearnStrings;
  /** The address names a lesson that does not exist. */
  readonly unknown: boolean;
}
let { course, progress, text, unknown }: Props = $props();
const page = getPage();
const { nav } = $derived(page.text);

const PARTS: readonly (readonly [parts: readonly string[], Purpose])[] = [
  [["agreement"], "playground"],
  [["how-many"], "lab"],
  [["breaking", "running", "real"], "setup"],
];
const numbered = $derived(numberedOf(course.lessons));
const doneIn = (lessons: readonly Lesson[]) =>
  lessons.filter((lesson) => progress.stateOf(lesson.slug) === "done").length;
/** The lesson to continue with: the first one that was begun, otherwise the first new one. */
const current = $derived(
  numbered.find((lesson) => progress.stateOf(lesson.slug) === "begun") ??
    numbered.find((lesson) => progress.stateOf(lesson.slug) === "new") ??
    null,
);
const exam = $derived(progress.records.get(EXAM_SLUG));
/** Older results were saved without a question count. Those exams had ten questions. */
const FIRST_EXAM_COUNT = 10;

const save = () => saveFile("flotilla-progress.json", "application/json", progress.toText());
</script>

{#snippet rows(part: string)}
  <LessonList {part} {current} {progress} {text} />
{/snippet}

<div class="page-layout">
  <PageBar />
  <main class="page-main">
    <header class="hstack stretch wrap spread mb-16">
      <div>
        <h1 class="page-title balanced">{text.title}</h1>
        <p class="lede">{text.lede}</p>
      </div>
      <div class="progress">
        <p class="dots hstack wrap nowrap gap-8 pack-end">
          <span class="progress-dots hstack gap-4" aria-hidden="true">
            {#each numbered as lesson (lesson.slug)}<i class={progress.stateOf(lesson.slug)}></i>{/each}
          </span> <b data-done={doneIn(numbered)}>{text.progress(doneIn(numbered), numbered.length)}</b>
        </p>
        {#if progress.error}<p class="warn">{text.notKept(progress.error.text)}</p>{:else}<p class="sub">
            {text.kept} <button type="button" class="in-text" onclick={save}>{text.saveFile}</button>
          </p>{/if}
      </div>
    </header>
    {#if unknown}<p class="warn unknown mb-16" role="alert">{text.unknown}</p>{/if}
    {#each PARTS as [parts, purpose] (purpose)}
      <div class="columns section">
        <div class="wide vstack gap-24 pack-start">
          {#each parts as part (part)}
            <section>
              <h2 class="text-xl mb-8">{text.parts[part]}</h2>
              {@render rows(part)}
            </section>
          {/each}
        </div>
        <section aria-labelledby="purpose-{purpose}"><PurposeHead {purpose} {text} /></section>
      </div>
    {/each}
    <div class="columns">
      <section class="section vstack gap-8 pack-start">
        <h2 class="text-lg">{text.exam.topic}</h2>
        <p class="hstack spread gap-8" data-exam-row>
          <a class="hstack text-md" href={EXAM_HASH}>{text.exam.question}</a>
          <span class="sub nowrap">
            {exam
              ? text.exam.result(
                  exam.progress.step,
                  Number(exam.progress.said["count"]?.[0] ?? FIRST_EXAM_COUNT),
                )
              : text.minutes(15)}
          </span>
        </p>
        <h2 class="text-lg">{text.challenges}</h2>
        {@render rows("challenges")}
      </section>
      <div class="wide">
        <TopicMap lessons={course.lessons} {progress} />
        <div class="section">
          <WordMap glossary={course.glossary} met={metTerms(course.lessons, progress.records)} {text} />
        </div>
      </div>
    </div>
    <footer class="columns">
      {#each MORE_GROUPS as group (group)}
        <section class="section">
          <h2 class="text-md">{nav.groups[group]}</h2>
          <ul class="plain-list">
            {#each MORE_PAGES[group] as pageName (pageName)}
              <li class="hstack gap-12">
                <a class="hstack no-shrink" href={hashOf(pageName)}>{nav.pages[pageName]}</a>
                <span class="sub">{text.pageNotes[pageName]}</span>
              </li>
            {/each}
          </ul>
        </section>
      {/each}
    </footer>
  </main>
</div>

<style>
header {
  gap: var(--s-8) var(--s-40);
}
.progress {
  max-width: 31em;
  align-self: end;
  text-align: right;
}
.columns {
  grid-template-columns: minmax(0, 1fr);
  gap: var(--s-32) var(--s-40);
  margin-bottom: var(--s-32);
}
a {
  min-height: var(--hit);
}
footer a {
  width: 9em;
}
@media (min-width: 1100px) {
  .columns {
    grid-template-columns: repeat(3, minmax(0, 1fr));
  }
  .wide {
    grid-column: span 2;
  }
}
@media (max-width: 799.9px) {
  .progress,
  .dots {
    text-align: left;
    justify-content: flex-start;
  }
}
</style>
