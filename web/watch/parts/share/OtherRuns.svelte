<script lang="ts">
// Offers the visitor's runs that are not on the stage, and warns which would be lost to a reload or another branch.
// It also warns when the present run cannot be stored in full.
import { getPage } from "#web/app/page.svelte.ts";
import { accountAt } from "#web/watch/model/account_feed.ts";
import { type Lane, OWN_ADDRESS, rootOf } from "#web/watch/model/lane.ts";
import { hiddenRuns, type RunSlot, slotOf, threatenedLane } from "#web/watch/state/runs/visitor_work.ts";
import { getSession } from "#web/watch/state/session.ts";
import { openFile } from "./open_file.ts";
import { announcedOnChange } from "#web/kit/announced.ts";

const page = getPage();
const session = getSession();
const { display, firstRun, lastRun, player, stageLock } = session;
const { runs } = player;
const text = $derived(page.text.runs.lastRun);
/** The page's address, which is null in a lesson. */
const address = $derived(stageLock.handle.address);

const isUpToDate = $derived(lastRun.isUpToDate(accountAt(display.moment)));
/** The runs as of the moment on screen. */
const drawnRuns = $derived({
  lane: display.moment.lane,
  lanes: runs.lanes,
  beside: runs.beside,
  undone: runs.undone,
});
const threatened = $derived(address === null ? null : threatenedLane(drawnRuns));
const hidden = $derived(
  address === null ? [] : hiddenRuns(drawnRuns).filter(({ lane }) => belongsHere(lane)),
);

const earlier = $derived(
  (["own", "link"] as const).flatMap((slot) => {
    const stored = lastRun.earlier[slot];
    const inReach = [player.lane, ...hidden.map(({ lane }) => lane)];
    const isOpen = inReach.some((lane) => rootOf(lane) === lastRun.reopened[slot]);
    const isHere = address === OWN_ADDRESS || (address !== null && slot === "link");
    return stored && isHere && !isOpen ? [{ ...stored, slot }] : [];
  }),
);
let opening: RunSlot | null = $state(null);

/** On a link's page, the visitor's own runs are not offered. The playground offers them. */
function belongsHere(lane: Lane): boolean {
  return address === OWN_ADDRESS || slotOf(lane) === "link" || rootOf(lane) === rootOf(player.lane);
}

function labelOf(lane: Lane): string {
  const isOtherLink = slotOf(lane) === "link" && rootOf(lane) !== rootOf(player.lane);
  if (!isOtherLink) return text.backTo(lane.id + 1);
  return lane.address === address ? text.backOnThisLink : text.backOnALink;
}

function show(lane: Lane): void {
  firstRun.touched();
  player.show(lane);
}

function open({ slot, fileText, address }: (typeof earlier)[number]): void {
  if (opening !== null) return;
  opening = slot;
  const opened = openFile(session, fileText!, address ?? OWN_ADDRESS).finally(() => (opening = null));
  page.act(opened.then((lane) => lastRun.markReopened(slot, lane)));
}
</script>

{#each hidden as { lane, count } (lane)}
  <p class="hstack wrap gap-8 no-shrink mb-4" data-other-run={lane.id + 1}>
    <button type="button" class="btn sm touch-target" onclick={() => show(lane)}>{labelOf(lane)}</button>
    <span class="small-label">
      {text.moreActions(count)}
      {lastRun.survivesReload(lane) ? "" : text.lostAtReload}
      {lane === threatened ? text.closedByNext : ""}
    </span>
  </p>
{/each}
{#if threatened && !hidden.some(({ lane }) => lane === threatened)}
  <p class="small-label no-shrink mb-4">{text.willClose(threatened.id + 1)}</p>
{/if}
{#each earlier as run (run.slot)}
  {#if run.fileText}
    {const onLink = $derived(run.address === address ? text.openOnThisLink : text.openOnALink)}
    <p class="hstack wrap gap-8 no-shrink mb-4" data-earlier-run={run.slot}>
      <button
        type="button"
        class="btn sm touch-target"
        aria-busy={opening === run.slot}
        onclick={() => open(run)}>
        {run.slot === "own" ? text.open : onLink}
      </button>
      {#if run.limit}<span class="small-label">{text.lacksEnd}</span>{/if}
      {#if lastRun.isReplaced(run.slot)}<span class="small-label">{text.lostAtReload}</span>{/if}
    </p>
  {:else if run.limit && !lastRun.limit && (run.address ?? OWN_ADDRESS) === address}
    <p class="small-label no-shrink">{text.wasNotKept[run.limit]}</p>
  {/if}
{/each}
<p
  class="small-label no-shrink"
  {@attach announcedOnChange}
  data-last-run={isUpToDate ? "kept" : "due"}
  hidden={lastRun.limit === null}>
  {lastRun.limit && text.isNotKept[lastRun.limit]}
</p>
