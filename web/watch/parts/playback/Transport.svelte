<script lang="ts">
// The playback buttons: previous event, play or pause, and next event.
import { getSession } from "#web/watch/state/session.ts";
import IconButton from "#web/kit/IconButton.svelte";
import { getPage } from "#web/app/page.svelte.ts";

let { large = false, hasSteps = true }: { large?: boolean; hasSteps?: boolean } = $props();
const page = getPage();
const { display, player, stories } = getSession();
const text = $derived(page.text.time);
const runs = $derived(page.text.runs);
const paused = $derived(display.frame.clock.paused);
</script>

<div class={["transport hstack gap-2", { large }]} role="group" aria-label={text.label}>
  {#if hasSteps}
    <IconButton
      icon="back"
      label={runs.stepBack}
      onclick={(event) => page.act(stories.current?.back() ?? player.step(-1, event.shiftKey))} />
  {/if}
  <IconButton
    icon={paused ? "play" : "pause"}
    label={paused ? text.run : text.pause}
    size={large ? 20 : 16}
    isOn
    data-clock={!paused ? "running" : player.state === "settling" ? "settling" : "paused"}
    onclick={() => page.act(player.toggle())} />
  {#if hasSteps}
    <IconButton
      icon="step"
      label={player.isPast ? runs.stepOn : text.step}
      onclick={(event) => page.act(stories.current?.advance() ?? player.step(1, event.shiftKey))} />
  {/if}
</div>

<style>
.large :global(.ibtn) {
  width: 44px;
  height: 44px;
  border-radius: 10px;
}
</style>
