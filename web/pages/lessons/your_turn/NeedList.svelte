<script lang="ts">
// A brief's needs. Each gets a mark and a reason when its trial has been played, and can then be replayed.
import { siteLetter } from "#core/cluster/sites/placement.ts";
import type { Brief } from "#core/teaching/sizing/briefs/brief.ts";
import { type Requirement, requirementsOf } from "#core/teaching/sizing/briefs/trials.ts";
import type { BriefPlay } from "./brief_play.svelte.ts";
import type { YourTurnStrings } from "./en.ts";
import { whyMarked } from "./why.ts";

let {
  brief,
  play,
  text,
}: { readonly brief: Brief; readonly play: BriefPlay; readonly text: YourTurnStrings } = $props();
const SIGNS = {
  met: "M3.2 8.6l3 3 6.6-7",
  broken: "M4 4l8 8M12 4l-8 8",
  playing: "M6 4.5v7L11.5 8z",
  open: "",
};

function sentenceOf(requirement: Requirement): string {
  if (requirement !== "latency") return text.needs[requirement];
  const { home, writeMsMax, coversUpgrades } = brief.latency!;
  return text.limit(siteLetter(home), writeMsMax, coversUpgrades);
}
</script>

<ul class="plain-list">
  {#each requirementsOf(brief) as requirement, at (requirement)}
    {const trial = $derived(at < play.markedCount ? play.trials[at] : undefined)}
    {const isShown = $derived(play.scene?.trial.requirement === requirement)}
    {const verdict = $derived(trial?.result === "holds" ? "met" : "broken")}
    {const progress = $derived(isShown ? "playing" : "open")}
    {const mark = $derived(trial ? verdict : progress)}
    <li data-mark={mark}>
      <button type="button" class={{ isShown }} disabled={!trial} onclick={() => play.replay(at)}>
        <span class="mark centered {mark}" role="img" aria-label={text.marks[mark]}>
          <svg class="icon" width="16" height="16" viewBox="0 0 16 16"><path d={SIGNS[mark]} /></svg>
        </span>
        <span>
          {sentenceOf(requirement)}
          {#if trial}<small class={isShown ? "bold" : "sub"}>
              {whyMarked(play.scene!.description, trial, text)}
            </small>{/if}
        </span>
      </button>
    </li>
  {/each}
</ul>

<style>
ul {
  grid-area: needs;
  margin: var(--s-12) calc(-1 * var(--s-12)) 0;
}
button {
  display: grid;
  grid-template-columns: 40px minmax(0, 1fr);
  width: 100%;
  padding: var(--s-8) var(--s-12);
  border-radius: var(--r-md);
  color: var(--ink);
  font-size: var(--t-lg);
  line-height: 1.5;
  text-align: start;
}
button:disabled {
  opacity: 1;
  cursor: auto;
}
.isShown {
  background: var(--accent-wash);
}
small {
  display: block;
  font-size: 0.92em;
}
.mark {
  width: var(--s-24);
  height: var(--s-24);
  border: 1.5px solid var(--ink);
  border-radius: 50%;
}
.open {
  border-color: var(--ink-4);
}
.broken {
  color: var(--on-ink);
  background: var(--ink);
}
path {
  stroke-width: 2.2;
}
@media (max-width: 1099.9px) {
  ul {
    margin: var(--s-4) calc(-1 * var(--s-8));
  }
  button {
    grid-template-columns: 32px minmax(0, 1fr);
    padding: var(--s-6) var(--s-8);
    font-size: var(--t-md);
    line-height: 1.4;
  }
}
</style>
