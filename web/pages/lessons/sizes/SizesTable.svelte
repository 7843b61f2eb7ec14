<script lang="ts">
// Clusters of several sizes side by side. Under them, a table gains a row with each result.
import { MediaQuery } from "svelte/reactivity";
import { majorityOf, toleratedFailures } from "#core/member/raft/quorum.ts";
import type { SizeResult } from "#core/teaching/lessons/course/size_comparison.ts";
import { ANSWER_EN } from "#core/teaching/sizing/answers/en.ts";
import { downtimeText } from "#core/teaching/sizing/answers/speed.ts";
import { ANSWER_ZH } from "#core/teaching/sizing/answers/zh.ts";
import { SAMPLE_MS } from "#core/teaching/sizing/measured/heavy_load.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { LearnStrings } from "../en.ts";
import type { LessonSession } from "../lesson_session.svelte.ts";
import { ROUND, UPRIGHT } from "./ring_shapes.ts";
import SizeClusters from "./SizeClusters.svelte";
import Spoken from "#web/kit/Spoken.svelte";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();
const { display } = getSession();

const words = $derived(text.sizes);
const { lesson, view, comparison, playing } = $derived(lessonSession);
const { step, stepIndex } = $derived(view);
const goalCount = $derived(view.phase === "revealed" ? step!.goals.length : view.reachedCount);
const recordings = $derived(comparison.after({ stepIndex, goalCount: goalCount + Number(playing) }));
/** All recordings follow the clock of the lesson's own cluster. */
const playedMs = $derived(playing ? lessonSession.playedMsAt(display.moment.nowMs) : Infinity);
const states = $derived(
  recordings.map(({ states }) => states.findLast(({ afterMs }) => afterMs <= playedMs) ?? states[0]!),
);
const load = $derived.by(() => {
  const backlogs = recordings.flatMap(({ result }) => (result.kind === "load" ? [result.backlog] : []));
  if (backlogs.length === 0) return null;
  const waiting = backlogs.map((backlog) => backlog[Math.floor(playedMs / SAMPLE_MS)] ?? backlog.at(-1)!);
  // All of a step's loads share one scale, so that a short queue looks short.
  const earlier = rows
    .flatMap(({ results }) => results ?? [])
    .flatMap((one) => (one.kind === "load" ? one.backlog : []));
  return { waiting, waitingMax: Math.max(1, ...earlier, ...backlogs.flat()) };
});
const showsCopies = $derived(load !== null || recordings[0]!.result.kind === "latency");
const showsOutage = $derived(goalCount > 0 && recordings[0]!.result.kind === "downtime");
const rows = $derived(
  lesson.steps.slice(0, stepIndex + 1).flatMap(({ goals, texts }, index) =>
    goals.flatMap(({ id }, at) => {
      const label = texts[page.language].table[id];
      if (label === undefined) return [];
      const isCurrent = index === stepIndex;
      const recordings =
        isCurrent && at >= goalCount ? null : comparison.after({ stepIndex: index, goalCount: at + 1 });
      return [{ label, isCurrent, results: recordings?.map(({ result }) => result) }];
    }),
  ),
);
const tallPhone = new MediaQuery("(max-width: 799.9px) and (min-height: 740px)");
/** A step with several rows needs the height for its table. */
const hasOneRow = $derived(rows.filter(({ isCurrent }) => isCurrent).length === 1);
const shape = $derived(tallPhone.current && hasOneRow ? UPRIGHT : ROUND);

/** The latest result of this step, size by size. */
const newestRow = $derived.by(() => {
  const row = rows.findLast(({ isCurrent, results }) => isCurrent && results);
  if (!row?.results) return "";
  const cells = row.results.map((result, at) =>
    page.text.about(words.members(lesson.sizes[at]!), cellText(result).replace(/^[✓✕] /, "")),
  );
  return page.text.about(row.label, cells.join(text.comma));
});

