<script lang="ts">
// The projector of `flotilla class`, at `#/play/hall?key=…`. All sizes follow one font size: 30 px on a
// screen of 1080 lines.
import { onDestroy } from "svelte";
import type { ClassRound } from "../../core/class/classroom.ts";
import { getPage } from "#web/app/page.svelte.ts";
import TopBarContent from "#web/shell/TopBarContent.svelte";
import { classEn } from "./en.ts";
import { classZh } from "./zh.ts";
import type { PlayStrings } from "../en.ts";
import { PLAN, playHash } from "../addresses.ts";
import { buildBoard } from "./board.ts";
import Clusters from "./Clusters.svelte";
import Discussion from "./Discussion.svelte";
import Lobby from "./Lobby.svelte";
import { Projector } from "./projector.ts";

let { text }: { readonly text: PlayStrings } = $props();
const page = getPage();
const words = $derived(page.language === "zh" ? classZh : classEn);

// Without a key, do not contact a relay: the site could be on any static host.
const key = /^[0-9a-f]+$/.exec(page.router.place.query.get("key") ?? "")?.[0];
const projector =
  key === undefined ? null : new Projector({ url: location.href, key }, () => (shown = readState()));
const readState = () =>
  projector && {
    link: projector.link,
    invitation: projector.invitation,
    board: buildBoard(projector.classroom),
  };
let shown = $state.raw(readState());
let isDiscussing = $state(false);
onDestroy(() => projector?.close());

const link = $derived(shown?.link ?? "noClass");
const titleOf = (round: ClassRound): string => (round === "open" ? words.open : text.rounds[round]).title;

function discuss(isOn: boolean): void {
  isDiscussing = projector!.classroom.isPaused = isOn;
  projector!.classroom.askAll(null);
}

/** The clusters run in this page, so leaving it would lose the round. */
function warnOfLeaving(event: BeforeUnloadEvent): void {
  if (link === "open" && shown?.board.round != null && !shown.board.isOver) event.preventDefault();
}
</script>

<svelte:window onbeforeunload={warnOfLeaving} />

<TopBarContent variant="none" />
<div class="projector columns relative on-panel" data-link={link}>
  {#if link === "open" && projector && shown?.invitation}
    {const board = $derived(shown.board)}
    {const invitation = $derived(shown.invitation)}
    {const { classroom } = $derived(projector)}
    {#if board.round === null}
      <Lobby {board} {invitation} {titleOf} {words} onstart={(round) => classroom.start(round)} />
    {:else if isDiscussing}
      <Discussion {classroom} {board} {text} {words} onback={() => discuss(false)} />
    {:else}
      <Clusters
        {classroom}
        {board}
        round={board.round}
        {invitation}
        {titleOf}
        {text}
        {words}
        ondiscuss={() => discuss(true)} />
    {/if}
  {:else if link !== "open"}
    <main class="message vstack items-left">
      <h1>{words.title}</h1>
      <p role="status">{words.link[link]}</p>
      {#if link === "replaced"}
        <button type="button" class="btn primary" onclick={() => location.reload()}>
          {words.link.takeOver}
        </button>
      {:else if link === "noClass"}<a href={playHash(PLAN)}>{text.toClass}</a>{/if}
    </main>
  {/if}
</div>

<style>
.projector {
  grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
  height: 100dvh;
  font-size: min(100vw / 64, 100dvh / 36);
  line-height: 1.35;
  --index-size: 0.88em;
  --label-size: 0.88em;
}
.projector :global(main) {
  padding: 1em 1.6em 0.4em;
}
.projector :global(h1) {
  font-size: 2.1em;
  line-height: 1.2;
  letter-spacing: -0.02em;
}
.projector :global(.harmed) {
  color: var(--violation-ink);
  font-weight: var(--w-bold);
}
.projector :global(footer) {
  display: flex;
  align-items: center;
  gap: 0.4em;
  padding: 0.6em 1.6em;
  border-top: 1px solid var(--line-strong);
  background: var(--page);
}
.projector :global(:is(.btn, .ibtn, .seg button)) {
  gap: 0.5em;
  width: auto;
  height: 2.5em;
  padding: 0 0.8em;
  border-radius: 0.4em;
  font-size: 1em;
}
.projector :global(.icon) {
  width: 1em;
  height: 1em;
}
.message {
  place-content: center;
  gap: 1em;
  font-size: max(1em, var(--t-lg));
}
.message p {
  max-width: 32em;
}
</style>
