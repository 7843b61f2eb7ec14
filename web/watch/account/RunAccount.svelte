<script lang="ts">
// The account of the run on the stage.
import { memberNameOf } from "#core/cluster/frame/reading.ts";
import { untrack } from "svelte";
import { getSession } from "../session.svelte.ts";
import AccountList from "./AccountList.svelte";
import { accountOf } from "./feed.ts";

let { isBrief = false }: { readonly isBrief?: boolean } = $props();

const session = getSession();
const lane = $derived(session.player.lane);
const account = $derived((void session.logFrame, accountOf(lane)));
</script>

{#key lane}
  <AccountList
    {account}
    {isBrief}
    nameOf={(id) => (
      void session.topology,
      untrack(() => memberNameOf(lane.cluster.frame, id, account.names.get(id)))
    )}
    timeOf={(ms) => `${(ms / 1000).toFixed(2)} s`} />
{/key}
