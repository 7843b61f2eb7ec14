<script lang="ts">
// What needs attention in an attached cluster: advice, the login, injected faults and connection errors.
import { getAttachment } from "../attachment.svelte.ts";
import { hostOf } from "../connection/endpoints.ts";
import InjectedFaults from "./InjectedFaults.svelte";
import LoginForm from "../panels/LoginForm.svelte";
import SlowDiskNote from "./SlowDiskNote.svelte";
import { getWords } from "../words.svelte.ts";
import CodeText from "#web/kit/CodeText.svelte";
import { getSession } from "#web/watch/state/session.ts";
import { announced } from "#web/kit/announced.ts";

/** The stage shows an earlier moment. */
let { isBehind }: { readonly isBehind: boolean } = $props();
const { page, panels } = getSession();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text);
const { control, loginProblem } = $derived(attachment);
/** Client URLs of the members that `cluster start` manages. It knows why one of them does not respond. */
const managedUrls = $derived(control?.runner?.members.map(({ clientUrl }) => clientUrl) ?? []);

/** What the operator should do about the cluster's state. */
const duties = $derived(attachment.adviser.duties);

function openDuties(): void {
  attachment.pane = "duties";
  panels.showInspector();
  if (page.phone) panels.showPhoneTab("member");
}

type Endpoint = (typeof attachment.endpoints)[number];

interface EndpointProblem {
  readonly endpoint: string;
  readonly message: string;
  readonly hint?: string;
}

const problems = $derived(attachment.endpoints.flatMap((endpoint) => problemOf(endpoint) ?? []));

/** Null if the endpoint works, or another part of the page already explains why it does not. */
function problemOf({ endpoint, error }: Endpoint): EndpointProblem | null {
  const host = hostOf(endpoint);
  const isForeign = attachment.foreign.some((one) => one.endpoint === endpoint);
  if (isForeign) return { endpoint, message: text.foreignCluster(host) };
  if (error === null) return null;
  if (error.kind === "refused") {
    // The login form explains a refused login.
    return loginProblem === null ? { endpoint, message: text.refused(host, error.message) } : null;
  }
  const isUnreachable = error.why === "unreachable";
  // The ring labels a listed member that is merely unreachable.
  const isListed = attachment.nodes.find((node) => node.endpoint === endpoint)?.id !== null;
  if (isUnreachable && isListed) return null;
  if (managedUrls.includes(endpoint) && (isUnreachable || error.why === "timeout")) return null;
  const message = text.silence(error.why, host, location.origin);
  // A browser reports an untrusted certificate as a failed connection.
  const mayLackTrust = isUnreachable && endpoint.startsWith("https:");
  return mayLackTrust ? { endpoint, message, hint: text.certificate(endpoint) } : { endpoint, message };
}

function retry(endpoint: string): void {
  attachment.endpoints.find((one) => one.endpoint === endpoint)?.retry();
}
</script>

<div class="notes vstack gap-8 items-left no-shrink">
  {#if isBehind}<p class="now small-label bold">{text.present.notes}</p>{/if}
  {#each duties as duty, at (at)}
    <div class="duty full-width on-panel" {@attach announced} data-duty={duty.kind}>
      <p class="phrases text-md bold">{text.duties.head(duty)}</p>
      <p class="mb-8 text-sm mt-4 sub">{text.duties.why(duty)}</p>
      <button type="button" class="btn sm" onclick={openDuties}>{text.duties.show}</button>
    </div>
  {/each}
  {#if loginProblem}<LoginForm problem={loginProblem} />{/if}
  <InjectedFaults />
  <SlowDiskNote />
  {#each problems as { endpoint, message, hint } (endpoint)}
    <p class="warn break-anywhere" {@attach announced}>
      <CodeText text={message} />{#if hint}
        {hint}{/if}
      <button type="button" class="again in-text" onclick={() => retry(endpoint)}>
        {text.retry}
      </button>
    </p>
  {/each}
  {#each attachment.offers as offer (offer)}
    <button type="button" class="btn sm" onclick={() => attachment.alsoAsk(offer)}>
      {text.newEndpoint(hostOf(offer))}
    </button>
  {/each}
</div>

<style>
.now:only-child {
  display: none;
}
.notes:has(> :global(:not(.now))) {
  padding: var(--s-4) var(--s-6) var(--s-12);
}
.duty {
  padding: var(--s-8) var(--s-12);
  border: 2px solid var(--ink);
  border-radius: var(--r-md);
}
.again {
  min-height: 24px;
}
</style>
