<script lang="ts">
// The default layout of a lesson: its text, and one picture with only the parts that the step needs.
import { innerHeight } from "svelte/reactivity/window";
import { course } from "virtual:lessons";
import { lessonPosition } from "../../addresses/lessons.ts";
import Icon from "../../kit/Icon.svelte";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import Lazy from "#web/kit/Lazy.svelte";
import Notice from "#web/shell/Notice.svelte";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import ActionMenu from "#web/watch/parts/actions/ActionMenu.svelte";
import StageLayers from "#web/watch/layout/StageLayers.svelte";
import AllControls from "#web/watch/layout/AllControls.svelte";
import BoardTable from "./BoardTable.svelte";
import type { LearnStrings } from "./en.ts";
import GoalButton from "./GoalButton.svelte";
import LessonPanel from "./LessonPanel.svelte";
import type { LessonSession } from "./lesson_session.svelte.ts";
import type { LessonTable } from "./lesson_table.ts";
import MovesPicture from "./moves/MovesPicture.svelte";
import ClusterPicture from "./picture/ClusterPicture.svelte";
import { shortWindow } from "./picture/compact.ts";
import ProxyPicture from "./ProxyPicture.svelte";
import StartPicture from "./start/StartPicture.svelte";
import StepDots from "./StepDots.svelte";
import SizesTable from "./sizes/SizesTable.svelte";
import Timeline from "./Timeline.svelte";
import WhatIfCard from "./WhatIfCard.svelte";
import WhatHappened from "#web/watch/parts/account/WhatHappened.svelte";

interface Props {
  readonly lessonSession: LessonSession;
  /** Null for a step with a cluster. */
  readonly table: LessonTable | null;
  readonly text: LearnStrings;
}
let { lessonSession, table, text }: Props = $props();
const page = getPage();

const TABLES = { starts: StartPicture, sizes: SizesTable };
/** In a shorter window, the timeline is hidden to leave space for the question. */
const TIMELINE_HEIGHT_MIN = { plain: 720, withLogs: 880 };

const { lesson, view } = $derived(lessonSession);
let showsAccount = $state(false);
const { step } = $derived(view);
const words = $derived(step?.texts[page.language]);
const place = $derived(lessonPosition(course.lessons, lesson));
/** These pictures put the button and the labels under their targets. */
const pointsAtMembers = $derived(table === null || table === "starts");
const hasMoreControls = $derived(step !== null && pointsAtMembers);
/** The fault tolerance table closes the lesson on sizes. */
const hasFigure = $derived(step !== null || table === "sizes");
const hasProxy = $derived(step?.goals.some(({ commands }) => commands[0]!.name === "proxy"));
const hasLowerLayers = $derived(Boolean(step?.shows.logs || step?.shows.gauge || step?.shows.keys.length));
const hasTimeline = $derived(
  table === null &&
    !page.phone &&
    (innerHeight.current ?? 0) >= TIMELINE_HEIGHT_MIN[hasLowerLayers ? "withLogs" : "plain"] &&
    words !== undefined &&
    (words.earlier.length > 0 || (view.reachedCount > 0 && step!.goals.length > 1)),
);
/** A short phone cannot fit everything. Its page scrolls as a whole, so that the picture is never cut off. */
const flows = $derived(page.phone && shortWindow.current && (table === null || table === "sizes"));
const screenName = $derived(`${view.stepIndex} ${view.phase}`);

/** Each new screen begins at the top, where the picture is. */
function showsPicture(main: HTMLElement): void {
  void screenName;
  main.scrollTop = 0;
}
</script>

