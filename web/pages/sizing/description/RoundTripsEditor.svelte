<script lang="ts">
// The round trip of each pair of sites, including those that only the compared placement has.
import { ROUND_TRIP_MS_MAX, sitePairs } from "#core/cluster/sites/placement.ts";
import { placementWith } from "#core/teaching/sizing/model/round_trips.ts";
import { namesFor } from "#core/teaching/sizing/nearest_better.ts";
import type { SizingStrings } from "../en.ts";
import { roundTripIn } from "../link.ts";
import { roundTripField, withRoundTrip } from "../refusals.ts";
import { getSizing } from "../sizing.svelte.ts";
import DistanceChoice from "./DistanceChoice.svelte";
import QuantityInput from "./QuantityInput.svelte";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const own = $derived(sizing.description.placement);
const names = $derived(
  namesFor(own, Math.max(own.sites.length, sizing.compared?.placement.sites.length ?? 0)),
);
const { roundTripsMs } = $derived(
  placementWith(
    names.map(() => 1),
    sizing.description.stated.roundTrips,
  ),
);
const typed: Record<string, string> = $state({});

/** As it was typed, unless something else has changed the value since. */
function inputText(key: string): string {
  const ms = sizing.roundTrips.get(key) ?? null;
  return roundTripIn(typed[key] ?? "") === ms ? (typed[key] ?? "") : ms === null ? "" : `${ms} ms`;
}

function change(key: string, value: string): void {
  typed[key] = value;
  sizing.roundTrips = withRoundTrip(sizing.roundTrips, key, roundTripIn(value));
}
</script>

<DistanceChoice {text} />
{#each [...sitePairs(names.length), [0, 0] as const] as [a, b] (`${a}-${b}`)}
  {@const key = a === b ? "local" : `${a}-${b}`}
  <QuantityInput
    label={a === b ? text.editor.local : `${names[a]}–${names[b]}`}
    edits={sizing.edits}
    field={roundTripField(key)}
    value={inputText(key)}
    assumed="{roundTripsMs[a]![b]} ms"
    canRead={(value) => roundTripIn(value) !== null}
    error={text.editor.badRoundTrip(ROUND_TRIP_MS_MAX)}
    change={(value) => change(key, value)} />
{/each}
<p class="small-label">{text.editor.pingHint}</p>
