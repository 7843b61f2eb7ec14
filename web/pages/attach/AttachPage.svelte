<script module lang="ts">
export { addressForm } from "./address_form.ts";
// The attachment outlives a visit to another page: the page keeps polling, and keeps what it has received.
import { Attachment, setAttachment } from "./attachment.svelte.ts";
import { AttachActions } from "./attach_actions.ts";
import { untrack } from "svelte";
import { afterIntro } from "#web/watch/layout/after_intro.svelte.ts";
import { AttachedCluster } from "./stage/attached_cluster.ts";
import { agreedFrame, attachedFrame } from "./stage/attached_frame.ts";
import { requestAt } from "./stage/gateway_requests.ts";
import { observedHeadline } from "./stage/observed_headline.ts";
import { observedQuorum } from "./stage/observed_quorum.ts";
import type { Language } from "#core/base/language.ts";
import type { ClusterFrame } from "#core/cluster/frame/frame.ts";
import { setWords, TEXTS, Words } from "./words.svelte.ts";
import type { LoadedPage } from "#web/app/router.svelte.ts";
import type { Place } from "#web/addresses/place.ts";
import type { Session } from "#web/watch/state/session.ts";

const attachment = new Attachment();
/** The parameters of the address that leads to the attached cluster. */
let attachedQuery = new URLSearchParams();
let words: Words;
/** Null while the page is not attached. */
let cluster: AttachedCluster | null = $state.raw(null);

export async function load(_place: Place, { page }: Session): Promise<Partial<LoadedPage>> {
  await afterIntro.load();
  words ??= new Words(page.settings);
  return {};
}

function frameIn(language: Language): ClusterFrame {
  const text = TEXTS[language];
  return attachedFrame(attachment, text, {
    headline: observedHeadline(attachment, text, language) ?? undefined,
    quorum: observedQuorum(attachment, text),
    agreed: agreedFrame(attachment),
  });
}

let actions = new AttachActions();

// A lesson may wait for an event of this cluster while the reader is on another page.
$effect.root(() => {
  $effect(() => {
    void attachment.connectionCount;
    cluster = null;
  });
  $effect(() => {
    void attachment.connectionCount;
    if (!attachment.attached) return;
    const { events } = attachment;
    const frames = { en: frameIn("en"), zh: frameIn("zh") };
    untrack(() => {
      cluster ??= new AttachedCluster(frames, {
        act: (commands, newest) => attachment.control?.act(commands, newest),
        language: () => words.language,
        request: (at, request) => requestAt(attachment, at, request),
      });
      cluster.show(frames, events);
    });
  });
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
// The live view of a cluster that runs elsewhere, or the form that connects to one.
import LiveView from "./stage/LiveView.svelte";
import ConnectForm from "./panels/ConnectForm.svelte";
import { type Endpoint, hostOf, readEndpoints } from "./connection/endpoints.ts";
import { LocalControl } from "./local/local_control.svelte.ts";
import type { Login } from "./connection/login.ts";
import { ATTACH_PARSERS } from "./address_form.ts";
import { valuesIn } from "#web/addresses/address_form.ts";
import { getPage } from "#web/app/page.svelte.ts";

const page = getPage();
const { router } = page;
setWords(words);
setAttachment(attachment);
const text = $derived(words.text);
const asked = $derived(valuesIn(router.place.query, ATTACH_PARSERS));

/** The form would promise that no request is sent, while one is under way. */
let isConnecting = $state(false);

// The addresses that `cluster start` and `cluster view` print lead here.
$effect(() => {
  const { query } = router.place,
    url = asked.control ?? asked.view;
  untrack(() => {
    // The navigation's link has no parameters. Without them, a reload would lose the cluster and its controls.
    if (attachment.attached && String(query) === "") return router.scope.keepQuery(attachedQuery);
    const isShown = attachment.attached && String(query) === String(attachedQuery);
    if (url !== undefined && !isShown) void connectLocal(url, query);
  });
});

async function connectLocal(url: string, query: URLSearchParams): Promise<void> {
  isConnecting = true;
  const isAttached = await attachment.connectLocal(new LocalControl(url, { isByHand: url === asked.view }));
  isConnecting = false;
  if (isAttached) attachedQuery = query;
  else page.notice = () => text.commandGone;
}

function connect(endpoints: readonly Endpoint[], login: Login | null): void {
  // The secret is for the link's first endpoint alone.
  const { secret = "", at = "" } = asked;
  const linked = readEndpoints(at);
  const observer = "kind" in linked || secret === "" ? undefined : linked[0];
  const hasObserver = observer !== undefined && endpoints.includes(observer);
  attachment.connect(endpoints, login, (one) => (one === observer ? `${observer}/${secret}` : undefined));
  // A reload or a link fills in the form. The page still sends no request before Connect is pressed.
  const listed = hasObserver ? [observer, ...endpoints.filter((one) => one !== observer)] : endpoints;
  attachedQuery = new URLSearchParams({
    at: listed.map(hostOrUrl).join(","),
    ...(hasObserver && { secret }),
  });
  router.scope.keepQuery(attachedQuery);
}

const hostOrUrl = (endpoint: Endpoint) => (endpoint.startsWith("https:") ? endpoint : hostOf(endpoint));
</script>

{#if cluster}
  {#key cluster}<LiveView {cluster} />{/key}
{:else}
  <div class="page-layout">
    <main class="region overflows">
      {#if isConnecting}
        <p>{text.words.asking[0]}</p>
      {:else}
        <ConnectForm at={asked.at ?? ""} onconnect={connect} {text} />
      {/if}
    </main>
  </div>
{/if}

<style>
main {
  grid-template-columns: minmax(0, 1fr);
}
</style>
