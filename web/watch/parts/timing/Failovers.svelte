<script lang="ts">
// One experiment: what it found, and a dot on the ruler for each crash.
import { getPage } from "#web/app/page.svelte.ts";
import Spoken from "#web/kit/Spoken.svelte";
import { DOT_PITCH, dotsOf, PLOT_HEIGHT } from "./ruler.ts";
import { summaryOf } from "./summary.ts";
import { timingText } from "./text.ts";
import { CRASH_COUNT, type Experiment } from "./trials.svelte.ts";

interface Props {
  readonly experiment: Experiment;
  readonly rulerMs: number;
  /** Those that set it apart from the dials, or from the other experiment. */
  readonly settings: readonly string[];
  readonly state: "running" | "latest" | "previous";
}
let { experiment, rulerMs, settings, state: stage }: Props = $props();
const page = getPage();
const text = $derived(timingText(page));
const { failovers, limitMs, quietMinute, cluster } = $derived(experiment);
let width = $state(0);
const RADIUS = DOT_PITCH / 2 - 0.8;

const lead = $derived(text.lead(settings.length === 0 ? "" : page.text.list(settings), stage === "previous"));
const [verdict, details] = $derived.by(() => {
  if (stage === "running") return [text.progress(failovers.length, CRASH_COUNT), []];
  const { medianMs, moreTermsCount, noLeaderCount } = summaryOf(failovers);
  const count = failovers.length;
  const voterCount =
    cluster.plan.literal?.voterCount ?? cluster.plan.size - (cluster.plan.nonVoters?.length ?? 0);
  const hasMedian = Number.isFinite(medianMs);
  const sentences = [
    count < CRASH_COUNT && text.stopped(count),
    moreTermsCount > 0 && text.moreTerms(moreTermsCount),
    hasMedian && noLeaderCount > 0 && text.noLeader(noLeaderCount, limitMs),
    voterCount < 3 && text.noQuorum,
    quietMinute && text.quietMinute(quietMinute),
  ];
  const first = hasMedian ? text.median(medianMs) : text.mostlyNoLeader(noLeaderCount, count, limitMs);
  return [first, sentences.filter((sentence) => typeof sentence === "string")];
});
const detail = $derived(details.join(text.space));
/** Without the signs of the dots, such as "(×)". */
const spoken = $derived([verdict, detail].join(text.space).replace(/ ?[(（].[)）]/g, ""));
</script>

<figure class="experiment" class:previous={stage === "previous"} data-experiment={stage}>
  <figcaption>
    <p>
      {#if lead}<span class="sub">{lead}{text.space}</span>{/if}<b>{verdict}</b>
    </p>
    <p class="sub">{detail}</p>
  </figcaption>
  <div class="plot" bind:clientWidth={width}>
    <svg width="100%" height={PLOT_HEIGHT} aria-hidden="true">
      {#each dotsOf(failovers, { rulerMs, width }) as { x, y, kind }, at (at)}
        {#if kind === "noLeader"}<path d="M{x - 2},{y - 2}l4,4m0,-4l-4,4" />
        {:else}<circle cx={x} cy={y} r={RADIUS} class={kind} />{/if}
      {/each}
    </svg>
  </div>
</figure>
{#if stage !== "previous"}
  <Spoken onlyChanges text={stage === "running" ? "" : spoken} />
{/if}

<style>
.experiment {
  margin-top: var(--s-8);
  color: var(--ink);
}
figcaption {
  min-height: calc(2 * var(--lh-sm));
  margin-right: calc(-1 * var(--beyond));
}
.previous {
  color: var(--ink-3);
}
.plot {
  border-bottom: 1px solid var(--line-strong);
}
svg {
  display: block;
  overflow: visible;
  fill: currentColor;
  stroke: currentColor;
}
.moreTerms {
  fill: var(--panel);
}
</style>
