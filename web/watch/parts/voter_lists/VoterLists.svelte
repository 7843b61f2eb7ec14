<script lang="ts">
// Shown above the stage during a membership change: the configuration that each group uses, and how many of
// its voters the group can reach.
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../../state/session.ts";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import { boardStrings } from "#web/puzzles/board_words.ts";
import { voterLists } from "./voter_lists.ts";

const page = getPage();
const { display } = getSession();
const text = $derived(boardStrings(page.language).voters);
const rows = $derived.by(withStableIdentity(() => voterLists(display.frame)));
</script>

{#if rows.length > 0}
  <ul
    class="plain-list hstack stretch wrap size-sm on-panel"
    aria-label={text.title}
    title={text.title}
    data-voter-lists>
    {#each rows as { name, lists } (name)}
      {const wins = $derived(lists.every(({ count, needed }) => count >= needed))}
      <li class={["hstack nowrap gap-2 gap-12", { wins }]}>
        <b>{text.countsBy(name)}</b>
        {#each lists as { voters, count, needed }, at (at)}
          <span class="voters hstack nowrap gap-2">
            {#if lists.length > 1}{at === 0 ? text.lists.old : text.lists.next}{/if}
            {#each voters as { number, isReached } (number)}<i class={{ here: isReached }}>{number}</i>{/each}
            <span class="count sub">{text.count(count, needed)}</span>
            <b>{count >= needed ? "✓" : "✕"}</b>
          </span>
        {/each}
        <span class="visually-hidden">{wins ? text.has : text.lacks}</span>
      </li>
    {/each}
  </ul>
{/if}

<style>
ul {
  justify-content: center;
  gap: var(--s-4) var(--s-8);
  padding: 3px 10px;
  border-bottom: 1px solid var(--line);
}
li {
  padding: 1px 10px;
  border: 1.5px solid var(--line);
  border-radius: var(--r-md);
}
.wins {
  border-color: var(--water-line);
  background: var(--water);
}
.count {
  margin: 0 var(--s-2) 0 var(--s-4);
}
@media (max-width: 799.9px) {
  ul {
    gap: var(--s-4);
    padding: var(--s-4);
  }
  li {
    gap: var(--s-6);
    padding: 1px 6px;
  }
  i {
    width: 19px;
    line-height: 16px;
  }
  .count {
    position: absolute;
    width: 1px;
    overflow: hidden;
    clip-path: inset(50%);
  }
}
</style>
