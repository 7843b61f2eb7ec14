<script lang="ts">
// The playground's top bar: navigation, quorum status, cluster options and settings.
import { getSession } from "../session.svelte.ts";
import { getPanels } from "../panels.svelte.ts";
import BrandMark from "#web/kit/BrandMark.svelte";
import FindButton from "#web/app/shell/FindButton.svelte";
import IconButton from "#web/kit/IconButton.svelte";
import LanguageSwitch from "#web/app/shell/LanguageSwitch.svelte";
import QuorumMeter from "../headline/QuorumMeter.svelte";
import PageNav from "#web/app/shell/PageNav.svelte";
import ThemeSwitch from "#web/app/shell/ThemeSwitch.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import { afterIntro } from "./after_intro.svelte.ts";

/** A lesson has the switch for all controls in its own column. */
let { hasSwitch }: { readonly hasSwitch: boolean } = $props();

const page = getPage();
const session = getSession();
const { AllControls, MemberStepper } = $derived(afterIntro.parts);
const panels = getPanels();
</script>

<header class="top top-bar hstack gap-16">
  <h1 class="brand"><BrandMark />Flotilla</h1>
  <PageNav />
  <span class="vr no-shrink"></span>
  <QuorumMeter />
  <span class="grow"></span>
  {#if !session.firstRun.active}
    <MemberStepper />
    {#if hasSwitch}<AllControls />{/if}
    <span class="vr no-shrink"></span>
  {/if}
  <LanguageSwitch />
  <span class="hstack">
    <FindButton />
    <ThemeSwitch />
    <IconButton
      icon="help"
      label={page.text.top.help}
      aria-expanded={panels.helpOpen}
      onclick={() => (panels.helpOpen = !panels.helpOpen)} />
  </span>
</header>

<style>
.top {
  height: var(--h-top);
}
.vr {
  width: 1px;
  height: 20px;
  background: var(--line-strong);
}
@media (max-width: 1099.9px) {
  .top {
    gap: var(--s-8);
  }
  .vr {
    display: none;
  }
  /* The mark alone: nine members need the room for their pips. */
  .brand {
    gap: 0;
    font-size: 0;
  }
}
</style>
