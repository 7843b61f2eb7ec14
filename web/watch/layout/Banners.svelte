<script lang="ts">
// The strips between the top bar and the stage.
import { isCorrectRaft } from "#core/cluster/plan.ts";
import { getSession } from "../state/session.ts";
import Lazy from "#web/kit/Lazy.svelte";
import { loadSiteView, siteViewFailure } from "../drawings/sites/site_view.svelte.ts";
import LoadFailure from "#web/kit/LoadFailure.svelte";
import { afterIntro } from "./after_intro.svelte.ts";

const { display, sharing, stageLock } = getSession();
const { StartOverAsk } = $derived(afterIntro.parts);
const { banner } = $derived(stageLock.overlay);
const failure = $derived(siteViewFailure(display.topology));
</script>

{#if afterIntro.error}<div class="banner">
    <LoadFailure error={afterIntro.error} retry={afterIntro.load} />
  </div>{/if}
{#if failure}<div class="banner">
    <LoadFailure error={failure} retry={loadSiteView} />
  </div>{/if}
{#if sharing.awaitsConsent}
  <Lazy load={() => import("../parts/share/RunWithCode.svelte")}>
    {#snippet children(RunWithCode)}<RunWithCode />{/snippet}
  </Lazy>
{/if}
{#if !isCorrectRaft(display.frame.plan)}
  <Lazy load={() => import("../parts/share/AlteredRaftBand.svelte")}>
    {#snippet children(AlteredRaftBand)}<AlteredRaftBand />{/snippet}
  </Lazy>
{/if}
{#if banner}<banner.component {...banner.props} />{/if}
{#if display.frame.plan.literal}
  <Lazy load={() => import("#web/watch/parts/voter_lists/VoterLists.svelte")}>
    {#snippet children(VoterLists)}<VoterLists />{/snippet}
  </Lazy>
{/if}
<StartOverAsk />
