<script lang="ts">
// The round trip of each pair of sites, including those that only the compared placement has.
import { ROUND_TRIP_MS_MAX, sitePairs } from "#core/cluster/sites/placement.ts";
import { withSites } from "#core/teaching/sizing/model/description.ts";
import type { SizingStrings } from "../en.ts";
import { roundTripIn } from "../address_form.ts";
import { roundTripField } from "../refusals.ts";
import { allSitesOf, pairKey } from "../said.ts";
import { getSizing } from "../sizing.svelte.ts";
import DistanceChoice from "./DistanceChoice.svelte";
import QuantityInput from "./QuantityInput.svelte";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const sites = $derived(allSitesOf(sizing.said.sites, sizing.said.compared?.sites));
const names = $derived(sites.map(({ name }) => name));
const { roundTripsMs } = $derived(withSites(sizing.asked, sites).placement);
const typed: Record<string, string> = $state({});

/** As it was typed, unless something else has changed the value since. */
function inputText(key: string): string {
  const ms = sizing.said.roundTrips.get(key) ?? null;
  return roundTripIn(typed[key] ?? "") === ms ? (typed[key] ?? "") : ms === null ? "" : `${ms} ms`;
}

function change(key: string, value: string): void {
  typed[key] = value;
  sizing.setRoundTrip(key, roundTripIn(value));
}
</script>

<DistanceChoice {text} />
{#each [...sitePairs(names.length), [0, 0] as const] as [a, b] (`${a}-${b}`)}
  {const key = $derived(a === b ? "local" : pairKey(names[a]!, names[b]!))}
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
