<script lang="ts">
// The step that ends "Three or five?": three briefs, then as many drawn ones as the reader likes.
import { EXAM_SEED_MAX } from "#core/teaching/lessons/exam/closing_exam.ts";
import type { Lesson } from "#core/teaching/lessons/mod.ts";
import { lessonHash, lessonPosition, numberedOf } from "#web/addresses/lessons.ts";
import { type BriefId, yourTurnHash } from "#web/addresses/your_turn.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { untrack } from "svelte";
import { learnEn } from "../en.ts";
import { otherSeed, seedIn } from "../exam/exam.svelte.ts";
import type { CourseProgress } from "../progress.svelte.ts";
import { explanationOf } from "../revise/explanations.ts";
import StepDots from "../StepDots.svelte";
import { learnZh } from "../zh.ts";
import { FIXED_IDS, hasSolved } from "./attempts.ts";
import BriefBoard from "./BriefBoard.svelte";

let { lessons, progress }: { readonly lessons: readonly Lesson[]; readonly progress: CourseProgress } =
  $props();
const page = getPage();
const { router } = page;
const text = $derived(page.language === "zh" ? learnZh : learnEn);
const words = $derived(text.yourTurn);
const lesson = $derived(lessons.find(({ sizes }) => sizes.length > 0)!);
const place = $derived(lessonPosition(lessons, lesson)!);

const { query } = $derived(router.place);
const asked = $derived.by((): BriefId | undefined => {
  const seed = seedIn(query);
  return seed === null ? FIXED_IDS[Number(query.get("brief")) - 1] : ["seed", seed];
});
const firstUnsolved = (): BriefId =>
  FIXED_IDS.find((one) => !hasSolved(progress, one)) ?? ["seed", otherSeed(0)];
const id = $derived(asked ?? untrack(firstUnsolved));
const following = $derived(id[0] === "brief" ? FIXED_IDS[id[1]] : undefined);
const another = $derived(yourTurnHash(["seed", otherSeed(id[1])]));
const earlier = $derived(explanationOf(progress, "sizing").text);

// The address always names the brief, so that it can be shared.
$effect(() => router.scope.keepQuery(new URLSearchParams(id.join("="))));
</script>

{#snippet onward()}
  {#if following}<a class="btn primary big" href={yourTurnHash(following)}>{words.next}</a>
  {:else}
    <a class="btn primary big" href={another}>{words.another}</a>
    <a class="btn big" href={lessonHash(numberedOf(lessons)[place]!)}>{text.nextLesson}</a>
  {/if}
{/snippet}

<div class="page-layout">
  {#key id.join()}
    <main class="page-main">
      <div class="hstack gap-12 text-md muted">
        {text.lesson(place)}<StepDots {lesson} current="your-turn" {text} />
      </div>
      <div class="hstack wrap gap-12 mb-16">
        <h1 class="column-title">{words.title}</h1>
        <nav class="hstack gap-4" aria-label={words.briefs}>
          {#each FIXED_IDS as one (one)}
            {@const isSolved = hasSolved(progress, one)}
            <a
              class="btn"
              href={yourTurnHash(one)}
              aria-label={words.brief(one[1], isSolved)}
              aria-current={one === id ? "step" : undefined}>
              {one[1]}{isSolved ? " ✓" : ""}
            </a>
          {/each}
          <a class="btn" href={another} aria-current={id[0] === "seed" ? "step" : undefined}>
            {words.another}
          </a>
        </nav>
      </div>
      {#if !asked && (query.has("seed") || query.has("brief"))}<p class="warn mb-12" role="alert">
          {words.unknown(EXAM_SEED_MAX)}
        </p>{/if}
      {#if progress.error}<p class="warn mb-12">{text.notKept(progress.error.text)}</p>{/if}
      <BriefBoard {id} {progress} strings={words} {onward} />
      {#if id[0] === "seed"}<p class="sub mt-24">{words.seed(id[1])}</p>{/if}
      {#if earlier}
        <details class="mt-24">
          <summary>{words.earlier}</summary>
          <p class="break-anywhere">{earlier}</p>
        </details>
      {/if}
    </main>
  {/key}
</div>

<style>
main {
  padding-top: var(--s-16);
  padding-inline: max(var(--s-16), 50% - 540px);
}
nav a {
  justify-content: center;
  min-width: 44px;
  padding-inline: var(--s-8);
}
[aria-current] {
  border-color: var(--accent);
  background: var(--accent-wash);
}
</style>
