<script lang="ts">
// The end of "Three or five?": the recommendation, each choice in Sizing, and the next lesson.
import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { lessonHash } from "#web/addresses/lessons.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { LearnStrings } from "../en.ts";
import NextOnPath from "../NextOnPath.svelte";
import { takesFocus } from "../takes_focus.ts";

interface Props {
  readonly lesson: Lesson;
  readonly text: LearnStrings;
  /** Forgets the reader's answers. */
  onagain(): void;
}
let { lesson, text, onagain }: Props = $props();
const CHOICES = [
  { size: 3, sites: "1+1+1" },
  { size: 5, sites: "2+2+1" },
] as const;
</script>

<h1 class="balanced" tabindex="-1" {@attach takesFocus}>{text.sizes.verdict}</h1>
<div class="choices vstack gap-12 mt-12">
  {#each CHOICES as { size, sites } (size)}
    {const { when, why, open } = $derived(text.sizes.choices[size])}
    <div class="card vstack gap-8">
      <p><b>{when}</b> {why}</p>
      <a class="btn" href="{hashOf('lab')}?sites={sites}&rtt=zones">{open}</a>
    </div>
  {/each}
  <p class="sub">{text.sizes.zones}</p>
  <NextOnPath {lesson} {text} />
  <p>
    <a class="touch-target" href={lessonHash(lesson, lesson.steps[0]!.id)} onclick={onagain}>{text.again}</a>
  </p>
</div>

<style>
h1 {
  font-size: var(--title-size);
  line-height: 1.22;
}
.choices {
  font-size: var(--option-size);
  line-height: 1.45;
}
</style>
