<script lang="ts">
// One of the three answers: its verdict, then its content. A child of class `pair` has a figure beside its
// words.
import type { Fact } from "#core/teaching/sizing/answers/answer.ts";
import type { Snippet } from "svelte";
import CodeText from "../../kit/CodeText.svelte";
import type { SizingStrings } from "./en.ts";

interface Props {
  readonly question: keyof SizingStrings["answers"]["questions"];
  readonly answer: Fact;
  readonly link?: { readonly href: string; readonly text: string } | null;
  readonly text: SizingStrings;
  readonly children: Snippet;
}
let { question, answer, link, text, children }: Props = $props();
</script>

<section data-answer={question} aria-label={text.answers.questions[question]}>
  <h2 class="text-xl break-anywhere">{answer.title.replace(/(?<=\d) /g, "\u00a0")}</h2>
  <p class="sub mt-4">
    <CodeText text={answer.text} />
    {#if link}<a href={link.href}>{link.text}</a>{/if}
  </p>
  {@render children()}
</section>

<style>
section > :global(.pair) {
  display: grid;
  grid-template-columns: minmax(0, 5fr) minmax(0, 4fr);
  align-items: start;
  gap: var(--s-24) var(--s-48);
  margin-top: var(--s-24);
}
@container answers (max-width: 859.9px) {
  section > :global(.pair) {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
