<script lang="ts">
// "What does it survive?": the table, the selected row at play or a second placement, and a suggestion.
import { placementOf } from "#core/cluster/sites/placement.ts";
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { distanceGuess } from "#core/teaching/sizing/answers/speed.ts";
import { outageFact, suggestionFor, survivalAnswer } from "#core/teaching/sizing/answers/survival.ts";
import type { Description } from "#core/teaching/sizing/model/description.ts";
import { ASSUMED } from "#core/teaching/sizing/model/round_trips.ts";
import { MediaQuery } from "svelte/reactivity";
import AnswerSection from "../AnswerSection.svelte";
import DistanceChoice from "../description/DistanceChoice.svelte";
import PlacementInput from "../description/PlacementInput.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import type { SizingStrings } from "../en.ts";
import FactText from "../FactText.svelte";
import { placementError } from "../refusals.ts";
import { getSizing } from "../sizing.svelte.ts";
import { firstLine, linesOf } from "./lines.ts";
import LossTable from "./LossTable.svelte";
import RowPlayer from "./RowPlayer.svelte";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const page = getPage();
const id = $props.id();
const wide = new MediaQuery("min-width: 1200px");
const { description, compared } = $derived(sizing);
const sites = $derived(description.placement.sites);
const lines = $derived(linesOf(description));
const line = $derived(lines.find(({ key }) => key === sizing.selected) ?? firstLine(lines, description));
/** Otherwise the picture opens under its row, and rows begin closed. */
const isBeside = $derived(wide.current);
const suggestion = $derived(suggestionFor(description, text.answers));
const outage = $derived(outageFact(description, text.answers));
const guess = $derived(distanceGuess(description, text.answers));
const refusal = $derived(sizing.edits.refusalIn("vs"));
const error = $derived(refusal?.stands ? placementError(refusal.text) : null);

function select(key: string): void {
  sizing.selected = !isBeside && sizing.selected === key ? null : key;
}

function toggleComparison(): void {
  if (sizing.isComparing) return sizing.compareWith(null);
  // The way out of one site is assumed to be the zones of its region.
  if (suggestion?.better.stated.roundTrips === ASSUMED.zones) sizing.change({ distance: "zones" });
  sizing.compareWith((suggestion?.better.placement ?? placementOf([2, 2, 1])).sites);
}
</script>

{#snippet player()}<RowPlayer {description} row={line.row} {isBeside} {text} />{/snippet}
{#snippet useButton(other: Description)}
  <button
    type="button"
    class={["btn multiline break-anywhere", { withdrawn: sizing.isComparing && error }]}
    onclick={() => sizing.use(other)}>
    {text.compare.use(printPlacement(other.placement))}
  </button>
{/snippet}

<AnswerSection question="survive" answer={survivalAnswer(description, text.answers)} {text}>
  {#if sites.length > 1}
    <div class="hstack wrap gap-8 mt-12 text-sm">
      <DistanceChoice {text} />
      {#if guess}<p class="sub">{text.answers.guesses.latencies(guess)}</p>{/if}
    </div>
  {/if}
  <div class="flex-column">
    {#if sizing.isComparing}
      <div class="compared mt-20">
        {#if error}<p class="refusal warn break-anywhere">{page.text.reason(error)}</p>{/if}
        <div class={["vstack gap-24", { withdrawn: error }]}>
          {#if compared && wide.current && sites.length + compared.placement.sites.length <= 7}
            <LossTable clusters={[description, compared]} {text} />
          {:else}
            <LossTable clusters={[description]} {text} />
            {#if compared}<LossTable clusters={[compared]} {text} />{/if}
          {/if}
        </div>
      </div>
    {:else}
      <div class={["mt-20", { isBeside }]}>
        <div>
          <LossTable
            clusters={[description]}
            selected={isBeside ? line.key : sizing.selected}
            {select}
            opened={isBeside ? null : player}
            {text} />
          <p class="under text-sm muted">{text.table.hint}</p>
        </div>
        {#if isBeside}<div class="picture">{@render player()}</div>{/if}
      </div>
    {/if}
    {#if outage}<div class="mt-16"><FactText fact={outage} /></div>{/if}
    <div class={["suggestion hstack wrap gap-12 mt-16", { isComparing: sizing.isComparing }]}>
      {#if sizing.isComparing}
        <label class="bold" for={id}>{text.compare.with}</label>
        <div class="other vstack gap-4"><PlacementInput {id} field="vs" /></div>
        <p class={["words sub", { withdrawn: error }]}>
          {compared ? survivalAnswer(compared, text.answers).title : ""}
        </p>
        {#if compared}{@render useButton(compared)}{/if}
      {:else}
        <div class="words">
          <FactText fact={suggestion ?? { title: text.answers.tolerance.better.none, text: "" }} />
        </div>
        {#if suggestion && !suggestion.isEnough}{@render useButton(suggestion.better)}{/if}
      {/if}
      <button type="button" class="btn" onclick={toggleComparison}>
        {sizing.isComparing ? text.compare.stop : text.compare.start}
      </button>
    </div>
  </div>
</AnswerSection>

<style>
.isBeside {
  display: grid;
  grid-template-columns: minmax(460px, 5fr) minmax(0, 4fr);
  align-items: start;
  gap: var(--gutter);
  min-height: 340px;
}
.picture {
  position: sticky;
  top: var(--s-12);
}
/* Above the table, so that it stays in place while typing changes the rows. */
.isComparing {
  order: -1;
}
.compared {
  position: relative;
}
.refusal {
  position: absolute;
}
.under {
  padding: var(--s-8) 0 0 var(--s-8);
}
.suggestion {
  padding: var(--s-12) var(--s-20);
  border-radius: var(--r-lg);
  background: var(--page);
}
.words {
  flex: 1 1 18em;
}
.other {
  width: 13em;
}
</style>
