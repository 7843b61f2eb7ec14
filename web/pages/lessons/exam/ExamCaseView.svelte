<script lang="ts">
// Shows an exam question that has no picture of logs. In the review, it also shows the linearization points
// of a history, or how a duplicated command is applied.
import { type ExamCase, repeatSteps } from "#core/teaching/lessons/exam/cases.ts";
import PointsBoard from "#web/puzzles/PointsBoard.svelte";
import PointsPicture from "#web/puzzles/PointsPicture.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import type { ExamStrings } from "./en.ts";
import { caseWords } from "./case_words.ts";

let {
  asked,
  text,
  isReview = false,
}: {
  readonly asked: ExamCase;
  readonly text: ExamStrings;
  readonly isReview?: boolean;
} = $props();
const page = getPage();
const words = $derived(caseWords(asked, text, page.language));
</script>

<p class={["text-md mb-8", { sub: isReview }]}>{words.given}</p>
{#if asked.topic === "linearizable"}
  {#if isReview}<PointsBoard history={asked.history} isShown />{:else}<PointsPicture
      history={asked.history}
      points={null} />{/if}
{:else if asked.topic === "exactlyOnce" && isReview}
  {const { steps } = $derived(text.cases.exactlyOnce)}
  <ol class="plain-list hstack stretch wrap gap-6 mb-8">
    {#each repeatSteps(asked) as { kind, index, effectCount, isKnown } (index)}
      <li class={["size-sm vstack", { twice: effectCount > 1 }]}>
        <b>{steps[kind](index)}</b><span>{steps.effect(effectCount)}</span><span>
          {isKnown ? steps.known : steps.unknown}
        </span>
      </li>
    {/each}
  </ol>
{/if}
{#if !isReview}<h2 class="text-xl balanced mt-16">{words.question}</h2>{/if}

<style>
li {
  padding: var(--s-6) var(--s-12);
  border: 1.5px solid var(--line-strong);
  border-radius: var(--r-md);
}
.twice {
  border-color: var(--violation);
}
</style>
