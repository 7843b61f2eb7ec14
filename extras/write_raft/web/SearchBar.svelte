<script lang="ts">
// At the foot of the code: Run, or the running search with its progress and Stop.
import { hashOf } from "#web/addresses/place.ts";
import type { WriteStrings } from "./en.ts";
import Kbd from "#web/kit/Kbd.svelte";
import type { Trial } from "./trial.svelte.ts";

interface Props {
  readonly trial: Trial;
  readonly text: WriteStrings;
  onrun(): void;
  onstartover(): void;
}
let { trial, text, onrun, onstartover }: Props = $props();
const progress = $derived(trial.progress);
const isMac = /Mac|iP(hone|ad|od)/.test(navigator.platform);
</script>

<footer class="hstack gap-8 ruled on-panel">
  {#if progress}
    <p class="now can-shrink sub">
      {progress.runs === 0 ? text.begins : text.searching(progress.runs, progress.events)}
    </p>
    <progress max="1" value={progress.share} aria-label={text.searchShare}></progress>
    <button type="button" class="btn" data-act="stop-search" onclick={() => trial.stop()}>{text.stop}</button>
  {:else}
    <a class="sub text-sm" href={hashOf("write")}>{text.all}</a>
    <span class="grow"></span>
    <button type="button" class="btn" data-act="start-over" onclick={onstartover}>{text.startOver}</button>
    <button type="button" class="btn primary" data-act="run-code" onclick={onrun}>
      {text.run} <span class="keys" aria-hidden="true"><Kbd key={isMac ? "⌘ ↵" : "Ctrl ↵"} /></span>
    </button>
  {/if}
</footer>

<style>
footer {
  min-height: 53px;
  padding: var(--s-12) var(--s-24);
}
.now {
  flex: 1;
  line-height: 18px;
}
progress {
  flex: 0 1 120px;
  height: 6px;
}
@media (max-width: 959.9px) {
  footer {
    border-top-color: var(--line-strong);
  }
}
@media (max-width: 799.9px) {
  footer {
    padding: var(--s-8) var(--s-16);
  }
  progress {
    flex-basis: 60px;
  }
}
</style>
