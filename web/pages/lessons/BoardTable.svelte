<script lang="ts">
// Shows a step's interactive exercise: placing linearization points or partitioning members. The
// solution is reported to the lesson as a page action.
import { LIST_CHANGES } from "#core/teaching/puzzles/lists.ts";
import { HISTORIES } from "#core/teaching/puzzles/points.ts";
import ListsBoard from "../../puzzles/ListsBoard.svelte";
import PointsBoard from "../../puzzles/PointsBoard.svelte";
import PointsPicture from "../../puzzles/PointsPicture.svelte";
import type { LessonSession } from "./lesson_session.svelte.ts";

let { lessonSession }: { readonly lessonSession: LessonSession } = $props();
const { step, phase } = $derived(lessonSession.view);
const board = $derived((step ?? lessonSession.lesson.steps.at(-1)!).board);
const isShown = $derived(phase === "revealed");
const onsolved = (answer: string) => lessonSession.reportPageAction([board!.kind, answer]);
</script>

{#if board !== null && board.kind !== "history"}
  {#key `${board.name} ${lessonSession.setUpCount}`}
    {#if phase === "asking"}
      {#if board.kind === "points"}<PointsPicture history={HISTORIES[board.name]!} points={null} />{:else}<div
          inert>
          <ListsBoard change={LIST_CHANGES[board.name]!} />
        </div>{/if}
    {:else if board.kind === "points"}<PointsBoard
        history={HISTORIES[board.name]!}
        {isShown}
        {onsolved}
        isInLesson />
    {:else}<ListsBoard change={LIST_CHANGES[board.name]!} {isShown} {onsolved} isInLesson />{/if}
  {/key}
{/if}
