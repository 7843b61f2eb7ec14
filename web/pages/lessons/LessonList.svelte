<script lang="ts">
// A list of lessons. "Your turn" has a row of its own, under the lesson that it follows.
import { course } from "virtual:lessons";
import { BEFORE_YOUR_TURN, type Lesson } from "#core/teaching/lessons/course/lesson.ts";
import { lessonPosition } from "../../addresses/lessons.ts";
import { yourTurnHash } from "../../addresses/your_turn.ts";
import type { LearnStrings } from "./en.ts";
import LessonRow from "./LessonRow.svelte";
import type { CourseProgress } from "./progress.svelte.ts";
import { FIXED_IDS, solvedCount } from "./your_turn/attempts.ts";

interface Props {
  readonly lessons: readonly Lesson[];
  /** The lesson with which the reader continues. */
  readonly current: Lesson | undefined;
  readonly progress: CourseProgress;
  readonly text: LearnStrings;
}
let { lessons, current, progress, text }: Props = $props();
</script>

<ol class="plain-list">
  {#each lessons as lesson (lesson.slug)}
    <LessonRow
      {lesson}
      place={lessonPosition(course.lessons, lesson)}
      here={lesson === current}
      {progress}
      {text} />
    {#if lesson.slug === BEFORE_YOUR_TURN}
      <li class="catalog-row">
        <a class="cover-link text-md grow" href={yourTurnHash()}>{text.yourTurn.invitation}</a>
        <span class="sub nowrap">{text.yourTurn.solved(solvedCount(progress), FIXED_IDS.length)}</span>
      </li>
    {/if}
  {/each}
</ol>

<style>
li {
  display: flex;
  padding-inline: var(--s-32) var(--s-4);
}
</style>
