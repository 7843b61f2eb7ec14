<script lang="ts">
// Shows whether the entered logs are possible: the steps that produce them, or the violated rule and a
// similar possible set.
import type { BrokenRuleKey } from "#core/cluster/broken_rules.ts";
import type { Act } from "#core/teaching/possible/story.ts";
import type { PossibleSentences } from "#core/teaching/possible/sentences.ts";
import { hashOf } from "#web/addresses/place.ts";
import type { PossibleStrings } from "./en.ts";
import Icon from "../../kit/Icon.svelte";
import type { Drawing } from "./drawing.svelte.ts";
import { SEARCH_SECONDS } from "./judge.ts";
import SmallPicture from "./SmallPicture.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { announcedOnChange } from "#web/kit/announced.ts";

interface Props {
  drawing: Drawing;
  words: PossibleSentences;
  text: PossibleStrings;
  nameOf: (row: number) => string;
  /** Plays the steps to these logs, or to the suggested ones. */
  onplay: () => void;
}
let { drawing, words, text, nameOf, onplay }: Props = $props();

const page = getPage();
/** The bug gallery's entry that demonstrates each rule. */
const BROKEN = {
  logMatching: "appendNamesPrevious",
  electionSafety: "oneVotePerTerm",
  electionRestriction: "candidateNotBehind",
  cannotLead: "candidateNotBehind",
  hole: null,
  termFalls: null,
} as const satisfies Record<string, BrokenRuleKey | null>;
const verdict = $derived(drawing.verdict);
const near = $derived(drawing.near);
const isEmpty = $derived(
  drawing.picture.leads.length === 0 && drawing.picture.logs.every((log) => log.length === 0),
);
const changed = $derived(
  (near?.changes ?? []).flatMap((change) =>
    "follows" in change || change.term === null ? [] : [[change.member, change.index - 1] as const],
  ),
);
</script>

{#snippet steps(acts: readonly Act[])}
  <ol class="step-list">
    {#each acts as act, at (at)}<li>
        <span class="step-number">{at + 1}</span><span>
          {words.step(act, drawing.picture.logs.length, nameOf)}
        </span>
      </li>{/each}
  </ol>
{/snippet}

<div
  class={["verdict section columns mt-16", { searching: drawing.isSearching }]}
  aria-busy={drawing.isSearching}
  {@attach announcedOnChange}
  data-verdict={drawing.isSearching ? undefined : verdict?.kind}>
  {#if isEmpty}<p class="sub">{text.empty}</p>
  {:else if drawing.hasFailed}<p>{page.text.nav.notLoaded}</p>
    <button type="button" class="btn" onclick={() => drawing.searchAgain()}>
      {page.text.error.again}
    </button>
  {:else if verdict?.kind === "possible"}
    <div>
      <div class="head hstack wrap">
        <h2 class="hstack gap-8 text-xl">{words.possible(verdict.acts.length)}</h2>
        <button type="button" class="btn primary" onclick={onplay}>
          <Icon name="play" />{text.play}
        </button>
      </div>
      {#each words.crowns(drawing.picture, verdict.acts, nameOf) as crown (crown)}<p data-crown>
          {crown}
        </p>{/each}
      {@render steps(verdict.acts)}
      {#if drawing.winners !== null}<p data-election>
          {words.nextElection(drawing.winners, drawing.picture, nameOf)}
        </p>{/if}
    </div>
  {:else if verdict?.kind === "impossible"}
    {const { rule, facts, why } = $derived(words.explain(verdict.because, drawing.picture, nameOf))}
    <div>
      <h2 class="hstack gap-8 text-xl">
        <span class="status-mark failed" aria-hidden="true">!</span><span>{words.impossible(rule)}</span>
      </h2>
      {#each facts as fact (fact)}<p>{fact}</p>{/each}
      <p class="sub">
        {why}
        {#if BROKEN[verdict.because.kind]}<a
            href={hashOf("gallery", undefined, [BROKEN[verdict.because.kind]!])}>
            {text.broken}
          </a>{/if}
      </p>
    </div>
    {#if near}
      <div>
        <h2 class="hstack gap-8 text-xl">{text.near}</h2>
        <p>{words.nearest(near.changes.map((change) => words.change(change, nameOf)))}</p>
        <div class="near hstack wrap gap-24 mt-12">
          <SmallPicture logs={near.picture.logs} hidden={near.picture.hidden} {changed} />
          <span class="vstack gap-8">
            <button type="button" class="btn primary" onclick={onplay}>
              <Icon name="play" />{text.play}
            </button>
            <button type="button" class="btn" onclick={() => drawing.open(near.picture)}>{text.put}</button>
          </span>
        </div>
        {@render steps(near.verdict.acts)}
      </div>
    {/if}
  {:else if verdict?.kind === "undecided"}<p>{words.undecided(SEARCH_SECONDS)}</p>
  {:else}<p class="sub">{text.searching}</p>{/if}
</div>

<style>
.verdict {
  grid-template-columns: repeat(auto-fit, minmax(min(380px, 100%), 1fr));
  gap: var(--s-20) 56px;
  transition: opacity var(--d-instant) 300ms;
}
.searching {
  opacity: 0.5;
}
.head {
  gap: var(--s-8) var(--s-20);
}
p {
  margin-top: var(--s-8);
  font-size: var(--t-md);
  line-height: var(--lh-md);
}
ol {
  margin: var(--s-12) 0 var(--s-16);
}
.near > span {
  justify-items: start;
}
</style>
