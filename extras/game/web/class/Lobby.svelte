<script lang="ts">
// Before and between rounds: how to join, the seats as they fill, and the rounds to choose from.
import type { ClassRound } from "../../core/class/classroom.ts";
import { ROUND_NAMES } from "../../core/rounds.ts";
import { SEATS } from "../../core/scene.ts";
import type { ClassStrings } from "./en.ts";
import LanguageSwitch from "#web/shell/LanguageSwitch.svelte";
import ThemeSwitch from "#web/shell/ThemeSwitch.svelte";
import { seatPosition } from "../ring.ts";
import type { Board } from "./board.ts";
import JoinCode from "./JoinCode.svelte";
import { LESSON } from "./lesson_plan.ts";
import type { Invitation } from "./projector.ts";

interface Props {
  readonly board: Board;
  readonly invitation: Invitation;
  readonly titleOf: (round: ClassRound) => string;
  readonly words: ClassStrings;
  readonly onstart: (round: ClassRound) => void;
}
let { board, invitation, titleOf, words, onstart }: Props = $props();
const planned: readonly ClassRound[] = LESSON.map(({ round }) => round);
const others = ROUND_NAMES.filter((round) => !planned.includes(round));

function fillScreen(): void {
  void (document.fullscreenElement
    ? document.exitFullscreen()
    : document.documentElement.requestFullscreen());
}
</script>

<main class="columns">
  <div class="join flex-column">
    <h1>{words.join}</h1>
    <p class={invitation.isLocal ? "warn" : "sub"}>{invitation.isLocal ? words.localOnly : words.joinHow}</p>
    <JoinCode {invitation} {words} isLarge />
    <div class="seats columns">
      {#each board.clusters as { letter, taken } (letter)}
        <svg viewBox="-160 -150 320 290" role="img" aria-label="{words.cluster(letter)}: {taken.length}/5">
          <text class="extra-bold" font-size="96" text-anchor="middle" dy="0.35em">{letter}</text>
          {#each SEATS as seat (seat)}
            <circle
              class={{ taken: taken.includes(seat) }}
              cx={seatPosition(seat).x}
              cy={seatPosition(seat).y}
              r="28" />
          {/each}
        </svg>
      {/each}
    </div>
  </div>
  <div class="rounds flex-column">
    <h2 class="muted">{words.planned}</h2>
    {#each planned as round, at (round)}
      <button type="button" class="btn" data-round={round} onclick={() => onstart(round)}>
        <span class="sub">{at + 1}</span>{titleOf(round)}
      </button>
    {/each}
    <h2 class="muted">{words.more}</h2>
    {#each others as round (round)}
      <button type="button" class="btn ghost" data-round={round} onclick={() => onstart(round)}>
        {titleOf(round)}
      </button>
    {/each}
  </div>
</main>
<footer>
  <span data-phones={board.phoneCount}>{words.phones(board.phoneCount, board.raftCount)}</span>
  <span class="grow"></span>
  <LanguageSwitch />
  <ThemeSwitch />
  {#if document.fullscreenEnabled}<button type="button" class="btn" onclick={fillScreen}>
      {words.fullScreen}
    </button>{/if}
</footer>

<style>
main {
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) 15em;
  gap: 2em;
}
.join {
  gap: 0.35em;
}
.rounds {
  gap: 0.25em;
}
.join p {
  align-self: start;
  margin-bottom: 0.4em;
}
.seats {
  grid-template-columns: repeat(12, 1fr);
  margin-top: 0.5em;
}
circle {
  fill: none;
  stroke: var(--ink-4);
  stroke-width: 4;
}
.taken {
  fill: var(--accent);
  stroke: var(--accent);
}
h2 {
  margin-top: 0.5em;
  font-size: 1em;
  line-height: inherit;
}
main .rounds .btn {
  justify-content: start;
  height: 2.2em;
}
main .rounds .ghost {
  height: 1.6em;
}
</style>
