<script module lang="ts">
// The attachment outlives a visit to another page: the page keeps polling, and keeps what it has received.
import { Attachment, setAttachment } from "./connection/attachment.svelte.ts";
import { AttachActions } from "./attach_actions.ts";
const attachment = new Attachment();
let actions = new AttachActions();

// A lesson may wait for an event of this cluster while the reader is on another page.
$effect.root(() => {
  $effect(() => {
    if (!attachment.attached) {
      actions = new AttachActions();
      return;
    }
    void attachment.nowMs;
    actions.look({
      nodes: attachment.nodes,
      hasVersion: attachment.own.some(({ status }) => status !== null),
      hasLeader: attachment.leader !== null,
      revision: Math.max(0, ...attachment.own.map(({ status }) => Number(status?.header.revision ?? 0))),
    });
  });
});
</script>

<script lang="ts">
// A live view of a cluster that runs elsewhere: the ring, the part of the log that the members report, the
// keys, and the events since the page attached.
import { untrack } from "svelte";
import TopBarContent from "#web/app/shell/TopBarContent.svelte";
import AttachBar from "./stage/AttachBar.svelte";
import AttachStage from "./stage/LiveView.svelte";
import ConnectForm from "./connection/ConnectForm.svelte";
import { type Endpoint, hostOf } from "./connection/endpoints.ts";
import { LocalControl } from "./connection/local_control.svelte.ts";
import type { Login } from "./connection/login.ts";
import { setWords, Words } from "./words.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { router } = page;
const words = setWords(new Words(page.settings));
setAttachment(attachment);
const text = $derived(words.text);

// The address that `cluster start` prints leads here.
$effect(() => {
  const control = LocalControl.at(router.place.query.get("control"));
  void untrack(() => control && attachment.connectLocal(control))?.then((answers) => {
    if (!answers) page.notice = () => text.runnerGone;
  });
});

// So does the address that `cluster view` prints.
$effect(() => {
  const control = LocalControl.at(router.place.query.get("view"));
  void untrack(() => control && attachment.connectLocal(control));
});

function connect(endpoints: readonly Endpoint[], login: Login | null): void {
  attachment.connect(endpoints, login);
  // A reload or a link fills in the form. The page still sends no request before Connect is pressed.
  router.scope.keepQuery(new URLSearchParams({ at: endpoints.map(hostOrUrl).join(",") }));
}

const hostOrUrl = (endpoint: Endpoint) => (endpoint.startsWith("https:") ? endpoint : hostOf(endpoint));
</script>

<div class="page page-layout grows" class:live={attachment.attached}>
  <TopBarContent>
    {#if attachment.attached}<AttachBar {attachment} {words} />{/if}
  </TopBarContent>
  {#if attachment.attached}
    <AttachStage />
  {:else}
    <main class="region overflows">
      <ConnectForm at={router.place.query.get("at") ?? ""} onconnect={connect} {text} />
    </main>
  {/if}
</div>

<style>
.page.live {
  grid-template-rows: minmax(0, 1fr) auto;
}
main {
  grid-template-columns: minmax(0, 1fr);
}
@media (max-width: 959.9px) {
  .page {
    grid-template-rows: auto;
  }
  .page.live {
    grid-template-rows: auto auto;
  }
}
</style>
