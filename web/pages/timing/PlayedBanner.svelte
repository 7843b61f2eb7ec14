<script lang="ts">
// Names the crash that Watch is playing, and leads back to its dot.
import type { Failover } from "#core/teaching/timing/failover_trials.ts";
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
  readonly failover: Failover;
  readonly hasCrash: boolean;
}
let { lane, number, failover, hasCrash }: Props = $props();
const page = getPage();
const { panels, player, questions, selection } = getSession();
const text = $derived(crashesText(page));
const hash = $derived(resultsHash(trials.experiments));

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
      {#if hasCrash}<b>{text.crash(number, failover)}</b>{:else}{text.neverLed}{/if}
    {/if}
  </p>
  <a class="btn sm no-shrink touch-target" href={hash}>{text.backToCrashes}</a>
</div>

<style>
.banner {
  padding-block: var(--s-4);
}
</style>
