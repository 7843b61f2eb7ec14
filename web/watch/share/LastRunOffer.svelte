<script lang="ts">
// Offers to reopen the run that was stored during the previous visit, and warns when the present run cannot be
// stored in full. A `limit` is the reason why a run, or its end, is not stored.
import { getPage } from "#web/app/page.svelte.ts";
import { accountOf } from "../account/feed.ts";
import { rootOf } from "../player/runs.svelte.ts";
import { openFile } from "./open_file.ts";
import { getSession } from "../session.svelte.ts";

const page = getPage();
const session = getSession();
const { player, lastRun } = session;
const text = $derived(page.text.runs.lastRun);
/** Whether the page shows the run that it began with, or a branch of that run. */
const showsFirstRun = $derived(rootOf(player.lane).id === 0);
const earlier = $derived(showsFirstRun ? lastRun.earlier : null);
const isUpToDate = $derived.by(() => {
  // The account (the run's event list) is not reactive. It changes with each frame, so this depends on the frame.
  void session.accountFrame;
  return lastRun.isUpToDate(accountOf(player.lane));
});
let isOpening = $state(false);

function open(fileText: string): void {
  if (isOpening) return;
  isOpening = true;
  const opening = openFile(session, fileText).finally(() => (isOpening = false));
  page.act(opening);
}
</script>

{#if earlier?.fileText}
  {@const { fileText, limit } = earlier}
  <p class="hstack wrap gap-8 no-shrink mb-4">
    <button type="button" class="btn sm touch-target" aria-busy={isOpening} onclick={() => open(fileText)}>
      {text.open}
    </button>
    {#if limit}<span class="small-label">{text.lacksEnd}</span>{/if}
  </p>
{:else if earlier?.limit && !lastRun.limit}
  <p class="small-label no-shrink">{text.wasNotKept[earlier.limit]}</p>
{/if}
<p
  class="small-label no-shrink"
  role="status"
  data-last-run={isUpToDate ? "kept" : "due"}
  hidden={lastRun.limit === null}>
  {lastRun.limit && text.isNotKept[lastRun.limit]}
</p>
