<script lang="ts">
// The exercise between the lessons on sizing and the reader's own cluster: three briefs, then any number of drawn
// ones.
import { type Lesson, OWN_CLUSTER } from "#core/teaching/lessons/mod.ts";
import { PUZZLE_SEEDS } from "#core/teaching/sizing/briefs/draw.ts";
import { lessonHash } from "#web/addresses/lessons.ts";
import { type BriefId, yourTurnHash } from "#web/addresses/your_turn.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { untrack } from "svelte";
import { learnEn } from "../en.ts";
import NotKept from "../NotKept.svelte";
import type { CourseProgress } from "../progress.svelte.ts";
import { explanationOf } from "../explanations.ts";
import { learnZh } from "../zh.ts";
import { briefIn, FIXED_IDS, hasSolved } from "./attempts.ts";
import BriefBoard from "./BriefBoard.svelte";

let { lessons, progress }: { readonly lessons: readonly Lesson[]; readonly progress: CourseProgress } =
  $props();
const page = getPage();
const { router } = page;
const text = $derived(page.language === "zh" ? learnZh : learnEn);
const words = $derived(text.yourTurn);

const { query } = $derived(router.place);
const asked = $derived(briefIn(query));
const firstUnsolved = () => FIXED_IDS.find((one) => !hasSolved(progress, one)) ?? otherBrief(0);
const id = $derived(asked ?? untrack(firstUnsolved));
const following = $derived(id[0] === "brief" ? FIXED_IDS[id[1]] : undefined);
const another = $derived(yourTurnHash(otherBrief(id[1])));
const ownCluster = $derived(
  `${lessonHash(lessons.find(({ slug }) => slug === OWN_CLUSTER)!)}?${id.join("=")}`,
);
const earlier = $derived(explanationOf(progress, "sizing").text);

// The address always names the brief, so that it can be shared.
$effect(() => router.scope.keepQuery(new URLSearchParams(id.join("="))));

function otherBrief(present: number): BriefId {
  const { min, max } = PUZZLE_SEEDS;
  const seed = min + (crypto.getRandomValues(new Uint32Array(1))[0]! % (max - min));
  return ["seed", seed === present ? max : seed];
}
</script>

{#snippet onward(canRun: boolean)}
  {#if following}<a class="btn primary big" href={yourTurnHash(following)}>{words.next}</a>{/if}
  <a class={["btn big", { primary: !following }]} href={ownCluster}>
    {canRun ? words.run : text.nextLesson}
  </a>
  {#if !following}<a class="btn big" href={another}>{words.another}</a>{/if}
{/snippet}

<div class="page-layout">
  {#key id.join()}
    <main class="page-main">
      <div class="title hstack wrap gap-12">
        <h1 class="column-title">{words.title}</h1>
        <nav class="hstack gap-4" aria-label={words.briefs}>
          {#each FIXED_IDS as one (one)}
            {const isSolved = $derived(hasSolved(progress, one))}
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
        <p class="text-md sub not-on-phone">{words.lede}</p>
      </div>
      <NotKept {progress} />
      <BriefBoard {id} {progress} learnText={text} nextLesson={ownCluster} {onward} />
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
  padding-top: clamp(8px, 10dvh - 48px, 48px);
  padding-inline: max(var(--s-16), 50% - 604px);
}
.title {
  margin-bottom: var(--s-24);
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
@media (max-width: 799.9px) {
  main {
    padding-top: var(--s-8);
  }
  .title {
    margin-bottom: var(--s-6);
  }
}
</style>
