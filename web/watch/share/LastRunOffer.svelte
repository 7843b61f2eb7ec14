<script lang="ts">
// Offers the run of the visit before, and says when this one will not be whole after a reload.
import { getPage } from "#web/app/page.svelte.ts";
import { accountOf } from "../account/feed.ts";
import { rootOf } from "../player/runs.svelte.ts";
import { openFile } from "./open_file.ts";
import { getSession } from "../session.svelte.ts";

const page = getPage();
const session = getSession();
const { player, lastRun } = session;
const text = $derived(page.text.runs.lastRun);
const earlier = $derived(rootOf(player.lane).id === 0 ? lastRun.earlier : null);
/** The account is not reactive, and changes with the frames. */
const isUpToDate = $derived((void session.logFrame, lastRun.isUpToDate(accountOf(player.lane))));
let isOpening = $state(false);

function open(fileText: string): void {
  if (isOpening) return;
  isOpening = true;
  page.act(openFile(session, fileText).finally(() => (isOpening = false)));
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
{:else if earlier?.limit && !lastRun.limit}<p class="small-label no-shrink">
    {text.wasNotKept[earlier.limit]}
  </p>{/if}
<p
  class="small-label no-shrink"
  role="status"
  data-last-run={isUpToDate ? "kept" : "due"}
  hidden={lastRun.limit === null}>
  {lastRun.limit && text.isNotKept[lastRun.limit]}
</p>
