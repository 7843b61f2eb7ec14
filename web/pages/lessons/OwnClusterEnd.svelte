<script lang="ts">
// The end of the lessons on the cluster: the command that runs the reader's design, each earlier lesson's answer,
// and where to go from here.
import { course } from "virtual:lessons";
import { type Lesson, OWN_CLUSTER, OWN_SERVICE } from "#core/teaching/lessons/mod.ts";
import { lessonHash } from "#web/addresses/lessons.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { LearnStrings } from "./en.ts";
import OwnCommands from "./OwnCommands.svelte";
import { designOf } from "./own_lesson.ts";
import { takesFocus } from "./takes_focus.ts";

interface Props {
  /** The lesson, with the reader's design. */
  readonly lesson: Lesson;
  readonly text: LearnStrings;
}
let { lesson, text }: Props = $props();
const page = getPage();
const path = course.lessons.slice(
  0,
  course.lessons.findIndex(({ slug }) => slug === OWN_CLUSTER),
);
const following = course.lessons.find(({ slug }) => slug === OWN_SERVICE)!;
const command = $derived(lesson.steps[0]!.texts[page.language].after.find(({ kind }) => kind === "code")!);
const design = $derived(designOf(lesson)!);
</script>

<div class="prose text-md">
  <OwnCommands
    blocks={[{ kind: "paragraph", text: [design.sites ? text.runDesign : text.runExample] }, command]}
    {text} />
</div>
<h1 class="column-title" tabindex="-1" {@attach takesFocus}>{text.pathFinished}</h1>
<ul class="plain-list mt-8 {page.phone ? 'text-sm' : 'text-md'}" data-takeaways>
  {#each path as earlier (earlier.slug)}
    {const { question, answer } = $derived(earlier.texts[page.language])}
    <li class="ruled-row">
      <a class="quiet-link sub" href={lessonHash(earlier)}>{question}</a>
      <p class="bold">{answer}</p>
    </li>
  {/each}
</ul>
<p class="onward hstack wrap gap-12 on-panel">
  <a class="btn primary big" href={lessonHash(following)}>{text.nextLesson}</a>
  <a class="btn big" href={design.filesHash}>{text.ways.setup}</a>
</p>

<style>
li {
  display: block;
}
.onward {
  position: sticky;
  bottom: calc(-1 * var(--s-12));
  padding-block: var(--s-8) var(--s-12);
}
</style>
