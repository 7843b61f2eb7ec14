<script lang="ts">
// The text beside a multi-site stage: which sites are down or cut off, the write latency, and a link to the
// fault tolerance table.
import { printPlacement, printRoundTrips } from "#core/cluster/sites/placement_text.ts";
import { withStableIdentity } from "#workers/browser/keep_equal.ts";
import RichText from "#web/kit/RichText.svelte";
import { hashOf } from "#web/addresses/place.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { placementNow, siteFacts, siteText } from "./site_facts.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";

let { frame, linksToTable }: { readonly frame: ClusterFrame; readonly linksToTable: boolean } = $props();
const page = getPage();
const text = $derived(siteText(page.language));
const { down, stranded, leader } = $derived.by(withStableIdentity(() => siteFacts(frame)));
const placement = $derived.by(withStableIdentity(() => placementNow(frame)));
const sites = $derived(printPlacement(placement));
const rtt = $derived(printRoundTrips(placement, "changed"));
</script>

<p>
  <span class="phrases">
    {#if down.length > 0}<b>{text.areDown(down)}</b>{" "}{/if}
    {#if stranded.length > 0}<b>{text.stranded(stranded)}</b>{" "}{/if}
    {#if leader}<RichText rich={text.wait(leader.site, leader.waitMs)} />{/if}
  </span>
</p>
{#if linksToTable && frame.forced === undefined}
  <p>
    <a href={hashOf("lab", new URLSearchParams({ sites, ...(rtt !== "" && { rtt }) }))}>
      {text.table(sites)}
    </a>
  </p>
{/if}
