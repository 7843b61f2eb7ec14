<script lang="ts">
// A button for each move that a lesson step offers the reader, under the member, site or link that it acts on.
// The client's requests share one row.
import { type AttemptState, isMove } from "#core/teaching/lessons/course/attempt.ts";
import { isRequest, type Move, type Offer } from "#core/teaching/lessons/moves/moves.ts";
import { nextValueIn } from "#core/teaching/lessons/moves/position.ts";
import { KEY } from "#core/teaching/lessons/moves/turn_based_cluster.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { RowLayout } from "../picture/row_layout.ts";
import type { MoveStrings } from "./en.ts";
import { isFocusFree, moveFocus } from "#web/kit/focus_keeper.ts";

interface Props {
  readonly attempt: AttemptState;
  readonly layout: RowLayout;
  /** The name of the client's member. */
  readonly through: string;
  readonly text: MoveStrings;
  readonly onmove: (move: Move) => void;
}
let { attempt, layout, through, text, onmove }: Props = $props();
const page = getPage();
const { offers, position, turns, stage } = $derived(attempt);
const memberOffers = $derived(
  offers.filter(({ kind }) => kind !== "fail" && kind !== "cut" && !isRequest(kind)),
);
const requestOffers = $derived(offers.filter(({ kind, move }) => isRequest(kind) && move.target === through));
/** In the order of the layout's boxes, one for each site. */
const siteOffers = $derived(offers.filter(({ kind }) => kind === "fail"));
const linkOffer = $derived(offers.find(({ kind }) => kind === "cut"));

function offersFor(memberName: string): readonly Offer[] {
  return memberOffers.filter(({ move }) => move.target === memberName);
}

/** The button that had the focus is gone after "Continue" or "Undo". The member of the latest move gets it back. */
function regainsFocus(buttons: HTMLElement): void {
  if (stage !== "open") return;
  const latestMove = turns.findLast(isMove);
  const memberButton = buttons.querySelector<HTMLElement>(`[data-server="${latestMove?.target}"] button`);
  const focusTarget = memberButton ?? buttons.querySelector("button");
  if (focusTarget !== null && isFocusFree()) moveFocus(focusTarget);
}
</script>

{#snippet button({ move, isPossible }: Offer, memberName?: string)}
  {const label = $derived(
    text.verbs[move.verb](move.verb === "write" ? `${KEY}=${nextValueIn(position)}` : move.target),
  )}
  <!-- An impossible move keeps its place and its focus. -->
  <button
    type="button"
    class="btn"
    aria-label={memberName && page.text.about(memberName, label)}
    aria-disabled={!isPossible}
    data-move={move.verb}
    data-once
    onclick={() => onmove(move)}>
    {label}
  </button>
{/snippet}

<div class={["moves vstack gap-4 mt-4", { compact: layout.isCompact }]} {@attach regainsFocus}>
  {#if memberOffers.length > 0}
    <div class="row" style:margin-left="{layout.firstSlotLeft}px">
      {#each position.members as { name } (name)}
        <div class="member vstack gap-4" style:width="{layout.slotWidth}px" data-server={name}>
          {#each offersFor(name) as offer (offer.kind)}
            {@render button(offer, name)}
          {/each}
        </div>
      {/each}
    </div>
  {/if}
  {#if requestOffers.length > 0}
    <p class="muted">{text.through(through)}</p>
    <div class="row requests">
      {#each requestOffers as offer (offer.kind)}{@render button(offer, through)}{/each}
    </div>
  {/if}
  {#if siteOffers.length > 0}
    <div class="row spread" style:margin-left="{layout.boxes[0]!.left}px">
      {#each siteOffers as offer, siteIndex (offer.move.target)}
        {const box = $derived(layout.boxes[siteIndex]!)}
        <div class="vstack" style:width="{box.right - box.left}px">{@render button(offer)}</div>
      {/each}
    </div>
  {/if}
  {#if linkOffer}{@render button(linkOffer)}{/if}
</div>

<style>
.row {
  display: flex;
}
.spread {
  justify-content: space-between;
}
.requests {
  gap: var(--s-4);
}
.requests .btn {
  flex: 1;
}
.member {
  grid-template-columns: minmax(0, 1fr);
  padding-inline: 1px;
}
.btn {
  height: clamp(32px, 4.9dvh, 40px);
  min-height: 0;
  padding: 0;
  font-size: var(--t-md);
  line-height: 1.1;
  text-align: center;
  white-space: normal;
}
/* On a touch screen, the hover stays after a tap, and would make the move look impossible. */
@media (hover: none) {
  .moves .btn[data-move][aria-disabled="false"]:hover {
    background: var(--panel);
  }
}
.compact .member .btn {
  font-size: min(var(--t-sm), 3.1vw);
}
</style>
