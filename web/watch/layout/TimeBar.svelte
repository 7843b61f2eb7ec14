<script lang="ts">
// The bar below the stage: playback controls, the timeline and sharing.
import { getSession } from "../state/session.ts";
import EventTrack from "../parts/playback/EventTrack.svelte";
import LanePicker from "../parts/playback/LanePicker.svelte";
import ShareBox from "../parts/share/ShareBox.svelte";
import SpeedControl from "../parts/playback/SpeedControl.svelte";
import StopAt from "../parts/playback/StopAt.svelte";
import Transport from "../parts/playback/Transport.svelte";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { display, monitor, player } = getSession();
const text = $derived(page.text.time);
/** Read from the present even while the past is shown, so that the track keeps its width. */
const returned = $derived(display.moment.lane.cluster.frame.returned);
const number = $derived(monitor.eventNumberAt(display));

const allControls = $derived(page.settings.allControls && !display.isReal);
/** Many runs take their room from the clock, and not from the timeline. */
const isCrowded = $derived(player.runs.lanes.length > 4);
let seconds = $state("0.000");
const clock = (_node: HTMLElement) =>
  display.ticker.creep((nowMs) => {
    seconds = (nowMs / 1000).toFixed(display.tooFast ? 1 : 3);
  });
</script>

<footer class={["time bottom-bar", { brief: !allControls }]} aria-label={text.label}>
  <div class="bar columns middle gap-20">
    <div class="left">
      <div class="controls hstack gap-8">
        <Transport />{#if !display.isReal}<SpeedControl />{#if !allControls}<LanePicker isBrief />{/if}{/if}
      </div>
      {#if allControls}
        <div class="small-label line hstack gap-8" {@attach clock}>
          <div>
            <p class={["clock", { short: isCrowded }]} data-now>
              {isCrowded ? text.seconds(seconds) : text.at(seconds, number)}
            </p>
          </div>
          <LanePicker />
        </div>
      {/if}
    </div>
    <EventTrack />
    {#if display.isReal}<span></span>{:else if !allControls}<ShareBox isBrief />{:else}<div
        class="right vstack gap-2 nowrap">
        <div class="line hstack gap-8">
          <StopAt />{#if returned}<span class="small-label" data-replayed={returned.entryCount}>
              {text.replayed(returned.entryCount)}
            </span>{/if}
        </div>
        <ShareBox />
      </div>{/if}
  </div>
</footer>

<style>
/* The bar is stacked over the content above it, because the bar's list of runs opens there. */
.time {
  position: relative;
  z-index: 3;
  container-type: inline-size;
  display: grid;
  min-height: var(--h-time);
}
.brief {
  min-height: 57px;
}
.bar {
  grid-template-columns: auto minmax(0, 1fr) auto;
  min-width: 0;
  padding: 0 var(--s-12);
}
.left .small-label {
  padding: var(--s-2) 0 0 var(--s-8);
  min-width: 250px;
}
/* The clock changes all the time. With a size of its own it causes no layout of the page. */
.clock {
  contain: size layout;
  width: 250px;
  height: 20px;
  white-space: nowrap;
}
.clock.short {
  width: 80px;
}
.right {
  justify-items: end;
}
@container (max-width: 959.9px) {
  .right {
    display: none;
  }
}
</style>
