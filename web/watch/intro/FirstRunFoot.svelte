<script lang="ts">
// The time bar of a first visit: only the timeline and the speed.
import { getSession } from "../session.svelte.ts";
import { afterIntro } from "../layout/after_intro.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const session = getSession();
const { EventTrack } = $derived(afterIntro.parts);
const scale = $derived(session.frame.clock.scale);
</script>

<footer class="foot bottom-bar relative" aria-label={page.text.time.label}>
  <EventTrack />
  <p class="small-label">{page.text.firstRun.now(Math.max(1, Math.round(1 / scale)))}</p>
</footer>

<style>
.foot {
  height: 92px;
  padding: 6px clamp(24px, 6vw, 88px);
}
p {
  position: absolute;
  right: clamp(24px, 6vw, 88px);
  bottom: 14px;
}
</style>
