<script lang="ts">
// The top of the page: fault tolerance by size, and by site for two placements side by side. The second one is the
// nearest better placement until the visitor types another.
import { memberCountOf, type Placement, placementOf, voterCountOf } from "#core/cluster/placement.ts";
import { type Loss, lossesOf, lossName } from "#core/teaching/sizing/losses.ts";
import { nearestBetter } from "#core/teaching/sizing/nearest_better.ts";
import { toleranceTable } from "#core/teaching/sizing/tolerance_table.ts";
import { notesFor } from "#core/teaching/sizing/verdict.ts";
import Icon from "#web/kit/Icon.svelte";
import { getPage } from "#web/state/page.svelte.ts";
import type { SizingStrings } from "../en.ts";
import RoundTrips from "../RoundTrips.svelte";
import { getSizing } from "../sizing.svelte.ts";
import BySize from "./BySize.svelte";
import { hasOwnNames, resized } from "./edit_sites.ts";
import LossTable from "./LossTable.svelte";
import PlacementEditor from "./PlacementEditor.svelte";
import RowPlayer from "./RowPlayer.svelte";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const page = getPage();
const EXAMPLES = ["1+1+1", "2+2", "3+1L"];

const mine = $derived(sizing.placement);
const better = $derived(nearestBetter(mine, sizing.roundTripMs));
const isPinned = $derived(sizing.compared.text !== "");
const hasOther = $derived(isPinned || !page.phone);
const other = $derived.by(() => {
  const { sites } = sizing.compared;
  return !hasOther ? null : sites ? placementOf(sites, sizing.roundTripMs) : better?.placement ?? null;
});
const namesOf = ({ sites }: Placement) => sites.map(({ name }) => name);
/** Sites correspond by position. Where both placements have their own names, a row shows both. */
const allNames = $derived(
  Array.from({ length: Math.max(mine.sites.length, other?.sites.length ?? 0) }, (_, site) => {
    const having = [mine, other].filter((placement) => placement?.sites[site]) as Placement[];
    const named = having.filter(({ sites }) => hasOwnNames(sites));
    return [...new Set((named.length > 0 ? named : having).map(({ sites }) => sites[site]!.name))].join("/");
  }),
);

let width = $state(0);
// Estimates in pixels, which decide whether both tables fit in one row.
const labelsWidth = $derived(Math.min(210, 140 + 9 * Math.max(...allNames.map((name) => name.length))));
function tableWidth(placement: Placement): number {
  const digits = Math.max(3, ...placement.roundTripsMs.flat().map((ms) => `${ms}`.length));
  return 240 + 14 * digits * placement.sites.length + 9 * memberCountOf(placement);
}
const firstWidth = $derived(labelsWidth + tableWidth(mine));
const secondWidth = $derived(tableWidth(other ?? mine));
const isSideBySide = $derived(!page.phone && width >= firstWidth + secondWidth);
// Not a custom property: a change to one restyles every cell.
const columns = $derived(
  `${isSideBySide ? `calc(50% + ${(firstWidth - secondWidth) / 2}px - var(--s-12))` : ""} minmax(0, 1fr)`,
);

let chosen: { readonly isOther: boolean; readonly loss: Loss } | null = $state.raw(null);
const rows = $derived(toleranceTable(mine));
const otherRows = $derived(other ? toleranceTable(other) : []);
/** The chosen row while it exists. Otherwise the worst loss of a site, except on a phone, where rows begin closed. */
const playing = $derived.by(() => {
  const placement = chosen?.isOther ? other : mine;
  const key = chosen && lossName(chosen.loss, String);
  if (
    chosen && placement && lossesOf(placement.sites.length).some((loss) => lossName(loss, String) === key)
  ) {
    return { ...chosen, placement };
  }
  const siteRows = rows.filter(({ loss }) => loss.kind === "site");
  const row = siteRows.find(({ writes }) => !writes) ?? siteRows[0]!;
  return page.phone ? null : { isOther: false, loss: row.loss, placement: mine };
});

function play(isOther: boolean, loss: Loss): void {
  const isOpen = page.phone && playing?.isOther === isOther &&
    lossName(playing.loss, String) === lossName(loss, String);
  chosen = isOpen ? null : { isOther, loss };
}

