<script lang="ts">
// Runs of a hundred writes in clusters of each size, and the two curves to compare.
import { SIZES } from "#core/teaching/sizing/sizes.ts";
import { getPage } from "../../state/page.svelte.ts";
import type { LearnStrings } from "./en.ts";
import type { LessonSession } from "./lesson_session.svelte.ts";
import StressCurve from "./StressCurve.svelte";

let { lessonSession, text }: { readonly lessonSession: LessonSession; readonly text: LearnStrings } =
  $props();
const page = getPage();
const FIGURES = ["messages", "median"] as const;
const rows = $derived([...lessonSession.figures.stress].sort(([a], [b]) => a - b));
</script>

<h2 class="text-xl mb-16 not-on-phone">{text.stressTitle}</h2>
<div class="hstack align-top gap-12">
  {#each FIGURES as figure (figure)}
    <div class="grow can-shrink">
      <p class="bold size-sm text-center">{text.stressColumns[figure]}</p>
      <StressCurve
        title={text.stressColumns[figure]}
        axis={text.membersAxis}
        isCompact={page.phone}
        digits={figure === "messages" ? 0 : 1}
        points={rows.map(([size, run]) => [size, figure === "messages" ? run.messages : run.medianMs] as const)} />
    </div>
  {/each}
</div>
{#if page.settings.allControls && lessonSession.view.phase !== "asking"}
  <div class="hstack wrap gap-6 mt-12">
    {#each SIZES as size (size)}
      <button type="button" class="btn" onclick={() => page.act(lessonSession.run(`stress ${size}`))}>{text.stressRun(size)}</button>
    {/each}
  </div>
{/if}
