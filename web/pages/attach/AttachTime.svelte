<script lang="ts">
// The time since the page attached: the leaders as a ribbon of terms, and the events, newest first.
import { getAttachment } from "./connection/attachment.svelte.ts";
import { getWords } from "./words.svelte.ts";
import EventTrack from "#web/watch/player/EventTrack.svelte";

const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text);
const from = $derived(attachment.attachedAtMs);
const newest = $derived(attachment.events.slice(-40).reverse());
</script>

<footer class="time columns middle bottom-bar" aria-label={text.time.label}>
  <div class="now">
    <p><b>1/1</b> <span class="small-label">{text.time.live}</span></p>
    <p class="small-label">
      {from === null ? "" : text.time.attached(words.clock(from), words.clock(attachment.nowMs))}
    </p>
  </div>
  <!-- The past of an attached cluster is not recorded, so the track cannot be dragged. -->
  <div class="track can-shrink" inert>
    <EventTrack hasChapters={false} />
  </div>
  <div class="events can-shrink">
    <p class="h3">{text.time.events}</p>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="list overflows" role="log" tabindex="0" aria-label={text.time.events}>
      <ol class="plain-list">
        {#each newest as { number, atMs, what } (number)}<li>
            <span class="small-label">{words.clock(atMs)}</span>
            {text.eventLine(what)}
          </li>{/each}
      </ol>
    </div>
  </div>
</footer>

<style>
.time {
  grid-template-columns: 220px minmax(0, 1fr) var(--w-inspector);
  min-height: 96px;
}
.now {
  padding: 0 var(--s-16) 0 var(--s-20);
}
.events {
  align-self: stretch;
  padding: var(--s-8) 0 var(--s-8) var(--s-16);
}
.h3 {
  margin-bottom: var(--s-2);
}
.list {
  height: 66px;
  padding-right: var(--s-12);
}
li .small-label {
  margin-right: var(--s-4);
}
@media (max-width: 959.9px) {
  .time {
    grid-template-columns: minmax(0, 1fr);
    padding: var(--s-12) 0;
    gap: var(--s-4);
  }
  .track {
    margin: 0 var(--s-16);
  }
  .now,
  .events {
    padding: 0 var(--s-16);
  }
  .list {
    height: 120px;
  }
}
</style>