function cellText(result: SizeResult): string {
  switch (result.kind) {
    case "writes":
      return result.isAvailable ? `✓ ${result.isSplit ? words.oneSide : words.works}` : `✕ ${words.stops}`;
    case "downtime":
      return downtimeText(result.minutesPerYear, page.language === "zh" ? ANSWER_ZH : ANSWER_EN);
    case "latency":
      return `${result.ms} ms`;
    case "load":
      return result.isKeepingUp ? `✓ ${words.keepsUp}` : `✕ ${words.fallsBehind}`;
  }
}

function lookOf(result: SizeResult | undefined): "works" | "stops" | null {
  if (result?.kind === "writes") return result.isAvailable ? "works" : "stops";
  return result?.kind === "load" ? (result.isKeepingUp ? "works" : "stops") : null;
}
</script>

<div class="clusters hstack stretch relative" aria-busy={playing}>
  {#if view.isNewCluster}<p class="fresh accent-text bold" data-new-cluster>{text.newClusters}</p>{/if}
  <SizeClusters {states} {shape} {showsCopies} {load} {showsOutage} {text} />
</div>
<Spoken text={newestRow} onlyChanges />
<table class="full-width text-center" data-sizes>
  <thead>
    <tr>
      <td class="corner"></td>
      {#each lesson.sizes as size (size)}<th class="text-center bold ink-text" scope="col">
          {words.members(size)}
        </th>{/each}
    </tr>
  </thead>
  <tbody>
    <tr class="result earlier">
      <th scope="row">{words.quorum}</th>
      {#each lesson.sizes as size (size)}<td>{words.share(majorityOf(size), size)}</td>{/each}
    </tr>
    <tr class="result earlier">
      <th scope="row">{words.tolerated}</th>
      {#each lesson.sizes as size (size)}<td>{toleratedFailures(size)}</td>{/each}
    </tr>
    {#each rows as { label, isCurrent, results } (label)}
      <tr class={["result", { current: isCurrent, earlier: !isCurrent }]}>
        <th scope="row">{label}</th>
        {#each lesson.sizes as size, at (size)}
          {const result = $derived(results?.[at])}
          <td class={lookOf(result)}>
            {result ? cellText(result) : "?"}
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
table {
  --row-height: clamp(22px, 3.8dvh, 34px);
  table-layout: fixed;
  border-collapse: separate;
  border-spacing: var(--s-4) var(--s-2);
  font-size: var(--t-lg);
}
th,
td {
  padding: 0;
  font-size: inherit;
  vertical-align: middle;
}
.corner {
  width: 22%;
}
.clusters {
  gap: var(--s-4);
  padding: 0 var(--s-4) 0 calc(22% + var(--s-4));
  font-size: var(--t-lg);
}
.fresh {
  position: absolute;
  left: var(--s-4);
  max-width: 18%;
  font-size: var(--t-sm);
}
/* The clusters head the columns. */
thead th {
  font-size: 0;
  line-height: 0;
}
.result th {
  color: var(--ink-2);
  font-weight: var(--w-regular);
  line-height: 1.1;
}
.result td {
  height: var(--row-height);
  border-radius: var(--r-sm);
  background: var(--page);
}
.result .works {
  background: var(--water);
}
.result .stops {
  background: var(--ink-2);
  color: var(--panel);
}
.current,
.current th {
  color: var(--ink);
  font-weight: var(--w-bold);
}
@media (max-width: 1099.9px) {
  table {
    --row-height: 19px;
    line-height: 1.2;
    border-spacing: 0;
    font-size: var(--t-xs);
  }
  /* Each heading stands above its cells, so that the columns stay under their clusters. */
  .result {
    display: grid;
    grid-template-columns: repeat(3, 1fr);
    gap: 0 var(--s-4);
    line-height: var(--row-height);
  }
  .result th {
    grid-column: 1 / -1;
    padding: var(--s-2) 0 1px;
    text-align: center;
  }
  thead tr {
    position: absolute;
  }
  .clusters {
    margin: var(--s-8) 0 var(--s-2);
    padding: 0;
    font-size: var(--t-xs);
    line-height: 15px;
  }
  .fresh {
    bottom: calc(100% + var(--s-2));
    max-width: none;
  }
}
@media (max-width: 799.9px) {
  .earlier {
    display: none;
  }
}
</style>
