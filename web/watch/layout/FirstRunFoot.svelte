<script lang="ts">
// The time bar of a first visit: only a pause button, the timeline, the speed, and what runs here.
import { getSession } from "../state/session.ts";
import { afterIntro } from "./after_intro.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";
import SameCore from "../parts/intro/SameCore.svelte";
import Transport from "../parts/playback/Transport.svelte";
import { isLowWindow } from "../parts/intro/low_window.ts";

const page = getPage();
const { display } = getSession();
const { EventTrack } = $derived(afterIntro.parts);
const scale = $derived(display.frame.clock.scale);
</script>

<footer class={["foot bottom-bar relative", { isLow: isLowWindow() }]} aria-label={page.text.time.label}>
  <div class="track columns middle gap-8"><Transport hasSteps={false} /><EventTrack /></div>
  <div class="line hstack spread baseline gap-16">
    <SameCore />
    <p class="small-label nowrap">{page.text.firstRun.now(Math.max(1, Math.round(1 / scale)))}</p>
  </div>
</footer>

<style>
.foot {
  height: 92px;
  padding: 6px clamp(24px, 6vw, 88px);
}
.track {
  grid-template-columns: auto minmax(0, 1fr);
}
.line {
  position: absolute;
  inset: auto clamp(24px, 6vw, 88px) 10px;
}
.isLow {
  height: auto;
  padding-block: 0;
}
.isLow .line {
  display: none;
}
</style>
