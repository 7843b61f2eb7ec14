<script lang="ts">
// Shows a finished round: its outcome, the events that led to any violation, and the answers. A diagram shows
// all five members at the selected event.
import type { Snippet } from "svelte";
import type { Game } from "../core/game.ts";
import { gradeAnswer } from "../core/question.ts";
import type { Seat } from "../core/scene.ts";
import { explainOutcome } from "../core/verdict.ts";
import type { PlayStrings } from "./en.ts";
import Icon from "#web/kit/Icon.svelte";
import AnswerList from "./AnswerList.svelte";
import ClusterRing from "./ClusterRing.svelte";
import LogRows from "./LogRows.svelte";
import SeatLabel from "./SeatLabel.svelte";
import { storyLines } from "./story_lines.ts";

interface Props {
  readonly game: Game;
  readonly seat: Seat;
  readonly text: PlayStrings;
  readonly ontakeback: (count: number) => void;
  /** The navigation buttons. */
  readonly children: Snippet;
}
let { game, seat, text, ontakeback, children }: Props = $props();

const { harm, deciding, story, isSlower } = $derived(explainOutcome(game));
const lines = $derived(storyLines(story, text, seat));
const isLucky = $derived(
  harm === null && game.answers.some(({ question, yes }) => gradeAnswer(question, yes) === "unsafe"),
);
let chosen = $derived(story.length === 0 ? -1 : lines.length - 1);
const scene = $derived(lines[chosen]?.scene ?? game.scene());
const isViolation = (at: number): boolean => ["broken", "lost", "stale"].includes(lines[at]?.kind ?? "");

/** Marked at the story's last line. */
const lostEntry = $derived(harm?.kind === "lost" && chosen === lines.length - 1 ? harm : null);
</script>

<div class="panel float">
  <h2 tabindex="-1" class={{ "violation-text": harm !== null }} data-outcome={harm?.kind ?? "kept"}>
    {text.outcome(harm)}
  </h2>
  {#if isSlower}<p>{text.slower}</p>{/if}
  {#if isLucky}<p>{text.lucky}</p>{/if}
  {#if harm !== null}
    <h3>{text.story.title}</h3>
    <ol class="plain-list">
      {#each lines as { kind, sentence }, at (at)}
        <li>
          <button
            type="button"
            class={["row-button text-md", { "violation-text": isViolation(at) }]}
            aria-pressed={at === chosen}
            data-line={kind}
            onclick={() => (chosen = at)}>
            <span class="number muted">{at + 1}</span>
            <span class={{ bold: kind === "answer" }}>
              {sentence}
              {#if kind === "answer"}<span class="chip dark">{text.story.yours}</span>{/if}
            </span>
          </button>
        </li>
      {/each}
    </ol>
    {#each deciding as { question }, at (at)}<p class="warn text-md">{text.reason(question)}</p>{/each}
  {/if}
  <div class="go hstack wrap gap-8">
    {#if deciding[0]}
      <button
        type="button"
        class="btn big"
        data-take-back
        onclick={() => ontakeback(game.answers.indexOf(deciding[0]!))}>
        <Icon name="undo" />{text.takeBack}
      </button>
    {/if}
    {@render children()}
  </div>
  <AnswerList {game} {text} {ontakeback} />
</div>
<div class="truth region gap-8 size-lg">
  <svg class="fills-cell" viewBox="-160 -162 320 304" role="img" aria-label={text.ring}>
    <ClusterRing {scene} discRadius={22} isHarmed={isViolation(chosen)} />
    {#each scene.members as member (member.seat)}
      <SeatLabel
        seat={member.seat}
        gap={32}
        size={10.5}
        tag={member.seat === seat ? text.you : ""}
        note={text.roles[member.role]} />
    {/each}
  </svg>
  <LogRows
    rows={scene.members.map((member) => ({ seat: member.seat, cells: member.log }))}
    own={seat}
    lost={lostEntry}
    {text} />
</div>

<style>
ol {
  margin: -8px -8px 0;
}
li button {
  padding: var(--s-4) var(--s-8);
}
.chip {
  height: 20px;
}
.truth {
  grid-template-rows: minmax(0, 1fr) auto;
  justify-items: center;
  --box-height: 1.9em;
}
@media (max-width: 799.9px) {
  .truth {
    grid-template-rows: 300px auto;
    font-size: var(--t-md);
  }
}
</style>
