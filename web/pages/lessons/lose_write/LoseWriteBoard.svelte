<script lang="ts">
// "Lose a write": five members, each with its disk, its latest vote and its moves.
import {
  LoseWrite,
  type Move,
  movesOf,
  WRITE,
  type WriteSetting,
} from "#core/teaching/puzzles/lose_write.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { untrack } from "svelte";
import type { LearnStrings } from "../en.ts";
import MemberFace from "../picture/MemberFace.svelte";
import { explain } from "./explain.ts";

interface Props {
  /** Read once. */
  readonly setting: WriteSetting;
  /** The step is over. If the picture does not show its conclusion, the example replaces it. */
  readonly isShown: boolean;
  readonly onsolved: (answer: "lost" | "kept") => void;
  readonly text: LearnStrings["loseWrite"];
}
let { setting, isShown, onsolved, text }: Props = $props();
const page = getPage();
let game = untrack(() => new LoseWrite(setting));
const isCommitted = game.state.fate === "safe";
let played = $state.raw(game.state);
let hasCampaigned = $state(false);
let board: HTMLElement | undefined = $state();

const shown = $derived.by(() => {
  const { fate, election } = played;
  const isRefused =
    election?.isWon === false &&
    election.votes.includes("olderLog") &&
    !election.hadWrite[election.candidate];
  if (!isShown || (isCommitted ? isRefused : fate === "lost")) return played;
  const example = new LoseWrite(setting);
  return setting.example.map((move) => example.play(move)).at(-1)!;
});
const [fact, meaning] = $derived(explain(shown, text));
/** The reader was to lose the write, and has committed it. */
const isSaved = $derived(!isCommitted && shown.fate === "safe");

function play(move: Move): void {
  played = game.play(move);
  hasCampaigned ||= played.election !== null;
  if (played.fate === "lost") onsolved("lost");
}

function startOver(): void {
  game = new LoseWrite(setting);
  played = game.state;
  board!.querySelector("button")!.focus();
}
</script>

<div data-fate={shown.fate} bind:this={board}>
  <p class="caption" role="status" data-caption>
    <b>{fact}</b> <span class="sub">{isSaved ? text.saved : meaning}</span>
  </p>
  <div class="members text-center" style:--row-count={isShown ? 5 : 8}>
    {#each shown.members as { name, role, term, isIsolated, hasWrite }, member (name)}
      {@const vote = shown.election?.votes[member]}
      {@const status = role === "stopped" || !isIsolated ? page.text.roles[role] : text.isolated}
      {@const offered = movesOf(shown, member)}
      <div class="member" class:isIsolated role="group" aria-labelledby="lose-{name}" data-server={name}>
        <MemberFace {role} {term} />
        <b id="lose-{name}">{name}</b>
        <span class="status sub">{status}</span>
        <span class="disk bold" class:hasWrite role="img" aria-label={text.disk(hasWrite)}>
          {hasWrite ? `${WRITE.key}=${WRITE.value}` : ""}
        </span>
        {#key shown}
          <p class="ballot centered" class:refusal={vote === "olderLog"} data-vote={vote}>
            {vote ? text.votes[vote] : ""}
          </p>
        {/key}
        <!-- The buttons keep their places, and so the focus, when their moves change. -->
        {#each isShown ? [] : [offered[0]!, offered[1]!, "campaign" as const] as kind, slot (slot)}
          <button
            type="button"
            class="btn"
            aria-label={page.text.about(name, text.moves[kind])}
            aria-disabled={!offered.includes(kind)}
            onclick={() => play({ kind, member })}>
            {text.moves[kind]}
          </button>
        {/each}
      </div>
    {/each}
  </div>
  {#if !isShown && (isSaved || (isCommitted && hasCampaigned))}
    <p class="centered mt-8">
      <button type="button" class="btn big" onclick={() => (isSaved ? startOver() : onsolved("kept"))}>
        {isSaved ? text.again : text.impossible}
      </button>
    </p>
  {/if}
</div>

<style>
.caption {
  align-content: end;
  min-height: calc(2 * var(--lh-xl));
  margin-bottom: var(--s-12);
  font-size: var(--t-lead);
  line-height: var(--lh-xl);
}
.members {
  --face: min(80px, 100%);
  display: grid;
  grid-template-columns: repeat(5, minmax(0, 1fr));
  gap: var(--s-4) var(--s-8);
  font-size: var(--t-md);
  line-height: 1.3;
}
.member {
  display: grid;
  grid-row: span var(--row-count);
  grid-template-rows: subgrid;
  grid-template-columns: minmax(0, 1fr);
  padding: var(--s-12) var(--s-8) var(--s-8);
  border: 1px solid transparent;
  border-radius: var(--r-lg);
  background: var(--page);
}
.isIsolated {
  border: 1px dashed var(--ink);
  background: none;
}
.disk {
  align-content: center;
  height: 2em;
  border: 1px dashed var(--ink-4);
  border-radius: var(--r-sm);
}
.hasWrite {
  border: 0;
  color: var(--on-ink);
  background: var(--ink);
}
.ballot {
  min-height: 2.9em;
  border-radius: var(--r-sm);
}
.refusal {
  color: var(--accent);
  background: var(--accent-wash);
  box-shadow: inset 0 0 0 1.5px;
  font-weight: var(--w-bold);
}
.member .btn {
  justify-content: center;
  padding: 0;
  font-size: inherit;
}
[aria-disabled="true"] {
  opacity: 0.45;
}
@media (max-width: 799.9px) {
  .caption {
    align-content: center;
    min-height: 54px;
    margin: calc(-1 * var(--s-8)) 0 var(--s-4);
    font-size: var(--t-md);
    line-height: 18px;
  }
}
@media (max-width: 1099.9px) {
  .members {
    --face: 46px;
    gap: var(--s-2);
    font-size: min(var(--t-xs), 3.3vw);
  }
  .member {
    padding: var(--s-4) var(--s-2) var(--s-2);
  }
  .member .btn {
    height: 36px;
    min-height: 0;
  }
}
</style>
