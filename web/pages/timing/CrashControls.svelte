<script lang="ts">
// The bar under the results: the next experiment, the link, and the way back. In a small window, the settings fold
// into a sheet, and buttons step through the crashes.
import { CRASH_COUNT } from "#core/teaching/timing/experiment.ts";
import { getPage } from "#web/app/page.svelte.ts";
import BottomSheet from "#web/kit/BottomSheet.svelte";
import CopyButton from "#web/kit/CopyButton.svelte";
import Icon from "#web/kit/Icon.svelte";
import { timingText } from "#web/watch/parts/timing/text.ts";
import { resultsHash, trials } from "#web/watch/parts/timing/trials.svelte.ts";
import { choice } from "./choice.svelte.ts";
import CrashDials from "./CrashDials.svelte";
import { crashesText } from "./text.ts";

let { isCompact }: { readonly isCompact: boolean } = $props();
const page = getPage();
const text = $derived(crashesText(page));
const selected = $derived(trials.experiments[choice.resultIndex]!);
let draft = $derived(selected);
let isSheetOpen = $state(false);
const hash = $derived(resultsHash(trials.experiments));
const isRunning = $derived(trials.finished.length < trials.experiments.length);
const { failovers } = $derived(trials.resultsOf(selected));

function start(): void {
  isSheetOpen = false;
  page.router.scope.go(resultsHash(trials.with(draft)));
}

/** Drops the unfinished experiments, so the address still gives all that is shown. */
function stop(): void {
  const kept = trials.finished;
  page.router.scope.replace(kept.length > 0 ? resultsHash(kept) : choice.clusterHash);
}
</script>

{#snippet startOrStop()}
  <button
    type="button"
    class={["btn start", { primary: !isRunning }]}
    data-once
    onclick={isRunning ? stop : start}>
    {isRunning ? text.stop : timingText(page).start(CRASH_COUNT)}
  </button>
{/snippet}
{#snippet link()}
  <CopyButton copied={new URL(hash, location.href).href} text={text.copy} />
  <code class="mono grow" data-address>{hash}</code>
{/snippet}
{#snippet back()}<a class="btn" href={choice.clusterHash}>{text.backToCluster}</a>{/snippet}

<footer class="bottom-bar">
  {#if isCompact}
    <div class="compact hstack wrap gap-8">
      <div class="steps hstack gap-8">
        <button type="button" class="btn" aria-label={text.previous} onclick={() => choice.step(-1)}>
          ‹
        </button>
        <a class="btn primary grow" href={choice.playedHash}>
          <Icon name="play" />
          {#if choice.crashIndex === null}{text.playSlowest}
          {:else}<span class="visually-hidden">{text.playBrief}</span>
            {text.crash(choice.crashIndex + 1, failovers[choice.crashIndex] ?? null)}{/if}
        </a>
        <button type="button" class="btn" aria-label={text.next} onclick={() => choice.step(1)}>›</button>
      </div>
      {#if isRunning}{@render startOrStop()}
      {:else}<button type="button" class="btn" aria-haspopup="dialog" onclick={() => (isSheetOpen = true)}>
          {text.settings}
        </button>{/if}
      {@render back()}
    </div>
  {:else}
    <CrashDials bind:draft />
    <div class="hstack gap-8 mt-4">{@render link()}{@render startOrStop()}{@render back()}</div>
  {/if}
</footer>
{#if isCompact && isSheetOpen}
  <BottomSheet title={text.settings} onclose={() => (isSheetOpen = false)}>
    <div class="sheet-body vstack gap-12">
      <CrashDials bind:draft />
      {@render startOrStop()}
      <div class="hstack wrap gap-8">{@render link()}</div>
    </div>
  </BottomSheet>
{/if}

<style>
footer {
  padding: var(--s-6) var(--edge);
}
code {
  min-width: 0;
  color: var(--ink-2);
  overflow-wrap: anywhere;
}
.start,
a.btn,
.compact .btn {
  min-width: 44px;
  height: max(36px, var(--hit));
  font-size: var(--t-md);
}
footer:not(:has(.compact)) .start {
  min-width: 210px;
}
.compact > .btn {
  flex: 1 0 auto;
}
.steps {
  flex: 10 0 290px;
}
.steps button.btn {
  font-size: var(--t-2xl);
}
@media (max-width: 559.9px) {
  .steps {
    flex-basis: 100%;
  }
}
.sheet-body {
  padding: 0 var(--s-8);
}
</style>
