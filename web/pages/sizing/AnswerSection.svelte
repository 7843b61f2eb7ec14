<script lang="ts">
// One of the three answers: its verdict, then its content. A child of class `pair` has a figure beside its
// words.
import type { Fact } from "#core/teaching/sizing/answers/answer.ts";
import { noticesFor } from "#core/teaching/sizing/answers/notices.ts";
import type { Snippet } from "svelte";
import CodeText from "../../kit/CodeText.svelte";
import type { SizingStrings } from "./en.ts";
import type { Question } from "./QuestionBar.svelte";
import { getSizing } from "./sizing.svelte.ts";
import Spoken from "#web/kit/Spoken.svelte";
import { withFullStop } from "#web/kit/announcer.ts";

interface Props {
  readonly question: Question;
  readonly answer: Fact;
  readonly link?: { readonly href: string; readonly text: string } | null;
  readonly text: SizingStrings;
  readonly children: Snippet;
}
let { question, answer, link, text, children }: Props = $props();
const sizing = getSizing();
const isFirst = $derived(question === "survive");
const counts = $derived(sizing.description.placement.sites.map(({ voters, learners }) => voters + learners));
const spoken = $derived(
  isFirst ? text.answers.sentences([withFullStop(text.placement(counts)), answer.title]) : answer.title,
);
</script>

<!-- A new placement is followed by what it survives, even if that is the same as before. -->
<Spoken text={sizing.refusal ? "" : spoken} onlyChanges />
<section class:isFirst data-answer={question} aria-label={text.answers.questions[question]}>
  <p class="question bold muted mb-6">
    {isFirst ? text.placement(counts) : text.answers.questions[question]}
  </p>
  <h2 class="break-anywhere" tabindex="-1">
    {answer.title.replace(/(?<=\d) /g, "\u00a0")}
  </h2>
  <p class="lead text-lg sub mt-4">
    <CodeText text={answer.text} />
    {#if link}<a href={link.href}>{link.text}</a>{/if}
  </p>
  {#each noticesFor(sizing.description, text.answers, question) as notice (notice)}
    <p class="warn mt-12"><span><CodeText text={notice} /></span></p>
  {/each}
  {@render children()}
</section>

<style>
section {
  padding: var(--s-48) 0;
  border-top: 1px solid var(--line);
  scroll-margin-top: calc(var(--h-questions) - 1px);
}
.isFirst {
  padding-top: var(--s-24);
  border: 0;
}
h2 {
  font-size: var(--t-3xl);
  line-height: var(--lh-4xl);
  letter-spacing: -0.02em;
}
h2:lang(zh) {
  letter-spacing: 0;
}
section > :global(.pair) {
  display: grid;
  grid-template-columns: minmax(0, 5fr) minmax(0, 4fr);
  align-items: start;
  gap: var(--s-24) var(--s-48);
  margin-top: var(--s-32);
}
@container answers (max-width: 859.9px) {
  section > :global(.pair) {
    grid-template-columns: minmax(0, 1fr);
  }
}
@media (max-width: 799.9px) {
  section {
    padding: var(--s-24) 0 var(--s-32);
  }
  h2 {
    font-size: var(--t-head);
    line-height: var(--lh-head);
  }
  .question {
    display: none;
  }
  .lead {
    font-size: var(--t-md);
    line-height: var(--lh-md);
  }
  section > :global(.pair) {
    margin-top: var(--s-20);
  }
}
</style>