{#if page.phone}
  <TopBarContent variant="none" />
  <header class="top-bar hstack gap-4">
    <a class="back hstack gap-2 bold size-md" href={hashOf("learn")} title={text.back}>
      <Icon name="down" />{place === null ? text.back : text.lesson(place)}
    </a>
    <div class="scrolls-x"><StepDots {lesson} current={view.stepIndex} {text} /></div>
    {#if hasMoreControls}<AllControls />{/if}
  </header>
{:else if hasMoreControls}<TopBarContent><AllControls /></TopBarContent>{/if}
<div class="page-layout">
  <main
    class={[view.phase, { flows, alone: !hasFigure || table === "nothing" }]}
    {@attach showsPicture}
    data-table={table}>
    <LessonPanel {lessonSession} {text} />
    {#if hasFigure}
      {#key step}
        <section class="figure flex-column can-shrink" aria-label={text.table[table ?? "cluster"]}>
          {#if table !== "nothing"}
            <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
            <div class="drawing scrolls" tabindex={table === null || table === "moves" ? undefined : 0}>
              {#if table === null}
                <ClusterPicture {lessonSession} step={step!} {text} />
                {#if hasProxy}<ProxyPicture crowd={lessonSession.figures.crowd} words={text.crowd} />{/if}
                <WhatIfCard />
                {#if view.phase === "revealed" && !step!.showsServers}
                  <details class={["mt-8", { crowded: hasLowerLayers }]} bind:open={showsAccount}>
                    <summary class="accent-text size-md">{page.text.watch.account}</summary>
                    {#if showsAccount}<div class="happened flex-column"><WhatHappened /></div>{/if}
                  </details>
                {/if}
              {:else if step === null}
                <Lazy load={() => import("../sizing/table/FaultToleranceTable.svelte")}>
                  {#snippet children(Table)}<Table language={page.language} opened={5} />{/snippet}
                </Lazy>
              {:else if table === "moves"}<MovesPicture {lessonSession} {step} {text} />
              {:else if table === "board"}<BoardTable {lessonSession} />
              {:else}{const Table = $derived(TABLES[table])}<Table {lessonSession} {text} />{/if}
            </div>
          {/if}
          {#if !pointsAtMembers && view.goal}<div class="mt-12"><GoalButton {lessonSession} {text} /></div>
          {:else if !pointsAtMembers && view.phase === "revealed" && !view.hasStrayed}
            {#each Object.entries(words!.evidence) as [key, label] (key)}
              <p class="label bold text-center balanced mt-8" data-evidence={key}>{label}</p>
            {/each}
          {/if}
        </section>
      {/key}
    {/if}
  </main>
  {#if step && hasTimeline}<footer class="bottom-bar"><Timeline {step} {view} {text} /></footer>{/if}
</div>
{#if table === null && step !== null}<StageLayers {ActionMenu} />{/if}
{#if page.hasStage || page.phone}<Notice isDocked />{/if}

<style>
header {
  --hit: 44px;
}
main,
footer {
  padding-inline: max(var(--s-24), 50% - 620px);
}
main {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 46fr) minmax(0, 73fr);
  column-gap: 4%;
  padding-block: clamp(12px, 10dvh - 48px, 72px) var(--s-12);
  overflow: auto;
}
.alone {
  grid-template: minmax(0, max-content) auto / minmax(0, 720px);
  place-content: start center;
}
.figure {
  min-height: 0;
}
/* Leaves room for the shadow and the focus ring of a button at the edge. */
.drawing {
  margin: 0 calc(-1 * var(--s-12));
  padding: var(--s-12) var(--s-12) var(--s-20);
}
.happened {
  max-height: 40dvh;
}
.label {
  font-size: var(--t-lg);
}
.back {
  height: var(--h-top);
  margin-left: calc(-1 * var(--s-6));
  text-decoration: none;
}
.back :global(.icon) {
  rotate: 90deg;
}
@media (min-width: 1100px) {
  main :global(.btn.big) {
    height: 50px;
    padding-inline: var(--s-24);
    font-size: var(--t-lead);
  }
}
@media (max-width: 799.9px) {
  main {
    display: flex;
    flex-direction: column;
    gap: var(--s-12);
    padding: 0 var(--s-16) var(--s-12);
  }
  main > :global(.lesson) {
    flex: 1 0 auto;
  }
  .alone,
  .done {
    justify-content: start;
    padding-top: var(--s-16);
  }
  main:not(.alone, .done) .figure {
    order: -1;
    min-height: 60px;
  }
  /* The goal stands above the picture, and the buttons that go on stand below it. */
  main[data-table="moves"] {
    gap: 0;
    padding-block: var(--s-8) 0;
  }
  [data-table="moves"] > :global(.lesson) {
    display: contents;
  }
  main[data-table="moves"] .figure {
    flex: 1 0 auto;
    order: 1;
  }
  main.flows {
    gap: var(--s-4);
  }
  .flows > :global(section.lesson) {
    --option-size: var(--t-md);
    --question-size: 1em;
  }
  .flows .figure,
  .done .figure {
    flex: none;
  }
  .drawing {
    padding-bottom: var(--s-4);
  }
  .label {
    font-size: var(--t-sm);
  }
}
/* At 200% zoom, the text would squeeze the picture into a strip. The page scrolls instead. */
@media (min-width: 560px) and (max-width: 799.9px) and (max-height: 619.9px) {
  .figure {
    flex: none;
  }
}
/* The explanation needs the room. "All controls" still has the account. */
@media (max-width: 799.9px) and (max-height: 819.9px) {
  .crowded {
    display: none;
  }
}
</style>
