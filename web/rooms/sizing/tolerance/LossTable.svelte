<script lang="ts">
// The fault tolerance table of one placement. Two of them stand side by side with the same rows, so a row may name a
// site that this placement lacks. On a phone, a row opens to show its figures and its run.
import { type Placement } from "#core/cluster/placement.ts";
import { printPlacement } from "#core/cluster/placement_text.ts";
import { type Loss, lossesOf, lossName } from "#core/teaching/sizing/losses.ts";
import {
  isWorthShowing,
  type LatencyRange,
  needsFarSite,
  type ToleranceRow,
} from "#core/teaching/sizing/tolerance_table.ts";
import { lossLabel } from "#core/teaching/sizing/verdict.ts";
import Icon from "#web/kit/Icon.svelte";
import { getPage } from "#web/state/page.svelte.ts";
import type { Snippet } from "svelte";
import type { SizingStrings } from "../en.ts";
import { shortNames } from "./edit_sites.ts";
import OutagePips from "./OutagePips.svelte";

interface Props {
  readonly placement: Placement;
  readonly rows: readonly ToleranceRow[];
  /** The sites that get rows. */
  readonly names: readonly string[];
  /** The table to the left has the labels. */
  readonly isBeside: boolean;
  readonly playing: Loss | null;
  readonly play: (loss: Loss) => void;
  readonly player: Snippet;
  readonly text: SizingStrings;
}
let { placement, rows, names, isBeside, playing, play, player, text }: Props = $props();
const page = getPage();
const words = $derived(text.tolerance);
const sites = $derived(placement.sites);
const heads = $derived(shortNames(sites.map(({ name }) => name)));
const keyOf = (loss: Loss) => lossName(loss, String);
const lines = $derived(
  lossesOf(names.length).filter((loss) => isWorthShowing(loss, names.length)).map((loss) => {
    const lastSite = "site" in loss ? loss.site : "link" in loss ? loss.link[1] : 0;
    return { loss, lastSite, row: rows.find((row) => keyOf(row.loss) === keyOf(loss)) ?? null };
  }),
);
</script>

