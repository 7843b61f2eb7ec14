<script lang="ts">
// One exercise: a function that decides one question of Raft.
import { untrack } from "svelte";
import { type Exercise, isSolved, type MistakeTexts, type SolutionVerdict } from "../core/verdict.ts";
import type { WriteStrings } from "./en.ts";
import { playHashOfExercise } from "#extras/game/web/addresses.ts";
import ArgumentSheet from "./ArgumentSheet.svelte";
import type { KnownName } from "./editor.ts";
import type { SavedCode } from "./saved_code.svelte.ts";
import { searcherFor } from "./searcher.ts";
import SituationPicture from "./SituationPicture.svelte";
import TaskHead from "./TaskHead.svelte";
import Workbench from "./Workbench.svelte";
import { WHOLE, writeHash } from "./addresses.ts";
import { getPage } from "#web/app/page.svelte.ts";

interface Props {
  readonly exercise: Exercise;
  readonly exercises: readonly Exercise[];
  readonly mistakes: MistakeTexts;
  readonly savedCode: SavedCode;
  readonly text: WriteStrings;
}
let { exercise, exercises, mistakes, savedCode, text }: Props = $props();
const page = getPage();
const language = $derived(page.language);
const names = $derived(
  exercise.arguments.map(({ name, type, description }): KnownName => ({
    name,
    type,
    about: description[language],
  })),
);
const following = $derived(exercises.find(({ number }) => number === exercise.number + 1) ?? null);
const next = $derived(
  following === null
    ? { href: writeHash(WHOLE), title: text.whole }
    : { href: writeHash(following.key), title: following.texts[language].title },
);
const steps = $derived(
  exercises.map(({ key, number, texts }) => ({
    href: writeHash(key),
    title: `${number}. ${texts[language].title}`,
    isDone: savedCode.stateOf(key) === "done",
  })),
);
const searcher = untrack(() => {
  const { decision, functionName } = exercise;
  return searcherFor((source) => ({ kind: "rule", decision, functionName, source }));
});

function keep(verdict: SolutionVerdict | null): void {
  if (verdict !== null && isSolved(verdict)) savedCode.pass(exercise.key, { done: true });
}
</script>

<Workbench
  subject={exercise}
  name={exercise.functionName}
  {searcher}
  {names}
  known={exercise.arguments}
  {mistakes}
  {next}
  {savedCode}
  {text}
  sheetName={text.sideArguments}
  onverdict={keep}>
  {#snippet head()}<TaskHead
      place={text.exercise(exercise.number, exercises.length)}
      {steps}
      at={exercises.indexOf(exercise)}
      words={exercise.texts[language]}
      playHref={playHashOfExercise(exercise.key)}
      {text} />{#if page.narrow}<SituationPicture {exercise} {text} />{/if}{/snippet}
  {#snippet sheet()}<ArgumentSheet {exercise} {language} {text} />{/snippet}
</Workbench>
