<script lang="ts">
// The game's footer: the rounds with their outcomes, Undo, and a button that copies the link.
import { ROUND_NAMES, type RoundName } from "../core/rounds.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { PlayStrings } from "./en.ts";
import Icon from "#web/kit/Icon.svelte";
import type { MemberGame } from "./member_game.svelte.ts";
import { copyText } from "#web/kit/clipboard.ts";

interface Props {
  readonly play: MemberGame;
  readonly states: readonly (keyof PlayStrings["states"])[];
  readonly hashOfRound: (round: RoundName) => string;
  readonly text: PlayStrings;
}
let { play, states, hashOfRound, text }: Props = $props();
const page = getPage();
const answerCount = $derived(play.answers[play.round]?.length ?? 0);
/** The address that was copied last. */
let copied = $state("");

async function copy(): Promise<void> {
  const hash = hashOfRound(play.round);
  if (await copyText(new URL(hash, location.href).href)) copied = hash;
  else page.notice = () => text.byHand;
}
</script>

<footer class="hstack wrap spread bottom-bar">
  <div class="where size-md vstack">
    <b>{text.rounds[play.round].title}</b>
    <span class="small-label">{text.clusterTime((play.scene.atMs / 1000).toFixed(3))}</span>
  </div>
  <nav aria-label={text.roundList}>
    {#each ROUND_NAMES as round, at (round)}
      {const name = $derived(`${at + 1}. ${text.rounds[round].title}: ${text.states[states[at]!]}`)}
      <a
        class={states[at]}
        href={hashOfRound(round)}
        aria-current={round === play.round ? "step" : undefined}
        aria-label={name}
        title={name}>
        <span class="bold text-center on-panel sub">{states[at] === "harmed" ? "!" : at + 1}</span>
      </a>
    {/each}
  </nav>
  <div class="tools hstack wrap gap-8">
    <button
      type="button"
      class="btn"
      data-undo
      disabled={answerCount === 0}
      onclick={() => play.takeBack(answerCount - 1)}>
      <Icon name="undo" />{text.undo}
    </button>
    <button type="button" class="btn" onclick={copy}>
      <Icon name="link" />{copied === hashOfRound(play.round) ? text.copied : text.copy}
    </button>
  </div>
</footer>

<style>
footer {
  gap: var(--s-4) var(--s-24);
  padding: var(--s-12) var(--s-24);
}
.where {
  min-width: 170px;
}
nav {
  display: flex;
  flex: 0 1 520px;
  background: linear-gradient(var(--line-strong) 0 0) center / 90% 1px no-repeat;
}
a {
  display: grid;
  flex: 1;
  place-items: center;
  height: 44px;
  text-decoration: none;
}
a span {
  width: 26px;
  border: 1px solid var(--ink-4);
  border-radius: 50%;
  line-height: 24px;
}
.kept span {
  border-color: var(--ink);
  background: var(--ink);
  color: var(--on-ink);
}
.harmed span {
  border-color: var(--violation-ink);
  background: var(--violation-ink);
  color: var(--on-ink);
}
[aria-current] span {
  box-shadow:
    0 0 0 2px var(--page),
    0 0 0 4px var(--accent);
}
@media (max-width: 799.9px) {
  footer {
    padding: var(--s-12) var(--s-16) var(--s-20);
  }
}
</style>
