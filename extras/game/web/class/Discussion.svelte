<script lang="ts">
// Presents a decision for class discussion in three steps: question, tally and consequences. The clusters are
// paused meanwhile.
import { untrack } from "svelte";
import type { Classroom } from "../../core/class/classroom.ts";
import { clusterLetter } from "../../core/class/seating.ts";
import { discussionTopics, findConsequence, type Tally, tallyAnswers } from "../../core/class/topics.ts";
import { correctRuling, gradeAnswer } from "../../core/question.ts";
import type { ClassStrings } from "./en.ts";
import type { PlayStrings } from "../en.ts";
import Icon from "#web/kit/Icon.svelte";
import { countedIn, questionLogRows } from "../log_rows.ts";
import LogRows from "../LogRows.svelte";
import Pips from "../Pips.svelte";
import AnswerColumn from "./AnswerColumn.svelte";
import type { Board } from "./board.ts";
import ClusterStory from "./ClusterStory.svelte";

interface Props {
  readonly classroom: Classroom;
  readonly board: Board;
  readonly text: PlayStrings;
  readonly words: ClassStrings;
  readonly onback: () => void;
}
let { classroom, board, text, words, onback }: Props = $props();

const games = untrack(() => classroom.tables.map(({ game }) => game));
const topics = discussionTopics(games);
const STEPS = ["question", "numbers", "followed"] as const;
let at = $state(0);
let step = $state<(typeof STEPS)[number]>("question");
/** The answers of "Ask the class again". */
let second: Tally | "few" | null = $state.raw(null);
let showsStory = $state(false);
let story: ClusterStory | undefined = $state();

const topic = $derived(topics[at]);
const followed = $derived(
  topic && step === "followed"
    ? [true, false].map((yes) => ({
        ...findConsequence(games, topic, yes),
        grade: gradeAnswer(topic.question, yes),
      }))
    : null,
);
const harmed = $derived(followed?.find(({ game }) => game.harm !== null));
const harmedLetter = $derived(harmed?.cluster == null ? null : clusterLetter(harmed.cluster));

function turn(by: number): void {
  classroom.askAll(null);
  at = (at + by + topics.length) % topics.length;
  step = "question";
  second = null;
}

function go(by: number): void {
  if (showsStory) return story?.step(by);
  closePoll();
  step = STEPS[STEPS.indexOf(step) + by] ?? step;
}

function closePoll(): void {
  if (classroom.poll !== null) second = tallyAnswers([...classroom.poll.answers.values()]) ?? "few";
  classroom.askAll(null);
}

function press({ key }: KeyboardEvent): void {
  if (key === "ArrowRight" || key === "PageDown") go(1);
  else if (key === "ArrowLeft" || key === "PageUp") go(-1);
}
</script>

<svelte:window onkeydown={press} />

{#if showsStory && harmed}
  <ClusterStory bind:this={story} game={harmed.game} letter={harmedLetter ?? ""} {text} />
{:else if topic}
  {const { question, tally } = $derived(topic)}
  {const wording = $derived(text.wording(question))}
  {const rows = $derived(questionLogRows(question))}
  {const counted = $derived(countedIn(question))}
  <main class="columns" data-step={step}>
    <div>
      <p class="sub">{words.talk.had(tally && tally.yes + tally.no)}</p>
      <h1>{wording.title}</h1>
      <p>{wording.facts.join(" ")}</p>
    </div>
    <div class="known vstack">
      {#if rows.length > 0}<LogRows {rows} own={question.seat} {text} />{/if}
      {#if counted}<Pips {counted} />{/if}
    </div>
    {#each ["yes", "no"] as const as answer, column (answer)}
      {const secondTally = $derived(step === "question" || second === "few" ? null : second)}
      <AnswerColumn
        answer={wording[answer]}
        count={step === "question" ? null : (tally?.[answer] ?? null)}
        secondCount={secondTally?.[answer] ?? null}
        followed={followed?.[column] ?? null}
        {text}
        {words} />
    {/each}
    <p class="rule">
      {#if step === "followed"}<b>{text.rules[correctRuling(question).decision]}</b> {text.reason(question)}
      {:else if step === "numbers" && second === "few"}{words.talk.fewAgain}
      {:else if step === "numbers" && tally === null && second === null}{words.talk.few}{/if}
    </p>
  </main>
{:else}
  <main class="columns">
    <h1>{words.talk.none}</h1>
  </main>
{/if}
<footer>
  {#if showsStory}
    <button type="button" class="btn" onclick={() => (showsStory = false)}>{words.talk.toDecision}</button>
  {:else if topic}
    <button type="button" class="btn previous" aria-label={words.talk.previous} onclick={() => turn(-1)}>
      <Icon name="down" />
    </button>
    <span>{words.talk.of(at + 1, topics.length)}</span>
    <button
      type="button"
      class="btn following"
      aria-label={words.talk.following}
      data-do="turn"
      onclick={() => turn(1)}>
      <Icon name="down" />
    </button>
    {#if board.pollCount !== null}
      <button
        type="button"
        class="btn"
        data-do="closePoll"
        data-answered={board.pollCount}
        onclick={closePoll}>
        {words.talk.closePoll(board.pollCount, board.phoneCount)}
      </button>
    {:else if step !== "followed"}
      <button type="button" class="btn" data-do="askAgain" onclick={() => classroom.askAll(topic.question)}>
        {words.talk.askAgain}
      </button>
    {:else if harmed}
      <button type="button" class="btn" data-do="story" onclick={() => (showsStory = true)}>
        <Icon name="play" />{words.talk.watch(harmedLetter)}
      </button>
    {/if}
  {/if}
  <span class="grow"></span>
  <button
    type="button"
    class={["btn", { primary: !topic || step === "followed" }]}
    data-do="back"
    onclick={onback}>
    {words.talk.back}
  </button>
  {#if topic && step !== "followed"}
    <button type="button" class="btn primary" data-do="step" onclick={() => go(1)}>
      {step === "question" ? words.talk.showNumbers : words.talk.showAnswer}
    </button>
  {/if}
</footer>

<style>
main {
  grid-template: auto minmax(0, 1fr) auto / repeat(2, minmax(0, 1fr));
  gap: 0.5em 2em;
}
.known {
  align-content: center;
  gap: 0.4em;
  font-size: 1.25em;
}
.rule {
  grid-column: 1 / -1;
  min-height: 2.7em;
  font-size: 1.2em;
}
.previous :global(.icon) {
  rotate: 90deg;
}
.following :global(.icon) {
  rotate: -90deg;
}
</style>
