<script lang="ts">
// What every page with an interactive stage needs: its keys, menus, popovers and narration.
import { onMount } from "svelte";
import { getPage } from "../../state/page.svelte.ts";
import { getSession } from "../../state/session.svelte.ts";
import Boundary from "../../kit/Boundary.svelte";
import ActionMenu from "../stage/ActionMenu.svelte";
import Lazy from "./Lazy.svelte";
import Narration from "./Narration.svelte";

const page = getPage();
const session = getSession();
onMount(() => {
  page.hasStage = true;
  return () => {
    page.hasStage = false;
    session.closePopovers();
  };
});
</script>

<Boundary>
  <ActionMenu />
</Boundary>
{#if session.drawers.message}
  <Lazy load={() => import("../stage/MessagePopover.svelte")} onclose={() => session.closePopovers()}>
    {#snippet children(MessagePopover)}<MessagePopover />{/snippet}
  </Lazy>
{/if}
{#if session.helpOpen}
  <Lazy load={() => import("./HelpSheet.svelte")} onclose={() => session.closePopovers()}>
    {#snippet children(HelpSheet)}<HelpSheet />{/snippet}
  </Lazy>
{/if}
<Boundary>
  <Narration />
</Boundary>