const notes = $derived(notesFor([...rows, ...otherRows], text.tolerance));
</script>

{#snippet player()}
  {#if playing}<RowPlayer placement={playing.placement} loss={playing.loss} {text} />{/if}
{/snippet}
{#snippet roundTrips()}
  <section class="trips vstack gap-2" aria-labelledby="round-trips">
  <h2 id="round-trips" class="text-lg hstack">{text.tolerance.roundTrips}</h2>
  <RoundTrips names={allNames} hasLocal {text} />
</section>
{/snippet}
{#snippet table(placement: Placement, isOther: boolean)}
  <div class="table" data-table={isOther ? "compared" : "mine"}>
  <LossTable
    {placement}
    rows={isOther ? otherRows : rows}
    names={isSideBySide ? allNames : namesOf(placement)}
    isBeside={isOther && isSideBySide}
    playing={playing?.isOther === isOther ? playing.loss : null}
    play={(loss) => play(isOther, loss)}
    {player}
    {text} />
</div>
{/snippet}

<div class="tolerance">
  <div class="sites" class:isSideBySide style:grid-template-columns={columns} bind:clientWidth={width}>
    <div class="head">
      {#if !page.phone}{@render roundTrips()}{/if}
      <PlacementEditor title={text.editor.mine} typed={sizing.sites} placement={mine} {better} {text}>
        <span class="small-label hstack gap-8">
          {text.editor.examples}
          {#each EXAMPLES as example (example)}
            <button type="button" class="in-text" onclick={() => sizing.sites.type(example)}>{example}</button>
          {/each}
          {text.editor.learnerHint}
        </span>
      </PlacementEditor>
    </div>
    {@render table(mine, false)}
    {#if hasOther}
      <div class="head">
        <PlacementEditor
          title={isPinned || !better ? text.editor.compared : text.editor.nearest}
          typed={sizing.compared}
          placement={other}
          better={other && nearestBetter(other, sizing.roundTripMs)}
          {text}>
          {#if isPinned}
            <button type="button" class="ibtn" aria-label={text.editor.unpin} onclick={() => sizing.compared.type("")}>
              <Icon name="close" />
            </button>
          {:else if better}<span class="small-label grow">{text.editor.typeAnother}</span>{/if}
        </PlacementEditor>
      </div>
      {#if other}{@render table(other, true)}{/if}
    {/if}
    {#if page.phone}{@render roundTrips()}{/if}
    <div class="notes text-xs sub">
      {#each notes as [term, rest] (term)}<p><b>{term}</b>{rest}</p>{/each}
    </div>
  </div>
  <div class="side region gap-12">
    <BySize size={voterCountOf(mine)} choose={(size) => sizing.sites.set(resized(mine.sites, size))} {text} />
    {#if !page.phone}<div class="ruled-strong">{@render player()}</div>{/if}
  </div>
</div>

<style>
.tolerance {
  /* Twelve rows fit the window, down to a small laptop. */
  --row-height: clamp(var(--hit) - var(--s-8), (100dvh - 480px) / 12, var(--hit));
  display: grid;
  grid-template: "side sites" / 216px minmax(0, 1fr);
  gap: var(--s-24);
  align-items: start;
}
.side {
  grid-area: side;
  position: sticky;
  top: 0;
  padding-top: var(--s-4);
}
.side > div {
  padding-top: var(--s-8);
}
.sites {
  grid-area: sites;
  display: grid;
  gap: var(--s-4) var(--s-20);
}
.isSideBySide .head {
  grid-row: 1;
}
.head {
  display: flex;
  gap: var(--s-12);
}
.table {
  overflow-x: auto;
  margin-bottom: var(--s-6);
}
.trips {
  flex: none;
  align-content: start;
  width: 144px;
}
.trips h2 {
  min-height: var(--hit);
}
.notes {
  grid-column: 1 / -1;
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(230px, 1fr));
  gap: var(--s-8) var(--s-20);
}
@media (max-width: 799.9px) {
  .tolerance {
    --row-height: var(--hit);
    grid-template: "sites" "side" / minmax(0, 1fr);
  }
  .side {
    position: static;
  }
  .trips {
    width: auto;
    margin-bottom: var(--s-12);
  }
  .in-text {
    min-height: var(--hit);
  }
}
</style>
