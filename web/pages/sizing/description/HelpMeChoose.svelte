<script lang="ts">
// Three questions that lead to a placement. Using the result only fills in the description.
import { DISTANCES_MS } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { survivalAnswer } from "#core/teaching/sizing/answers/survival.ts";
import { describe, type Description } from "#core/teaching/sizing/model/description.ts";
import { parseMs, parsePercent, rounded } from "#core/teaching/sizing/model/quantities.ts";
import { type Requirements, smallestPlacement } from "#core/teaching/sizing/model/sizes_compared.ts";
import { onDestroy } from "svelte";
import { Edits } from "#web/kit/edits.svelte.ts";
import Choice from "../Choice.svelte";
import type { SizingStrings } from "../en.ts";
import FactText from "../FactText.svelte";
import { getSizing } from "../sizing.svelte.ts";
import QuantityInput from "./QuantityInput.svelte";
import { announcedOnChange } from "#web/kit/announced.ts";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const words = $derived(text.choose);
const GOALS = {
  member: { failures: 1, besidesSite: null },
  "two-members": { failures: 2, besidesSite: null },
  site: { failures: 1, besidesSite: 0 },
  "site+member": { failures: 2, besidesSite: 1 },
};
const ROUND_TRIPS_MS = { entered: null, building: 0.5, ...DISTANCES_MS };
const keysOf = <T extends object>(table: T) => Object.keys(table) as (keyof T)[];

const wanted = $derived(sizing.requirements);
const first = sizing.requirements;
let distance: keyof typeof ROUND_TRIPS_MS = $state(sizing.roundTrips.size > 0 ? "entered" : "zones");
let availability = $state(first.availability === null ? "" : `${rounded(100 * first.availability, 10)}%`);
let latency = $state(first.latencyMsMax === null ? "" : `${first.latencyMsMax} ms`);
const goal = $derived(
  keysOf(GOALS).find(
    (name) => GOALS[name].failures === wanted.failures && GOALS[name].besidesSite === wanted.besidesSite,
  ),
);
const result = $derived.by(() => {
  const ms = ROUND_TRIPS_MS[distance];
  const roundTrips =
    ms === null || wanted.siteCount === 1
      ? sizing.roundTrips
      : new Map([["all", ms], ...[...sizing.roundTrips].filter(([key]) => key === "local")]);
  return smallestPlacement(describe({ ...sizing.description.stated, roundTrips }), wanted);
});

function want(change: Partial<Requirements>): void {
  sizing.requirements = { ...wanted, ...change };
}

function use({ stated }: Description): void {
  sizing.setSites(stated.sites);
  sizing.roundTrips = stated.roundTrips;
  sizing.showsSizes = false;
  sizing.dialog = null;
}

const edits = new Edits(() => sizing.requirements);
const refusal = $derived(edits.refusals.find(({ stands }) => stands));
const errors = $derived({ availability: text.answers.invalid.up, latencyMsMax: words.badLatency });
// The dialog must not open again with the beginning of a refused text.
onDestroy(() => {
  for (const { field, before } of edits.refusals) want({ [field]: before[field as keyof typeof errors] });
});
</script>

<div class="vstack gap-4 items-left">
  <p>{words.survive}</p>
  <Choice
    label={words.survive}
    words={keysOf(GOALS)}
    names={text.answers.suggestion.goals}
    value={goal ?? null}
    choose={(name) => want(GOALS[name])} />
  <p class="mt-12">{words.sites} <span class="muted">{words.sitesHint}</span></p>
  <Choice
    label={words.sites}
    words={[..."12345"]}
    value={`${wanted.siteCount}`}
    choose={(count) => want({ siteCount: +count })} />
  {#if wanted.siteCount > 1}
    <p class="mt-12">{words.apart}</p>
    <Choice
      label={words.apart}
      words={keysOf(ROUND_TRIPS_MS)}
      names={words.distances(ROUND_TRIPS_MS)}
      value={distance}
      choose={(name) => (distance = name)} />
  {/if}
</div>
<details open={first.availability !== null || first.latencyMsMax !== null}>
  <summary class="accent-text">{words.more}</summary>
  <div class="vstack gap-6 mt-8">
    <QuantityInput
      label={words.availability}
      {edits}
      field="availability"
      value={availability}
      assumed={words.any}
      canRead={(typed) => (parsePercent(typed) ?? Infinity) <= 1}
      error={errors.availability}
      change={(typed) => want({ availability: parsePercent((availability = typed)) })} />
    <QuantityInput
      label={words.latency}
      {edits}
      field="latencyMsMax"
      value={latency}
      assumed={words.any}
      canRead={(typed) => parseMs(typed) !== null}
      error={errors.latencyMsMax}
      change={(typed) => want({ latencyMsMax: parseMs((latency = typed)) })} />
  </div>
</details>
<div class="result">
  {#if refusal}<p class="refusal sub">{errors[refusal.field as keyof typeof errors]}</p>{/if}
  <div class="section hstack spread wrap gap-12" class:withdrawn={refusal} {@attach announcedOnChange}>
    {#if typeof result === "string"}
      {@const lacksSites = wanted.besidesSite !== null && wanted.siteCount < 3}
      <FactText fact={{ title: words.impossible, text: words.why[lacksSites ? "sites" : result] }} />
    {:else}
      {@const name = printPlacement(result.placement)}
      <FactText fact={{ title: words.enough(name), text: survivalAnswer(result, text.answers).title }} />
      <button type="button" class="btn primary multiline" onclick={() => use(result)}>
        {text.compare.use(name)}
      </button>
    {/if}
  </div>
</div>

<style>
.result {
  position: relative;
}
.refusal {
  position: absolute;
  bottom: 0;
}
/* The field's own note says the same. */
details:focus-within + .result .refusal {
  display: none;
}
</style>
