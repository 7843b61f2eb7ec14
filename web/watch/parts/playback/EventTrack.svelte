<script lang="ts">
// The timeline of the run on the stage, and the way back to its present.
import { getPage } from "#web/app/page.svelte.ts";
import { getChapters } from "#web/watch/state/chapters.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import { calmScale } from "#web/watch/state/player/auto_pace.ts";
import { timeLineOf } from "#web/watch/model/timeline.ts";
import Timeline from "#web/watch/drawings/timeline/Timeline.svelte";
import { phrasing } from "#web/watch/text/account/phrasing.ts";

/** `hasChapters` is false where the page shows no account of the run. */
let { hasChapters = true }: { readonly hasChapters?: boolean } = $props();

const page = getPage();
const { display, monitor, player } = getSession();
const chapters = getChapters();
const { chapterTitle } = $derived(phrasing(page, chapters.nameOf));
const line = $derived(timeLineOf(display.moment.lane));
const span = $derived(display.moment.span ?? { fromMs: line.startMs, toMs: display.moment.nowMs });

function seek(ms: number): void {
  const endMs = Math.floor(player.span?.toMs ?? 0);
  if (ms >= Math.min(endMs, span.toMs)) player.goLive();
  else page.act(player.seek(ms));
}
</script>

<div class="events can-shrink columns middle gap-4">
  <Timeline
    chapters={hasChapters ? chapters.all : []}
    current={hasChapters ? chapters.current : 0}
    {line}
    fromMs={span.fromMs}
    toMs={span.toMs}
    atMs={player.pastMs}
    isPlaying={!display.clock.paused}
    calmScale={calmScale(display.frame)}
    violationMs={monitor.invariants.broken?.atMs}
    divergenceMs={player.runs.divergence?.atMs}
    titleOf={chapterTitle}
    onchapter={(chapter) => page.act(chapters.open(chapter))}
    onseek={seek} />
  {#if player.isPast}<button
      type="button"
      class="chip dark"
      title={page.text.runs.nowTitle}
      onclick={() => player.goLive()}>
      {page.text.runs.now}
    </button>{/if}
</div>

<style>
/* "Now" keeps its room in the present, so that the timeline does not move under the pointer. */
.events {
  grid-template-columns: minmax(0, 1fr) 52px;
}
.chip {
  justify-content: center;
  padding-inline: 0;
}
</style>
