<script lang="ts">
// Lists a finished round's answers, each with its grade, explanation, rule and a link to the exercise.
import type { Game } from "../core/game.ts";
import { correctRuling, gradeAnswer } from "../core/question.ts";
import { replayWith } from "../core/verdict.ts";
import type { PlayStrings } from "./en.ts";
import { writeHash } from "#extras/write_raft/web/addresses.ts";
import { WAYS } from "./addresses.ts";

interface Props {
  readonly game: Game;
  readonly text: PlayStrings;
  readonly ontakeback: (count: number) => void;
}
let { game, text, ontakeback }: Props = $props();

const answers = $derived(
  game.answers.map(({ question, yes }, at) => {
    const grade = gradeAnswer(question, yes);
    const cost =
      grade === "right"
        ? replayWith(game, [...game.answers.slice(0, at), { question, yes: !yes }]).harm
        : null;
    // If the game had a violation anyway, do not blame it on the alternative answer.
    return {
      question,
      yes,
      grade,
      cost: game.harm === null ? cost : null,
      decision: correctRuling(question).decision,
    };
  }),
);
</script>

<h3>{text.answersTitle}</h3>
<ol class="plain-list text-md">
  {#each answers as { question, yes, grade, cost, decision }, at (at)}
    {const words = $derived(text.wording(question))}
    <li class="vstack gap-2 ruled" data-grade={grade}>
      <p class="sub">{words.title}</p>
      <p>
        <b>{yes ? words.yes : words.no}</b>
        <span class={["chip", { dark: grade !== "right" }]}>{text.grades[grade]}</span>
        {text.reason(question)}
      </p>
      {#if grade !== "right" || cost !== null}<p class="warn">{text.rules[decision]}</p>{/if}
      {#if cost !== null}<p>{text.otherAnswer(yes ? words.no : words.yes, text.outcome(cost))}</p>{/if}
      <p class="ways hstack gap-20 text-sm">
        <button type="button" class="in-text" onclick={() => ontakeback(at)}>{text.tryOther}</button>
        <a href={writeHash(WAYS[decision].exercise)}>{text.exercise}</a>
      </p>
    </li>
  {/each}
</ol>

<style>
ol {
  margin-top: -8px;
}
li {
  padding: var(--s-8) 0 var(--s-4);
}
.chip {
  height: 20px;
  margin: 0 var(--s-4);
  padding: 0 var(--s-8);
}
.warn {
  margin: var(--s-4) 0;
}
.ways > * {
  line-height: calc(var(--hit) - 4px);
}
</style>
