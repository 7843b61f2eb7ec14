<script lang="ts">
// Machines to start by hand: above, a picture of the clusters they form; below, a card for each with its
// flags.
import type { LearnStrings } from "./en.ts";
import type { LessonSession } from "./lesson_session.svelte.ts";
import MachineCard from "./MachineCard.svelte";
import StartPicture from "./StartPicture.svelte";
import { getPage } from "../../state/page.svelte.ts";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();
const starts = $derived(lessonSession.figures.starts);
/** The tokens and DNS records of earlier steps still exist, but do not matter here. */
const lists = $derived(starts.lists.filter(({ name }) => lessonSession.view.step?.solution.includes(name)));
const waits = $derived(lessonSession.view.phase === "asking");
</script>

<div class="picture not-on-phone">
  <StartPicture machines={starts.machines} words={text.machines} />
</div>
{#if lists.length > 0}
  <div class="vstack gap-8 mb-8">
    {#each lists as { name, size, entries } (name)}
      <div class="list hstack wrap" data-list={name}>
        <span class="mono name break-anywhere">{name}</span>
        <ol class="plain-list hstack stretch wrap gap-4">
          {#each { length: Math.max(size, entries.length) }, at (at)}<li
              class:taken={entries[at] !== undefined}
              class="mono size-xs muted">
              {entries[at] ?? text.machines.free}
            </li>{/each}
        </ol>
      </div>
    {/each}
  </div>
{/if}
<div class="cards columns gap-8">
  {#each starts.machines as machine (machine.dataDir)}<MachineCard
      {machine}
      {waits}
      isStatic={machine.argv.includes("--initial-cluster")}
      words={text.machines}
      onrun={(command) => page.act(lessonSession.run(command))} />{/each}
</div>

<style>
.cards {
  grid-template-columns: repeat(auto-fit, minmax(160px, 1fr));
  align-items: start;
}
.list {
  gap: var(--s-6) var(--s-12);
}
li {
  padding: 1px 8px;
  border: 1px dashed var(--ink-4);
  border-radius: var(--r-sm);
  line-height: 20px;
}
.taken {
  border: 1px solid var(--ink);
  color: var(--ink);
}
@media (max-width: 799.9px) {
  .cards {
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s-4);
  }
}
</style>
