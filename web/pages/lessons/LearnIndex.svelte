<script lang="ts">
// The course index: one path through the course, with the other lessons folded under it.
import { COURSE_PATH, OWN_SERVICE } from "#core/teaching/lessons/course/lesson.ts";
import type { GlossaryTerm, Lesson } from "#core/teaching/lessons/mod.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { LearnStrings } from "./en.ts";
import { EXAM_HASH, EXAM_SLUG } from "../../addresses/exam.ts";
import LessonList from "./LessonList.svelte";
import { FIRST_EXAM_COUNT } from "./released_progress.ts";
import NotKept from "./NotKept.svelte";
import type { CourseProgress } from "./progress.svelte.ts";
import { metTerms } from "./word_map.ts";
import WordMap from "./WordMap.svelte";
import { announced } from "#web/kit/announced.ts";

interface Props {
  readonly course: { readonly glossary: readonly GlossaryTerm[]; readonly lessons: readonly Lesson[] };
  readonly progress: CourseProgress;
  readonly text: LearnStrings;
  /** The address names a lesson or a step that does not exist. */
  readonly unknown: boolean;
}
let { course, progress, text, unknown }: Props = $props();

const path = $derived(course.lessons.filter(({ slug }) => COURSE_PATH.includes(slug)));
const others = $derived(course.lessons.filter((lesson) => !path.includes(lesson)));
const parts = $derived([...new Set(others.map(({ part }) => part))]);
const doneIn = (lessons: readonly Lesson[]) =>
  lessons.filter((lesson) => progress.stateOf(lesson.slug) === "done").length;
/** The lesson to continue with: the first one that was begun, otherwise the first new one. */
const current = $derived(
  course.lessons.find((lesson) => progress.stateOf(lesson.slug) === "begun") ??
    course.lessons.find((lesson) => progress.stateOf(lesson.slug) === "new"),
);
const unfinished = $derived(path.filter(({ slug }) => progress.stateOf(slug) !== "done"));
const exam = $derived(progress.records.get(EXAM_SLUG));

const save = () => saveFile("flotilla-progress.json", "application/json", progress.toText());
</script>

<div class="page-layout">
  <main class="page-main reading">
    <h1 class="page-title balanced">{text.title}</h1>
    <p class="lede">{text.lede}</p>
    {#if unknown}<p class="warn mt-12" {@attach announced}>{text.unknown}</p>{/if}
    <p class="hstack gap-8 mt-12 mb-12">
      <span class="progress-dots hstack gap-4" aria-hidden="true">
        {#each path as lesson (lesson.slug)}<i class={progress.stateOf(lesson.slug)}></i>{/each}
      </span>
      <b data-done={doneIn(path)}>{text.progress(doneIn(path), path.length)}</b>
    </p>
    {#if unfinished[0]?.slug === OWN_SERVICE}<p class="text-md mb-12">{text.clusterFinished}</p>{/if}
    <LessonList lessons={path} {current} {progress} {text} />
    <h2 class="text-xl mt-24 mb-8">{text.beyond}</h2>
    {#each parts as part (part)}
      {const lessons = $derived(others.filter((lesson) => lesson.part === part))}
      <details class="ruled" open={unknown || lessons.some((lesson) => lesson === current)}>
        <summary class="size-md">
          {text.parts[part]}<span class="sub size-sm">{text.progress(doneIn(lessons), lessons.length)}</span>
        </summary>
        <LessonList {lessons} {current} {progress} {text} />
      </details>
    {/each}
    <h2 class="text-xl mt-24">{text.exam.topic}</h2>
    <p class="hstack spread gap-8 mb-16" data-exam-row>
      <a class="hstack text-md" href={EXAM_HASH}>{text.exam.question}</a>
      <span class="sub nowrap">
        {exam
          ? text.exam.result(exam.progress.step, Number(exam.progress.said["count"]?.[0] ?? FIRST_EXAM_COUNT))
          : text.minutes(15)}
      </span>
    </p>
    <div class="section mb-16">
      <WordMap glossary={course.glossary} met={metTerms(course.lessons, progress.records)} {text} />
    </div>
    {#if progress.error}<NotKept {progress} />
    {:else}<p class="sub">
        {text.kept} <button type="button" class="in-text" onclick={save}>{text.saveFile}</button>
      </p>{/if}
  </main>
</div>

<style>
a {
  min-height: var(--hit);
}
summary {
  padding: 0 var(--s-4);
  line-height: 44px;
}
summary span {
  float: right;
}
</style>
