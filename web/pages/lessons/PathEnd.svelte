<script lang="ts">
// The end of the path: the answer of each of its lessons, and where to go from here.
import { course } from "virtual:lessons";
import { COURSE_PATH } from "#core/teaching/lessons/mod.ts";
import { lessonHash } from "#web/addresses/lessons.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { hashOf } from "#web/app/router.ts";
import { setupHash } from "../setup/sections.ts";
import type { LearnStrings } from "./en.ts";
import { takesFocus } from "./takes_focus.ts";

let { text }: { readonly text: LearnStrings } = $props();
const page = getPage();
const path = course.lessons.filter(({ slug }) => COURSE_PATH.slice(0, -1).includes(slug));
</script>

<h1 class="column-title" tabindex="-1" {@attach takesFocus}>{text.pathFinished}</h1>
<ul class="plain-list mt-8 {page.phone ? 'text-sm' : 'text-md'}" data-takeaways>
  {#each path as lesson (lesson.slug)}
    {@const { question, answer } = lesson.texts[page.language]}
    <li class="ruled-row">
      <a class="quiet-link sub" href={lessonHash(lesson)}>{question}</a>
      <p class="bold">{answer}</p>
    </li>
  {/each}
</ul>
<p class="hstack wrap gap-12 mt-16">
  <a class="btn primary big" href={hashOf("learn")}>{text.beyond}</a>
  <a class="btn big" href={setupHash("machines")}>{text.ways.setup}</a>
</p>

<style>
li {
  display: block;
}
</style>
