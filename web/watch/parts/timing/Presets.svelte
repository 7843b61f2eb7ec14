<script lang="ts">
// The two presets, and the way back to the cluster's own values. A preset with another tick needs a new cluster.
import { timingInMs } from "#core/cluster/actions/timing_changes.ts";
import { type ProfileName, TIMING } from "#core/cluster/plan.ts";
import { plannedTiming } from "#core/cluster/timing.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "#web/watch/state/session.ts";
import type { Dials } from "./dials.svelte.ts";
import { remarks } from "./remarks.svelte.ts";
import { timingText } from "./text.ts";

let { dials, onchoose }: { readonly dials: Dials; readonly onchoose: () => void } = $props();
const page = getPage();
const { proposal } = getSession();
const text = $derived(timingText(page));
const { plan, timing } = $derived(dials.frame);
const PROFILES: readonly ProfileName[] = ["teaching", "etcd"];

/** A cluster without random timeouts stays without them. */
const presetOf = (profile: ProfileName) =>
  timingInMs(plannedTiming({ ...plan, profile, limits: {} }), TIMING[profile].tickMs);

function choose(profile: ProfileName): void {
  if (profile === plan.profile) remarks.clear();
  if (profile !== plan.profile) proposal.propose({ profile });
  else if (dials.hasSites) void dials.apply({ ...presetOf(profile), roundTripMs: dials.settled.roundTripMs });
  else void dials.apply(presetOf(profile));
  onchoose();
}

function reset(): void {
  remarks.clear();
  void dials.apply(timingInMs(plannedTiming(plan), dials.tickMs));
  onchoose();
}
</script>

<div
  class="vstack gap-4 mb-8"
  role="group"
  aria-label={text.presets}
  {@attach (list) => list.scrollIntoView({ block: "nearest" })}>
  {#each PROFILES as profile (profile)}
    <button type="button" class="btn multiline" onclick={() => choose(profile)}>
      <span class="grow">
        <b>{text.presetNames[profile]}</b>
        <span class="sub">{text.presetNote(presetOf(profile), profile !== plan.profile)}</span>
      </span>
    </button>
  {/each}
  <button type="button" class="btn multiline" aria-disabled={timing === undefined} onclick={reset}>
    <b class="grow">{text.reset}</b>
  </button>
</div>
