<script lang="ts">
// The lessons on sizing alone, as the third part of the Sizing pages.
import { course } from "virtual:lessons";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import SizingNav from "../sizing/SizingNav.svelte";
import type { LearnStrings } from "./en.ts";
import LessonList from "./LessonList.svelte";
import type { CourseProgress } from "./progress.svelte.ts";

let { progress, text }: { readonly progress: CourseProgress; readonly text: LearnStrings } = $props();
const page = getPage();
const lessons = course.lessons.filter(({ part }) => part === "how-many");
const current = $derived(lessons.find(({ slug }) => progress.stateOf(slug) !== "done"));
</script>

<div class="page-layout">
  <main class="page-main reading">
    <SizingNav current="lessons" language={page.language} />
    <h1 class="page-title">{text.parts["how-many"]}</h1>
    <p class="lede mb-16">{text.lede}</p>
    <p class="bold accent-text mb-4">{text.shortRoute}</p>
    <LessonList lessons={lessons.slice(0, 1)} {current} {progress} {text} />
    <p class="bold sub mt-16 mb-4">{text.ifNeeded}</p>
    <LessonList lessons={lessons.slice(1)} {current} {progress} {text} />
    <p class="mt-16"><a class="btn" href={hashOf("learn")}>{text.back}</a></p>
  </main>
</div>
