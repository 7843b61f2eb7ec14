<script lang="ts">
// An attached cluster on a stage of its own: the ring, the log as far as the members report it, and the time
// since the page attached. The pane and the account are beside them.
import { shortcutKey } from "#web/kit/shortcuts.ts";
import { untrack } from "svelte";
import CodeText from "#web/kit/CodeText.svelte";
import { isSingleKey } from "#web/watch/actions/keyboard.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { Session, setSession } from "#web/watch/session.svelte.ts";
import LogMatrix from "#web/watch/log/LogMatrix.svelte";
import Stage from "#web/watch/stage/Stage.svelte";
import ActionMenu from "#web/watch/actions/ActionMenu.svelte";
import ActionBar from "#web/watch/actions/ActionBar.svelte";
import { AttachedCluster } from "./attached_cluster.ts";
import { attachedFrame } from "./attached_frame.ts";
import { getAttachment } from "../connection/attachment.svelte.ts";
import AttachPane from "../panels/AttachPane.svelte";
import AttachTime from "../AttachTime.svelte";
import AttachWords from "./LiveNotes.svelte";
import LinkRates from "./LinkRates.svelte";
import { getWords } from "../words.svelte.ts";
import AttachAccount from "../AttachAccount.svelte";

const page = getPage();
const attachment = getAttachment();
const words = getWords();
const frame = $derived(attachedFrame(attachment, words.text));
const cluster = new AttachedCluster(
  untrack(() => frame),
  () => attachment.control,
);
const session = setSession(new Session(page, cluster));
$effect.pre(() => {
  const newest = frame;
  untrack(() => cluster.show(newest));
});

let stageWidth = $state(0);
const form = $derived(page.phone ? "phone" : page.narrow ? "tablet" : "desktop");
const answering = $derived(frame.members.filter(({ view }) => view !== null));
const withoutEntries = $derived(answering.find(({ report }) => report?.log !== null)?.name ?? null);
const isFlotilla = $derived(
  attachment.nodes.some(
    (node) => node.name === withoutEntries && attachment.of(node)?.release?.flotilla != null,
  ),
);
const text = $derived(words.text.log);

function healAtKey(event: KeyboardEvent): void {
  if (shortcutKey(event) !== "h" || frame.cuts.length === 0 || !isSingleKey(event, page)) return;
  page.act(session.operator.act({ kind: "heal" }));
}
</script>

<!-- H heals the network, as in the playground. -->
<svelte:window onkeydown={healAtKey} />

<main class="region">
  <div class="centre region">
    <div class="ring region relative" bind:clientWidth={stageWidth}>
      <Stage {form}>
        {#snippet children(layout)}<LinkRates {layout} />{/snippet}
      </Stage>
      <AttachWords {stageWidth} />
    </div>
    {#if frame.reported?.actions}<ActionBar />{/if}
    <div class="log region relative" style:--members={frame.members.length}>
      <LogMatrix compact={page.phone} />
    </div>
    <p class="small-label">
      {#if withoutEntries}{text.reports(withoutEntries)}<br />{#if isFlotilla}<CodeText
            text={text.untraced} />{:else}{text.never}{/if}
      {:else if answering.length > 0}{text.traced}{/if}
    </p>
  </div>
  <div class="side region">
    <AttachPane />
    {#if attachment.events.length > 0}<AttachAccount />{/if}
  </div>
</main>
<AttachTime />
<ActionMenu />

<style>
main {
  grid-template-columns: minmax(0, 1fr) var(--w-inspector);
}
.centre {
  grid-template: minmax(0, 1fr) auto auto / minmax(0, 1fr);
}
.side {
  grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
}
.ring,
.log {
  grid-template-columns: minmax(0, 1fr);
}
.log {
  min-height: min(max(180px, 58px + var(--members) * 30px), 38dvh);
}
.small-label {
  margin: 0 var(--s-16) var(--s-12);
  min-height: 32px;
}
@media (max-width: 959.9px) {
  main {
    grid-template-columns: minmax(0, 1fr);
  }
  .ring {
    grid-template-rows: 400px auto;
  }
}
</style>
