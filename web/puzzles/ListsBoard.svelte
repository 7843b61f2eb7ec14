<script lang="ts">
// The membership-change puzzle: the reader partitions the members, trying to get one leader under the old
// configuration and another under the new one.
import { untrack } from "svelte";
import { countOn, elects, type ListChange, membersIn, twoLeaders } from "#core/teaching/puzzles/lists.ts";
import { CROWN } from "../kit/geometry/marks.ts";
import { getPage } from "../app/page.svelte.ts";
import { boardStrings } from "./board_words.ts";
import Verdict from "../kit/Verdict.svelte";
import { withFullStop } from "../kit/announcer.ts";
import { createVoice } from "../kit/voice.ts";

interface Props {
  readonly change: ListChange;
  /** Shows the answer, unless the reader has found it. */
  readonly isShown?: boolean;
  /** A lesson has its own buttons to show the answer and to start over. */
  readonly isInLesson?: boolean;
  /** If omitted, the board has no counts, no verdict and no answer buttons. */
  readonly onsolved?: (answer: "two" | "none") => void;
}
let { change, isShown = false, isInLesson = false, onsolved }: Props = $props();
const page = getPage();
const say = createVoice();
const text = $derived(boardStrings(page.language).lists);

/** The sides of the partition, named after the configuration that each one uses. */
const SIDES = ["earlier", "later"] as const;
const members = $derived(membersIn(change));
const solution = $derived(twoLeaders(change));
let chosenLaterSide: readonly number[] | null = $state.raw(null);
let hasClaimedSafe = $state(false);
const later = $derived(
  chosenLaterSide ?? (isShown ? solution : null) ?? members.filter((one) => !change.earlier[0].includes(one)),
);
const sides = $derived({ earlier: members.filter((one) => !later.includes(one)), later });
const hasTwoLeaders = $derived(SIDES.every((side) => elects(change[side], sides[side])));
const isProvenSafe = $derived(solution === null && (hasClaimedSafe || isShown));

// Showing the answer replaces a wrong attempt.
$effect(() => {
  if (isShown && !untrack(() => hasTwoLeaders)) chosenLaterSide = null;
});

function split(next: readonly number[]): void {
  chosenLaterSide = next;
  hasClaimedSafe &&= solution === null;
  say(splitText);
  if (hasTwoLeaders) onsolved?.("two");
}

function claimSafe(): void {
  hasClaimedSafe = true;
  if (solution === null) onsolved?.("none");
}

function switchSides(member: number): void {
  split(later.includes(member) ? later.filter((one) => one !== member) : [...later, member]);
}

const splitText = $derived(
  SIDES.map((side) => {
    const result = elects(change[side], sides[side]) ? text.leader : text.noLeader;
    return withFullStop(page.text.about(text.sides[side], result));
  }).join(" "),
);
const hint = $derived.by(() => {
  if (hasClaimedSafe) return text.wrongClaim;
  return isInLesson && page.phone ? "" : text.how;
});
const verdict = $derived.by(() => {
  if (hasTwoLeaders) return { mark: "bad", title: text.both, note: text.bothNote } as const;
  if (isProvenSafe)
    return { mark: "good", title: text.none, note: text.noneNote(2 ** members.length) } as const;
  return { mark: null, title: text.notYet, note: hint };
});
</script>

{#snippet count(side: (typeof SIDES)[number])}
  {const wins = $derived(onsolved !== undefined && elects(change[side], sides[side]))}
  <div class={["side", side, { wins }]}>
    <p class="head hstack stretch spread text-sm">
      <span>{text.sides[side]}</span>
      <b>
        {#if wins}<svg width="16" height="14" viewBox="-8 -8 16 14" aria-hidden="true">
            <path d={CROWN} />
          </svg>{/if}{onsolved === undefined ? "?" : wins ? text.leader : text.noLeader}
      </b>
    </p>
    {#each change[side] as list, at (at)}
      {const { count, needed } = $derived(countOn(list, sides[side]))}
      {const isOld = $derived(change[side].length === 2 ? at === 0 : side === "earlier")}
      <p class="list voters hstack wrap gap-2 size-sm mt-2">
        <span>{isOld ? text.lists.old : text.lists.next}</span>
        {#each list as number (number)}<i class={{ here: sides[side].includes(number) }}>{number}</i>{/each}
        {#if onsolved !== undefined}<span class="sub">{text.count(count, list.length, needed)}</span>{/if}
      </p>
    {/each}
  </div>
{/snippet}

<div class="board" data-board={hasTwoLeaders ? "two" : isProvenSafe ? "none" : "open"}>
  {@render count("earlier")}
  <div class="members columns gap-4">
    <i class="wall"></i>
    {#each members as number (number)}
      {const side = $derived(later.includes(number) ? "later" : "earlier")}
      <button
        type="button"
        class={side}
        style:grid-column={members.indexOf(number) + 1}
        data-member={number}
        aria-label={text.move(`infra${number}`, text.sides[side])}
        onclick={() => switchSides(number)}>
        infra{number}
      </button>
    {/each}
  </div>
  {@render count("later")}
  {#if onsolved !== undefined}
    <Verdict {...verdict} />
    {#if !(isInLesson && isShown)}
      <p class="acts touch-targets hstack wrap gap-8">
        <button type="button" class="btn" onclick={claimSafe}>{text.claim}</button>
        {#if !isInLesson}
          <button
            type="button"
            class="btn"
            onclick={() => (solution === null ? claimSafe() : split(solution))}>
            {text.show}
          </button>
        {/if}
      </p>
    {/if}
  {/if}
</div>

<style>
.board {
  max-width: 640px;
}
.members {
  --disc: 56px;
  grid-template: var(--disc) 8px var(--disc) / repeat(5, minmax(0, 1fr));
  margin: var(--s-6) 0;
}
.wall {
  grid-area: 2 / 1 / auto / -1;
  background: repeating-linear-gradient(115deg, var(--ink) 0 2px, var(--line) 2px 7px);
}
.members button {
  grid-row: 1;
  justify-self: center;
  width: var(--disc);
  border: 1.5px solid var(--accent);
  border-radius: 50%;
  background: var(--accent-wash);
  font-size: var(--t-sm);
  font-weight: 700;
  text-align: center;
}
.members button.later {
  grid-row: 3;
}
.side {
  padding: 5px 10px;
  border: 1.5px solid var(--line);
  border-radius: var(--r-md);
}
.wins {
  border-color: var(--water-line);
  background: var(--water);
}
svg {
  display: inline;
  margin-right: var(--s-4);
  fill: var(--ink);
}
.list span {
  min-width: 56px;
}
.list .sub {
  margin-left: auto;
}
@media (max-width: 799.9px) {
  .members {
    --disc: 46px;
  }
}
</style>
