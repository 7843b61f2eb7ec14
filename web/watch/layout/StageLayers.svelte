<script lang="ts">
// What every page with an interactive stage needs: its keys, menus and popovers.
import { type Component, onMount } from "svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { getSession } from "../state/session.ts";
import Boundary from "#web/kit/Boundary.svelte";
import Lazy from "#web/kit/Lazy.svelte";

/** The caller brings the menu, because the first screen downloads it after the first paint. */
let { ActionMenu }: { readonly ActionMenu: Component | undefined } = $props();
const page = getPage();
const { panels } = getSession();
onMount(() => {
  page.hasStage = true;
  return () => {
    page.hasStage = false;
    panels.closePopovers();
  };
});
</script>

<Boundary>
  <ActionMenu />
</Boundary>
{#if panels.message}
  <Lazy load={() => import("../parts/stage/MessagePopover.svelte")} onclose={() => panels.closePopovers()}>
    {#snippet children(MessagePopover)}<MessagePopover />{/snippet}
  </Lazy>
{/if}
{#if panels.helpOpen}
  <Lazy load={() => import("../parts/actions/HelpSheet.svelte")} onclose={() => panels.closePopovers()}>
    {#snippet children(HelpSheet)}<HelpSheet />{/snippet}
  </Lazy>
{/if}
