<script lang="ts">
// Says that a page or a part of it could not be loaded, and offers another attempt.
import { reasonOf } from "#core/base/reason.ts";
import { getAbortSignal, onMount, tick } from "svelte";
import { isDownloadError, isOnline } from "../base/download.ts";
import { getPage } from "../app/page.svelte.ts";

let { error, retry }: { readonly error: unknown; readonly retry: () => Promise<void> } = $props();
const page = getPage();
let mounted: AbortSignal;
onMount(() => void (mounted = getAbortSignal()));

/** Only a reload fetches a failed style sheet again, or the scripts of a site that was redeployed. */
async function tryAgain(): Promise<void> {
  if (!String(error).includes("preload CSS")) await retry();
  await tick();
  if (!mounted.aborted && (await isOnline()) && !mounted.aborted) location.reload();
}
</script>

<div class="vstack gap-8 items-left" role="alert">
  <p>{isDownloadError(error) ? page.text.nav.notLoaded : page.text.reason(reasonOf(error))}</p>
  <p class="hstack wrap gap-8">
    <button type="button" class="btn primary" onclick={tryAgain}>{page.text.error.again}</button>
    <button type="button" class="btn" onclick={() => location.reload()}>{page.text.nav.reload}</button>
  </p>
</div>
