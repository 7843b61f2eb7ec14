<script lang="ts">
// One brief: its needs and the reader's design, beside the verdict and the failure that decides it.
import { siteLetter } from "#core/cluster/sites/placement.ts";
import { type Design, leastDesign, sizeOf } from "#core/teaching/sizing/briefs/brief.ts";
import { drawBrief, FIXED_BRIEFS } from "#core/teaching/sizing/briefs/draw.ts";
import { type Attempt, isSolved, judge, rowOf } from "#core/teaching/sizing/briefs/judge.ts";
import { startCommand } from "#core/teaching/sizing/real_commands.ts";
import type { BriefId } from "#web/addresses/your_turn.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { hashOf } from "#web/app/router.ts";
import CopyBlock from "#web/kit/CopyBlock.svelte";
import { sizingEn } from "#web/pages/sizing/en.ts";
import { queryOf } from "#web/pages/sizing/link.ts";
import RowPlayer from "#web/pages/sizing/survive/RowPlayer.svelte";
import { sizingZh } from "#web/pages/sizing/zh.ts";
import { inZones } from "#web/pages/sizing/zone_words.ts";
import { panelStrings } from "#web/text/panels.ts";
import { type Snippet, tick, untrack } from "svelte";
import type { CourseProgress } from "../progress.svelte.ts";
import { takesFocus } from "../takes_focus.ts";
import { lastAttempt, saveAttempt } from "./attempts.ts";
import DesignEditor from "./DesignEditor.svelte";
import type { YourTurnStrings } from "./en.ts";
import { whyText } from "./why.ts";

interface Props {
  /** Read once. Use `{#key}` to open another brief. */
  readonly id: BriefId;
  readonly progress: CourseProgress;
  readonly strings: YourTurnStrings;
  /** The ways to go on from a solved brief. */
  readonly onward: Snippet;
}
let { id, progress, strings, onward }: Props = $props();
const page = getPage();
const brief = untrack(() => (id[0] === "seed" ? drawBrief(id[1]) : FIXED_BRIEFS[id[1] - 1]!));
const saved = untrack(() => lastAttempt(progress, { id, brief }));
const { latency } = brief;
const [text, sizingText] = $derived.by(() => {
  const both = [strings, page.language === "zh" ? sizingZh : sizingEn] as const;
  return latency === null ? inZones(both) : both;
});

let design: Design = $state.raw(saved === null || saved === "impossible" ? leastDesign(brief) : saved);
let judgement = $state.raw(saved && judge(brief, saved));
let refusal: keyof YourTurnStrings["refusals"] | null = $state(null);
let task: HTMLElement | undefined = $state();
let verdict: HTMLElement | undefined = $state();

async function submit(attempt: Attempt): Promise<void> {
  refusal = attempt !== "impossible" && sizeOf(attempt) === 0 ? "empty" : null;
  if (refusal !== null) return;
  judgement = judge(brief, attempt);
  saveAttempt(progress, { id, attempt, isSolved: isSolved(judgement) });
  await tick();
  moveTo(verdict);
}

function moveTo(heading: HTMLElement | undefined): void {
  heading?.focus({ preventScroll: true });
  if (page.phone) heading?.scrollIntoView({ behavior: page.reducedMotion ? "auto" : "smooth" });
}
</script>

<div class="board text-md" data-brief={id.join(" ")} data-judgement={judgement?.kind}>
  <section class="region gap-12">
    <h2 class="text-xl balanced" tabindex="-1" bind:this={task} {@attach takesFocus}>
      {text.task(brief.machines.length)}
    </h2>
    <ul class="text-lg">
      {#each brief.needs as need (need)}<li>{text.needs[need]}</li>{:else}<li>{text.noNeeds}</li>{/each}
      {#if latency}<li>
          {text.limit(siteLetter(latency.home), latency.writeMsMax, latency.coversUpgrades)}
        </li>{/if}
    </ul>
    <DesignEditor
      {brief}
      {design}
      change={(next) => ([design, judgement] = [next, null])}
      bind:refusal
      {text} />
    <div class="hstack wrap gap-8">
      <button type="button" class="btn big" class:primary={judgement === null} onclick={() => submit(design)}>
        {text.breakIt}
      </button>
      <button type="button" class="btn big" onclick={() => submit("impossible")}>{text.cannot}</button>
    </div>
  </section>
  {#if judgement === null}
    <p class="waiting centered text-center sub not-on-phone">{text.waiting}</p>
  {:else}
    <section class="region gap-12">
      <h2 class="text-xl" tabindex="-1" aria-describedby="why" bind:this={verdict}>
        <span aria-hidden="true">{isSolved(judgement) ? "✓" : "✕"}</span>
        {text.titles[judgement.kind]}
      </h2>
      <p id="why" class="text-lg">{whyText(judgement, { brief, text })}</p>
      <div class="hstack wrap gap-8">
        {#if isSolved(judgement)}{@render onward()}
        {:else}<button type="button" class="btn primary big" onclick={() => moveTo(task)}>
            {text.change}
          </button>{/if}
        {#if judgement.kind === "cheapest"}
          <a class="btn big" href={hashOf("lab", queryOf(judgement.description.stated, null))}>
            {text.sizing}
          </a>
        {/if}
      </div>
      {#if "trial" in judgement}
        {@const { description, trial } = judgement}
        {@const isUpgrade = trial.writeMs !== null && trial.loss.kind === "member"}
        {#key judgement}
          <div class="played">
            <RowPlayer
              {description}
              row={rowOf(description, trial)}
              title={isUpgrade ? text.upgrade : null}
              hasAdvice={false}
              text={sizingText} />
          </div>
        {/key}
        {#if judgement.kind === "cheapest"}
          <div>
            <h3 class="text-md mb-4">{text.run}</h3>
            <CopyBlock
              command={startCommand(description.placement)}
              text={panelStrings(page.language).copy} />
          </div>
        {/if}
      {/if}
    </section>
  {/if}
</div>

<style>
.board {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
  align-items: start;
  gap: var(--s-32) var(--s-48);
}
h2 {
  scroll-margin-top: var(--s-12);
}
ul {
  margin: 0;
  padding-left: var(--s-20);
}
.played {
  max-width: 460px;
}
.waiting {
  align-self: stretch;
  padding: var(--s-48);
  border-radius: var(--r-lg);
  background: var(--page);
}
@media (max-width: 799.9px) {
  .board {
    grid-template-columns: minmax(0, 1fr);
  }
}
</style>