{#snippet ms(value: number)}<span class:bold={needsFarSite(placement, value)}>{value}</span>{/snippet}
{#snippet latency(range: LatencyRange | null)}
  {#if range === null}
    <span class="muted" role="img" aria-label={text.losses.noLeader} title={text.losses.noLeader}>–</span>
  {:else}{@render ms(range.min)}{#if range.max > range.min}–{@render ms(range.max)}{/if}{/if}
{/snippet}
{#snippet risk({ forcedRestart }: ToleranceRow)}
  {#if forcedRestart}
    <span class:bold={forcedRestart === "can-lose" || forcedRestart === "backup-only"}>
      {words.risks[forcedRestart]}
    </span>
  {/if}
{/snippet}

<table class="data-table" class:isBeside aria-label={text.losses.caption(printPlacement(placement))}>
  <thead>
    <tr>
      <th scope="col" rowspan="2" class="label text-sm bold"><span>{words.loss}</span></th>
      <td rowspan="2"></td>
      <th scope="col" rowspan="2" class="mid">{words.writes}</th>
      {#if !page.phone}
        <th scope="colgroup" colspan={sites.length} class="mid group">{words.latency}<br />{words.leaderIn}</th>
        <th scope="col" rowspan="2" class="mid more">{words.moreTolerated}</th>
        <th scope="col" rowspan="2" class="risk">{words.forcedRestart}</th>
      {/if}
    </tr>
    <tr>
      {#each page.phone ? [] : sites as { name }, site (site)}
        <th scope="col" class="mid site bold" title={name}>{heads[site]}</th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each lines as { loss, lastSite, row }, index (keyOf(loss))}
      {@const label = lossLabel(loss, (site) => names[site]!, words)}
      {@const isPlaying = playing !== null && keyOf(playing) === keyOf(loss)}
      <!-- The button in the row's header takes the keyboard, and its clicks bubble to the row. -->
      <tr
        class:isPlaying
        class:plays={row !== null}
        class:last={index >= 2 && lines[index + 1]?.loss.kind !== loss.kind}
        data-loss={lossName(loss, (site) => names[site]!)}
        onclick={() => row && play(loss)}>
        <th scope="row" class="label">
          <button type="button" class="hstack gap-4 text-sm" disabled={!row} aria-pressed={isPlaying} title={label}>
            <Icon name="play" size={12} /><span class="truncate" class:visually-hidden={isBeside}>{label}</span>
          </button>
        </th>
        {#if row}
          <td><OutagePips {placement} {row} /></td>
          <td class="mid"><span class:stop={!row.writes}>{row.writes ? words.continue : words.stop}</span></td>
          {#if !page.phone}
            {#each row.latencyMs as range, site (site)}
              <td class="mid">{#if row.writes}{@render latency(range)}{/if}</td>
            {/each}
            <td class="mid more">{row.tolerates}</td>
            <td class="risk">{@render risk(row)}</td>
          {/if}
        {:else}
          <td colspan={sites.length + 4} class="small-label">{text.losses.noSite(names[lastSite]!)}</td>
        {/if}
      </tr>
      {#if page.phone && isPlaying && row}
        <tr>
          <td colspan="3" class="opened">
            <dl class="fact-list">
              {#if row.writes}
                {#each row.latencyMs as range, site (site)}
                  <dt>{words.latencyFrom(sites[site]!.name)}</dt>
                  <dd>{@render latency(range)}</dd>
                {/each}
                <dt>{words.moreTolerated}</dt>
                <dd>{row.tolerates}</dd>
              {:else}
                <dt>{words.forcedRestart}</dt>
                <dd>{@render risk(row)}</dd>
              {/if}
            </dl>
            {@render player()}
          </td>
        </tr>
      {/if}
    {/each}
  </tbody>
</table>

<style>
th,
td {
  padding: 0 var(--s-2);
  vertical-align: middle;
  white-space: nowrap;
}
thead :is(th, td) {
  border-color: var(--ink-4);
  line-height: var(--lh-xs);
  vertical-align: bottom;
  white-space: normal;
}
thead .group {
  height: calc(2 * var(--lh-xs) + var(--s-2));
  border: 0;
  white-space: nowrap;
}
thead .site {
  width: var(--s-40);
  color: var(--ink);
  white-space: nowrap;
}
.label {
  color: var(--ink);
}
.isBeside .label {
  width: var(--s-16);
}
.isBeside thead .label span {
  display: none;
}
.label button {
  position: relative;
  max-width: 16em;
  height: var(--row-height);
}
.label :global(.icon) {
  color: var(--ink-4);
}
button:disabled :global(.icon) {
  visibility: hidden;
}
.mid {
  text-align: center;
}
.more {
  width: 5em;
  padding-left: var(--s-8);
}
.risk {
  width: 8em;
  padding-left: var(--s-6);
  text-align: right;
}
.stop {
  display: inline-block;
  padding: 0 var(--s-8);
  line-height: calc(var(--lh-sm) - var(--s-2));
  border: 1px solid transparent;
  border-radius: var(--r-sm);
  background: var(--ink);
  color: var(--on-ink);
  font-weight: var(--w-bold);
}
.last > * {
  border-color: var(--ink-4);
}
.plays {
  cursor: pointer;
}
.plays:hover {
  background: var(--hover);
}
.plays.isPlaying {
  background: var(--accent-wash);
}
.isPlaying .label :global(.icon) {
  color: var(--accent);
}
.opened {
  padding: var(--s-8) 0 var(--s-16);
  white-space: normal;
}
.fact-list {
  margin-bottom: var(--s-12);
}
@media (max-width: 799.9px) {
  .label {
    width: 100%;
    max-width: 0;
  }
  .label button {
    width: 100%;
  }
  table {
    margin-top: var(--s-8);
  }
  .mid {
    padding-left: var(--s-12);
  }
}
</style>
