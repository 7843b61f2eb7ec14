<script lang="ts">
// Each member's answer to a campaign, under its log.
import type { MemberId } from "#core/base/ids.ts";
import type { Election } from "#core/cluster/account/lines.ts";
import type { Position } from "#core/teaching/lessons/moves/position.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { RowLayout } from "../picture/row_layout.ts";
import type { MoveStrings } from "./en.ts";
import { type VoteLabel, voteLabelOf } from "./votes.ts";

interface Props {
  readonly election: Election;
  readonly position: Position;
  readonly layout: RowLayout;
  readonly text: MoveStrings;
}
let { election, position, layout, text }: Props = $props();
const page = getPage();

/** The tally has a part for every member, also for one that did not reply. */
function voteOf(voter: MemberId): VoteLabel {
  const answer = election.tally.parts.find(({ member }) => member === voter)!;
  return voteLabelOf(answer, election);
}
</script>

<ul class="plain-list hstack align-top text-center" style:margin-left="{layout.firstSlotLeft}px">
  {#each position.members as { id, name } (id)}
    {@const label = voteOf(id)}
    {@const namePrefix = page.text.about(name, "")}
    <li
      class="ballot"
      class:refusal={label === "longer" || label === "laterTerm"}
      style:width="{layout.slotWidth}px"
      data-vote={label}>
      <!-- A screen reader gets "infra2: yes". -->
      <span class="visually-hidden">{namePrefix}</span>{text.votes[label]}
    </li>
  {/each}
</ul>

<style>
ul {
  gap: 0;
}
li {
  padding: var(--s-2);
  font-size: min(0.9em, var(--t-md));
  line-height: 1.2;
}
.refusal {
  color: var(--accent);
  font-weight: var(--w-bold);
}
</style>
