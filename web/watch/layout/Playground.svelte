<script lang="ts">
// The stage and its surroundings, wide or on a phone, with a lesson beside it where one is open.
import { type Snippet, onMount, tick, untrack } from "svelte";
import { getSession } from "../state/session.ts";
import AppShell from "./AppShell.svelte";
import { releaseFocus } from "#web/kit/typing.ts";
import PhoneShell from "./PhoneShell.svelte";
import ErrorPage from "./ErrorPage.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import Lazy from "#web/kit/Lazy.svelte";
import StageLayers from "./StageLayers.svelte";
import { afterIntro } from "./after_intro.svelte.ts";
import Boundary from "#web/kit/Boundary.svelte";
import { isFocusFree, moveFocus } from "#web/kit/focus_keeper.ts";

let { lesson }: { readonly lesson?: Snippet } = $props();
const page = getPage();
const { display, firstRun, ownCluster, panels, questions } = getSession();
const beginsWithIntro = untrack(() => firstRun.active && lesson === undefined);
onMount(() => void afterIntro.load());
$effect(() => {
  // `ownCluster.error` has the reason of a failure.
  if (display.isVacant) untrack(() => ownCluster.start().catch(() => {}));
});
$effect(() => {
  if (beginsWithIntro && !firstRun.active && afterIntro.isSettled) void tick().then(focusHeadline);
});

/** The intro's buttons are gone, and the focus with them. */
function focusHeadline(): void {
  const headline = document.querySelector<HTMLElement>("[data-headline] h2");
  if (headline !== null && isFocusFree()) moveFocus(headline);
}
</script>

<svelte:window onclick={releaseFocus} onchange={releaseFocus} />

{#if display.isVacant || !(beginsWithIntro || afterIntro.isSettled)}
  <div class="page-layout">
    {#if ownCluster.error !== null}<ErrorPage error={ownCluster.error} />
    {:else}<div class="opening-ring" aria-hidden="true"><i></i><i></i><i></i></div>{/if}
  </div>
{:else if page.phone}<PhoneShell {lesson} />
{:else}<AppShell {lesson} />{/if}
<StageLayers ActionMenu={afterIntro.parts.ActionMenu} />
<Boundary><afterIntro.parts.Narration /></Boundary>
{#if questions.asked && page.phone && !(lesson !== undefined && panels.phoneTab === "lesson")}
  <Lazy load={() => import("../parts/what_if/AnswerSheet.svelte")} onclose={() => questions.close()}>
    {#snippet children(AnswerSheet)}<AnswerSheet />{/snippet}
  </Lazy>
{/if}
