<script lang="ts">
// One question: what is asked, what the member knows, what it cannot know, and two answers that look alike.
import { isChord, shortcutKey } from "#web/kit/shortcuts.ts";
import type { AskedDecision, Question } from "../core/question.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { PlayStrings } from "./en.ts";
import Icon from "#web/kit/Icon.svelte";
import Kbd from "#web/kit/Kbd.svelte";
import { countedIn, questionLogRows } from "./log_rows.ts";
import LogRows from "./LogRows.svelte";
import Pips from "./Pips.svelte";

interface Props {
  readonly question: Question;
  readonly text: PlayStrings;
  readonly onanswer: (yes: boolean) => void;
}
let { question, text, onanswer }: Props = $props();
const page = getPage();

/** All rules that a question of this kind can be about: one alone would give the answer away. */
const RULES: Readonly<Record<Question["kind"], readonly AskedDecision[]>> = {
  vote: ["vote", "newerLog"],
  count: ["ballot", "lateAnswer"],
  lead: ["quorum"],
  append: ["append"],
  disk: ["disk"],
  commit: ["quorum", "leaderCommit"],
  stepDown: ["stepDown"],
  read: ["read"],
};
const words = $derived(text.wording(question));
const rows = $derived(questionLogRows(question));
const counted = $derived(countedIn(question));

function press(event: KeyboardEvent): void {
  const key = shortcutKey(event);
  if (isChord(event) || event.repeat || page.paletteOpen) return;
  if (key === "y" || key === "n") onanswer(key === "y");
}
</script>

<svelte:window onkeydown={press} />

<p class="state">
  <span class="chip dark"><Icon name="pause" size={12} />{text.stopped}</span>{text.takeTime}
</p>
<h2 tabindex="-1" data-question={question.kind}>{words.title}</h2>
<section class="vstack ruled">
  <h3>{text.know}</h3>
  {#if rows.length > 0}<LogRows {rows} own={question.seat} {text} />{/if}
  {#if counted}<Pips {counted} />{/if}
  <p>
    {#each words.facts as fact (fact)}<span>{fact}</span>{/each}
  </p>
  {#if rows.some(({ cells }) => cells.length > 0)}<p class="small-label">{text.cellKey}</p>{/if}
</section>
<section class="vstack ruled">
  <h3>{text.cannotKnow}</h3>
  <ul class="plain-list">
    {#each words.unknown as line (line)}<li class="hstack baseline gap-8">{line}</li>{/each}
  </ul>
</section>
<div class="answers columns gap-8">
  <button
    type="button"
    class="hstack gap-8 bold text-center"
    data-answer="yes"
    onclick={() => onanswer(true)}>
    {words.yes}<Kbd key="Y" />
  </button>
  <button
    type="button"
    class="hstack gap-8 bold text-center"
    data-answer="no"
    onclick={() => onanswer(false)}>
    {words.no}<Kbd key="N" />
  </button>
</div>
<details class="text-md">
  <summary class="accent-text">{text.showRule}</summary>
  {#each RULES[question.kind] as decision (decision)}<p>{text.rules[decision]}</p>{/each}
</details>

<style>
section {
  gap: 0.35em;
  padding-top: 0.55em;
}
section span:not(:only-child) {
  display: block;
}
li::before {
  content: "?" / "";
  flex: none;
  width: 18px;
  border: 1px dashed var(--ink-4);
  border-radius: 50%;
  color: var(--ink-3);
  font-size: var(--t-xs);
  line-height: var(--lh-xs);
  text-align: center;
  translate: 0 -2px;
}
.answers {
  position: sticky;
  bottom: 0;
  grid-template-columns: 1fr 1fr;
  padding: var(--s-4) 0;
  background: var(--raised);
}
button {
  justify-content: center;
  min-height: var(--answer-height, 64px);
  padding: 0 var(--s-8);
  border: 2px solid var(--accent);
  border-radius: var(--r-lg);
  color: var(--accent);
  font-size: var(--t-xl);
}
button:hover {
  background: var(--accent-wash);
}
summary {
  line-height: var(--hit);
}
</style>
