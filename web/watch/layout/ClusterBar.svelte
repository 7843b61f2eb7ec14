<script lang="ts">
// The playground's part of the top bar: quorum status, cluster options and help.
import { getSession } from "../state/session.ts";
import IconButton from "#web/kit/IconButton.svelte";
import QuorumMeter from "../parts/headline/QuorumMeter.svelte";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { afterIntro } from "./after_intro.svelte.ts";

/** A lesson has the switch for all controls in its own column. */
let { hasSwitch }: { readonly hasSwitch: boolean } = $props();

const page = getPage();
const { firstRun, panels } = getSession();
const { AllControls, MemberStepper } = $derived(afterIntro.parts);
</script>

<TopBarContent variant="playground">
  <span class="vr no-shrink"></span>
  <QuorumMeter />
  <span class="grow"></span>
  {#if !firstRun.active}
    <MemberStepper />
    {#if hasSwitch}<AllControls />{/if}
    <span class="vr no-shrink"></span>
  {/if}
  {#snippet buttons()}
    <IconButton
      icon="help"
      label={page.text.top.help}
      aria-haspopup="dialog"
      aria-expanded={panels.helpOpen}
      onclick={() => panels.toggleHelp()} />
  {/snippet}
</TopBarContent>

<style>
.vr {
  width: 1px;
  height: 20px;
  background: var(--line-strong);
}
@media (max-width: 1099.9px) {
  .vr {
    display: none;
  }
}
</style>
