<script lang="ts">
// Watch, with an attached cluster as its source.
import { onMount, type Snippet, untrack } from "svelte";
import { getPage } from "#web/app/page.svelte.ts";
import type { Area, RingLayout } from "#web/kit/geometry/ring_layout.ts";
import { shortcutKey } from "#web/kit/shortcuts.ts";
import ActionMenu from "#web/watch/parts/actions/ActionMenu.svelte";
import { pressKey } from "#web/watch/layout/keyboard/keyboard.ts";
import AppShell from "#web/watch/layout/AppShell.svelte";
import PhoneShell from "#web/watch/layout/PhoneShell.svelte";
import { createSession, setSession } from "#web/watch/state/session.ts";
import { getAttachment } from "../attachment.svelte.ts";
import AttachPane from "../panels/AttachPane.svelte";
import KeysPane from "../panels/KeysPane.svelte";
import { getWords } from "../words.svelte.ts";
import AttachBar from "./AttachBar.svelte";
import type { AttachedCluster } from "./attached_cluster.ts";
import ConfirmDeletion from "./ConfirmDeletion.svelte";
import LinkRates from "./LinkRates.svelte";
import LiveFootnote from "./LiveFootnote.svelte";
import LiveNotes from "./LiveNotes.svelte";
import Narration from "#web/watch/layout/Narration.svelte";

/** Watch's keys for time. Of those that change the cluster, only healing is safe to press by accident. */
const KEYS = [" ", ",", ".", "<", ">", "ArrowLeft", "ArrowRight", "n"];

let { cluster }: { readonly cluster: AttachedCluster } = $props();
const page = getPage();
const attachment = getAttachment();
const words = getWords();
const session = setSession(createSession(page, { cluster: untrack(() => cluster) }));
onMount(() => {
  const shown = cluster;
  return () => {
    shown.close();
    shown.resumeClock();
  };
});

$effect(() => {
  void words.language;
  untrack(() => {
    const { state, pastMs } = session.player;
    cluster.translate();
    if (state === "rewound") page.act(session.player.seek(pastMs!));
  });
});
/** Only the frames are recorded. The notes and the panel always show the present. */
const isBehind = $derived(session.display.clock.paused || session.player.isPast);

function handleKey(event: KeyboardEvent): void {
  const key = shortcutKey(event);
  const isTaken = KEYS.includes(key) || (key === "h" && session.display.frame.cuts.length > 0);
  if (isTaken && pressKey(event, session)) event.preventDefault();
}
</script>

<svelte:window onkeydown={handleKey} />

{#snippet bar()}
  <AttachBar {attachment} {words} quorum={session.display.frame.reported?.quorum} />
{/snippet}
{#snippet notes()}<LiveNotes {isBehind} />{/snippet}
{#snippet footnote()}<LiveFootnote />{/snippet}
{#snippet panel()}<AttachPane {isBehind} />{/snippet}
{#snippet keys(log?: Snippet)}<KeysPane {isBehind} {log} />{/snippet}
{#snippet overStage(layout: RingLayout, taken: readonly Area[])}
  {#if !isBehind}<LinkRates {layout} {taken} cuts={session.display.frame.cuts} />{/if}
{/snippet}

{#if page.phone}<PhoneShell source={{ bar, notes, footnote, panel, keys, overStage }} />
{:else}<AppShell source={{ bar, notes, footnote, panel, keys, overStage }} />{/if}
<ActionMenu />
{#if attachment.control?.deletion}<ConfirmDeletion
    control={attachment.control}
    deletion={attachment.control.deletion} />{/if}
<Narration />
