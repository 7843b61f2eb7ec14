<script lang="ts">
// Tells a first visitor that the members run the server's code, and leads to the server.
import { getPage } from "#web/app/page.svelte.ts";
import { hashOf } from "#web/addresses/place.ts";
import { getSession } from "#web/watch/state/session.ts";

const page = getPage();
const { firstRun } = getSession();
const [before, link, after] = $derived(page.text.firstRun.sameCore);
</script>

<p class="sub text-md">
  {before}<a href={hashOf("setup")} onclick={() => firstRun.leave()}>{link}</a>{after}
</p>
