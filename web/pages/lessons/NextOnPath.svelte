<script lang="ts">
// The link to what follows a lesson: the next one, "Your turn" or the exam.
import { course } from "virtual:lessons";
import { BEFORE_YOUR_TURN, type Lesson } from "#core/teaching/lessons/mod.ts";
import { EXAM_HASH } from "#web/addresses/exam.ts";
import { lessonHash, lessonPosition, numberedOf } from "#web/addresses/lessons.ts";
import { yourTurnHash } from "#web/addresses/your_turn.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";

let { lesson, text }: { readonly lesson: Lesson; readonly text: LearnStrings } = $props();
const page = getPage();
const [href, label, about] = $derived.by(() => {
  if (lesson.slug === BEFORE_YOUR_TURN) return [yourTurnHash(), text.yourTurn.invitation, ""];
  const following = numberedOf(course.lessons)[lessonPosition(course.lessons, lesson)!];
  return following
    ? [lessonHash(following), text.nextLesson, following.texts[page.language].question]
    : [EXAM_HASH, text.exam.topic, text.exam.question];
});
</script>

<p class="hstack wrap gap-12">
  <a class="btn primary big" {href}>{label}</a>
  <span class="text-md sub">{about}</span>
</p>
