<script lang="ts">
// Steps through the events that led to a cluster's violation, showing its members and logs at each.
import type { Game } from "../../core/game.ts";
import { explainOutcome } from "../../core/verdict.ts";
import type { PlayStrings } from "../en.ts";
import ClusterRing from "../ClusterRing.svelte";
import LogRows from "../LogRows.svelte";
import SeatLabel from "../SeatLabel.svelte";
import { storyLines } from "../story_lines.ts";

interface Props {
  readonly game: Game;
  readonly letter: string;
  readonly text: PlayStrings;
}
let { game, letter, text }: Props = $props();
const lines = $derived(storyLines(explainOutcome(game).story, text, null));
let chosen = $state(0);
let list: HTMLElement | undefined = $state();
const { scene } = $derived(lines[chosen]!);
const isLast = $derived(chosen === lines.length - 1);

/** Moves the selection. The presenter's arrow and page keys call this. */
export function step(by: number): void {
  chosen = Math.min(Math.max(chosen + by, 0), lines.length - 1);
  list?.children[chosen]?.scrollIntoView({ block: "nearest" });
}
</script>

<main class="columns">
  <div class="told vstack headed">
    <h1 class="harmed">{text.outcome(game.harm)}</h1>
    <ol class="plain-list overflows" bind:this={list}>
      {#each lines as { kind, sentence }, at (at)}
        <li>
          <button
            type="button"
            class={["row-button", { bold: kind === "answer" }]}
            aria-pressed={at === chosen}
            data-line={kind}
            data-once
            onclick={() => (chosen = at)}>
            <span class="sub">{at + 1}</span>{sentence}
          </button>
        </li>
      {/each}
    </ol>
  </div>
  <div class="seen vstack">
    <svg class="fills-cell" viewBox="-175 -185 350 350" role="img" aria-label={text.ring}>
      <ClusterRing {scene} discRadius={27} isHarmed={isLast} {letter} />
      {#each scene.members as { seat, role } (seat)}<SeatLabel
          {seat}
          gap={34}
          size={18}
          note={text.roles[role]} />{/each}
    </svg>
    <LogRows
      rows={scene.members.map(({ seat, log }) => ({ seat, cells: log }))}
      own={null}
      lost={isLast && game.harm?.kind === "lost" ? game.harm : null}
      {text} />
  </div>
</main>

<style>
main {
  grid-template: minmax(0, 1fr) / minmax(0, 1fr) 22em;
  gap: 1.5em;
}
.told {
  gap: 0.6em;
}
ol {
  font-size: 1.15em;
}
button {
  gap: 0.6em;
  padding: 0.3em 0.5em;
}
.seen {
  grid-template-rows: minmax(0, 1fr) auto;
  justify-items: center;
  --box-height: 1.7em;
}
svg {
  --disc-number: 34px;
}
</style>
