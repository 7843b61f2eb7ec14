<script lang="ts">
// The failing run beside the correct one, with its time. Members can be clicked and time can be moved, as in
// the playground. A narrow screen has room for the failing run alone.
import type { WriteStrings } from "./en.ts";
import LogMatrix from "#web/watch/parts/log/LogMatrix.svelte";
import Notice from "#web/shell/Notice.svelte";
import Stage from "#web/watch/parts/stage/Stage.svelte";
import ComparedStages from "#web/watch/layout/ComparedStages.svelte";
import EventTrack from "#web/watch/parts/playback/EventTrack.svelte";
import SpeedControl from "#web/watch/parts/playback/SpeedControl.svelte";
import Transport from "#web/watch/parts/playback/Transport.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import ActionMenu from "#web/watch/parts/actions/ActionMenu.svelte";
import StageLayers from "#web/watch/layout/StageLayers.svelte";
import LogCard from "#web/watch/layout/LogCard.svelte";
import Narration from "#web/watch/layout/Narration.svelte";

let { text }: { readonly text: WriteStrings } = $props();
const page = getPage();
</script>

<div class="run region" data-run-side>
  {#if page.narrow}
    <Stage form="phone">{#snippet children()}<Notice />{/snippet}</Stage>
    <div class="log"><LogMatrix compact><LogCard compact /></LogMatrix></div>
  {:else}<ComparedStages names={[text.yours, text.correct]} />{/if}
  <!-- The playground's time bar needs more width. -->
  <footer class="columns middle gap-12 bottom-bar" aria-label={page.text.time.label}>
    <div class="controls vstack gap-4 items-left">
      <Transport large={page.phone} />{#if !page.phone}<SpeedControl />{/if}
    </div>
    <EventTrack hasChapters={false} />
  </footer>
</div>
<StageLayers {ActionMenu} />
<Narration />

<style>
.run {
  grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  height: 100%;
}
/* Its words come later than its place. */
.run :global(.parting) {
  min-height: 43px;
  line-height: 26px;
}
footer {
  grid-template-columns: auto minmax(0, 1fr);
  height: var(--h-time);
  padding: 0 var(--s-12) 0 var(--s-16);
}
@media (max-width: 799.9px) {
  footer {
    padding: 0 0 0 var(--s-12);
    gap: var(--s-8);
  }
}
@media (max-width: 959.9px) {
  .run {
    grid-template-rows: 300px auto auto;
    height: auto;
    border: 1px solid var(--line-strong);
    border-radius: var(--r-md);
    overflow: hidden;
  }
  .log {
    border-top: 1px solid var(--line);
  }
  .log :global(.matrix > :not(.drawing)) {
    display: none;
  }
}
</style>
