<script lang="ts">
// Shows the page that the router has committed, and what all pages share: the top bar, keys, search and
// update notices.
import { tick } from "svelte";
import Boundary from "../kit/Boundary.svelte";
import NewerVersion from "../offline/NewerVersion.svelte";
import { SiteCopy } from "../offline/site_copy.svelte.ts";
import { setPage } from "../app/page.svelte.ts";
import { setSessionSlot } from "../watch/state/session_slot.ts";
import type { SiteSession } from "./site_session.svelte.ts";
import { focusView, followWithFocus, nameWindow } from "./view_focus.ts";
import EarlyText from "../kit/EarlyText.svelte";
import { viewName } from "../addresses/place.ts";
import Lazy from "../kit/Lazy.svelte";
import LoadFailure from "../kit/LoadFailure.svelte";
import TopBar from "../shell/TopBar.svelte";
import { isPaletteKey } from "../kit/keys.ts";

let { site }: { readonly site: SiteSession } = $props();
// svelte-ignore state_referenced_locally
const page = setPage(site.page);
// svelte-ignore state_referenced_locally
setSessionSlot(site);
const copy = new SiteCopy();
copy.keep();
const { router } = page;
const { shown } = $derived(router);
/** Text typed before the command palette had loaded. */
let paletteQuery = $state("");
/** The element that had the focus before the palette was opened. */
let opener: Element | null = $state.raw(null);
$effect.pre(() => {
  if (page.paletteOpen) opener = document.activeElement;
});
const view = $derived(shown && viewName(router.place));
let firstView: string | null = null;
let hasNavigated = false;
let focusedAtDeparture: Element | null = null;
$effect.pre(() => {
  if (router.isLoading) focusedAtDeparture = document.activeElement;
});
$effect(() => {
  firstView ??= view;
  if (view !== firstView) hasNavigated = true;
  // The playground is drawn anew when its cluster has started.
  void site.session?.display.isVacant;
  if (hasNavigated) void tick().then(() => followWithFocus(focusedAtDeparture));
});
$effect(() => {
  const { title } = page.text;
  void shown;
  void tick().then(() => nameWindow(title));
});

/** The palette offers the cluster's actions on every page. */
async function loadPalette() {
  const [palette] = await Promise.all([import("../palette/Palette.svelte"), site.load()]);
  return palette;
}
</script>

<svelte:window
  onkeydown={(event) => {
    site.touched();
    if (isPaletteKey(event, page)) {
      event.preventDefault();
      page.paletteOpen = !page.paletteOpen;
    } else if (site.pressKey(event)) event.preventDefault();
  }}
  onhashchange={() => (page.moreOpen = false)}
  onpointerdown={() => site.touched()} />

<button type="button" class="skip" onclick={focusView}>{page.text.nav.skip}</button>
{#if page.topBar.variant !== "none"}<TopBar />{/if}
{#if shown !== null && "component" in shown}
  {#key shown.component}<Boundary>
      <shown.component {...shown.props} />
    </Boundary>{/key}
{:else}
  <div class="page-layout">
    {#if shown !== null}
      <main class="page-main reading">
        <LoadFailure error={shown.error} retry={() => router.navigate()} />
      </main>
    {/if}
  </div>
{/if}
{#if router.isLoading}<div
    class="loading"
    role="progressbar"
    aria-label={page.text.drawers.loading}
    data-navigating>
  </div>{/if}
{#if page.paletteOpen}
  <Lazy load={loadPalette} onclose={() => (page.paletteOpen = false)}>
    {#snippet pending()}<EarlyText label={page.text.top.find} bind:text={paletteQuery} />{/snippet}
    {#snippet children(Palette)}<Palette bind:question={paletteQuery} {opener} />{/snippet}
  </Lazy>
{/if}
<NewerVersion {copy} text={page.text.offline} />

<style>
/* Appears only if the next page takes a moment. */
.loading {
  position: fixed;
  z-index: 30;
  inset: 0 10% auto 0;
  height: 3px;
  background: var(--accent);
  transform-origin: left;
  animation: advance 8s 0.15s cubic-bezier(0, 0.8, 0.2, 1) backwards;
}
@keyframes advance {
  from {
    transform: scaleX(0);
  }
}
.skip {
  position: fixed;
  z-index: 30;
  left: 8px;
  top: 8px;
  min-height: 44px;
  padding: var(--s-8) var(--s-16);
  border-radius: var(--r-md);
  background: var(--ink);
  color: var(--on-ink);
}
.skip:not(:focus-visible) {
  transform: translateY(-200%);
}
</style>
