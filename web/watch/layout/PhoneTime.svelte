<script lang="ts">
// A phone's time bar and drawers: the current moment, the speed, the stop condition, and the views of the
// past.
import { DRAWERS } from "../state/panels.svelte.ts";
import { getSession } from "../state/session.ts";
import Drawer from "../parts/drawers/Drawer.svelte";
import LanePicker from "../parts/playback/LanePicker.svelte";
import ShareBox from "../parts/share/ShareBox.svelte";
import SpeedControl from "../parts/playback/SpeedControl.svelte";
import StopAt from "../parts/playback/StopAt.svelte";
import Transport from "../parts/playback/Transport.svelte";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { panels } = getSession();
const text = $derived(page.text.drawers);
</script>

<div class="time columns headed">
  <div class="drawers hstack stretch gap-6 scrolls-x" role="group" aria-label={text.label}>
    {#each DRAWERS as name (name)}
      {const open = $derived(panels.drawers.includes(name))}
      <button
        type="button"
        class={["chip no-shrink", { dark: open }]}
        aria-expanded={open}
        data-drawer={name}
        onclick={() => panels.toggleOnlyDrawer(name)}>
        {text.tabs[name]}
      </button>
    {/each}
  </div>
  {#if panels.drawers.length > 0}<Drawer />{:else}
    <div class="controls vstack gap-6 pack-start">
      <div class="line hstack wrap no-shrink"><Transport /><SpeedControl /></div>
      <div class="line hstack wrap no-shrink"><StopAt /><LanePicker /></div>
      <ShareBox />
    </div>
  {/if}
</div>

<style>
.time {
  grid-template-columns: minmax(0, 1fr);
  height: 100%;
}
.drawers {
  padding: var(--s-8) var(--s-12);
  scrollbar-width: none;
}
.chip {
  min-height: 44px;
  padding: 0 13px;
}
.controls {
  padding: var(--s-6) var(--s-16);
}
.line {
  gap: var(--s-4) var(--s-8);
  min-height: 44px;
}
.controls :global(.speed b) {
  min-width: 0;
}
.controls :global(.run) {
  flex-wrap: wrap;
}
.controls :global(.ibtn),
.controls :global(.btn) {
  min-width: 44px;
  height: 44px;
}
</style>
