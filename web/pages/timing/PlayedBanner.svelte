<script lang="ts">
// Names the crash that Watch is playing, and leads back to its dot.
import type { CrashRun } from "#core/teaching/timing/crash_run.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import { moveFocus } from "#web/kit/focus_keeper.ts";
import { type Lane, rootOf } from "#web/watch/model/lane.ts";
import { resultsHash, trials } from "#web/watch/parts/timing/trials.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import { crashesText } from "./text.ts";

interface Props {
  readonly lane: Lane;
  readonly number: number;
  readonly crash: Omit<CrashRun, "run">;
}
let { lane, number, crash }: Props = $props();
const page = getPage();
const { monitor, panels, player, questions, selection } = getSession();
const text = $derived(crashesText(page));
const hash = $derived(resultsHash(trials.experiments));
const { failover, hasCrash, steppedDownMs, endMs } = $derived(crash);
/** A trial checks no invariants, so it goes on where the run on the stage stops. */
const isCutShort = $derived((monitor.invariants.broken?.atMs ?? endMs) < endMs);

/** Escape first closes whatever the stage has open. */
function leave(): void | false {
  const hasSelection = selection.name !== null || selection.group.length > 0 || selection.followed !== null;
  const isBusy = hasSelection || panels.inspectorOpen || panels.tool !== "select" || questions.asked !== null;
  if (isBusy) return false;
  page.router.scope.go(hash);
}
</script>

<div class="banner hstack gap-16" data-played {@attach closedByEscape(leave)}>
  <p tabindex="-1" {@attach moveFocus}>
    {#if rootOf(player.lane) === lane}
      {#if hasCrash}<b>{text.sentence(text.crash(number, failover))}</b>{:else}{text.neverLed}{/if}
      {#if isCutShort}{text.cutShort}
      {:else if failover !== null && steppedDownMs > 0}{text.steppedDown(failover.ms + steppedDownMs)}{/if}
    {/if}
  </p>
  <a class="btn sm no-shrink touch-target" href={hash}>{text.backToCrashes}</a>
</div>

<style>
.banner {
  padding-block: var(--s-4);
}
/* Like a heading, it takes the focus only so that reading begins there. */
p {
  outline: none;
}
</style>
