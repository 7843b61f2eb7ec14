<script lang="ts">
// Sets all round trips between sites at once. It stands beside each figure that depends on them.
import { defaultRoundTripMs, DISTANCES_MS, sitePairs } from "#core/cluster/sites/placement.ts";
import { assumedRoundTripsMs } from "#core/teaching/sizing/model/guesses.ts";
import Choice from "../Choice.svelte";
import type { SizingStrings } from "../en.ts";
import { getSizing } from "../sizing.svelte.ts";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const ROUND_TRIPS_MS = { building: defaultRoundTripMs(0, 0), ...DISTANCES_MS };
const NAMES = ["building", "zones", "regions"] as const;
const description = $derived(sizing.asked.placement.sites.length > 1 ? sizing.asked : sizing.compared);
/** A guess is not shown as chosen. */
const chosen = $derived.by(() => {
  if (description === null || assumedRoundTripsMs(description).length > 0) return undefined;
  const { sites, roundTripsMs } = description.placement;
  return NAMES.find((name) =>
    sitePairs(sites.length).every(([a, b]) => roundTripsMs[a]![b] === ROUND_TRIPS_MS[name]),
  );
});
</script>

{#if description && description.placement.sites.length > 1}
  <Choice
    label={text.editor.apart}
    words={NAMES}
    names={text.editor.distances}
    value={chosen ?? null}
    choose={(name) => sizing.setDistance(ROUND_TRIPS_MS[name])} />
{/if}
