<script lang="ts">
// A table of each voter's last entry and whether it would vote for the candidate.
import type { MemberId } from "#core/base/ids.ts";
import type { Election } from "#core/teaching/what_if/question.ts";
import type { AskStrings } from "./en.ts";
import { getSession } from "#web/watch/state/session.ts";
import TermChip from "#web/kit/TermChip.svelte";

let { election, voters, text }: { election: Election; voters: readonly MemberId[]; text: AskStrings } =
  $props();
const { questions } = getSession();

const ballots = $derived(
  election.ballots.toSorted((a, b) => voters.indexOf(a.member) - voters.indexOf(b.member)),
);
</script>

<table class="size-sm text-center mt-12">
  <caption class="size-sm bold mb-4 sub">{text.votes}</caption>
  <tbody>
    <tr>
      <td></td>
      {#each ballots as { member, vote } (member)}
        <th class={["text-center", { own: vote === "own" }]} scope="col">{questions.nameOf(member)}</th>
      {/each}
    </tr>
    <tr>
      <th class="text-center" scope="row">{text.lastTerm}</th>
      {#each ballots as { member, lastTerm } (member)}
        <td>
          {#if lastTerm === 0}–{:else}<TermChip term={lastTerm} text={`${lastTerm}`} />{/if}
        </td>
      {/each}
    </tr>
    <tr>
      <th class="text-center" scope="row">{text.lastIndex}</th>
      {#each ballots as { member, lastIndex } (member)}<td>{lastIndex}</td>{/each}
    </tr>
    <tr>
      <th class="text-center" scope="row">{text.itsVote}</th>
      {#each ballots as { member, vote, isDown } (member)}
        <td class={isDown ? "no" : vote}>
          {text.vote[vote]}{#if isDown}<br />{text.isDown}{/if}
        </td>
      {/each}
    </tr>
  </tbody>
</table>

<style>
table {
  table-layout: fixed;
}
caption {
  text-align: left;
}
th[scope="row"] {
  color: var(--ink-2);
  text-align: left;
}
th,
td {
  vertical-align: baseline;
}
.own {
  font-weight: 700;
}
.yes,
td.own {
  color: var(--accent);
  font-weight: var(--w-bold);
}
.no {
  color: var(--ink-2);
}
</style>
