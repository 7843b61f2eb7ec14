<script lang="ts">
// What needs attention in an attached cluster: advice, the login, injected faults and connection errors.
import { getPanels } from "#web/watch/panels.svelte.ts";
import { getAttachment } from "../connection/attachment.svelte.ts";
import { hostOf } from "../connection/endpoints.ts";
import InjectedFaults from "./InjectedFaults.svelte";
import LoginForm from "../connection/LoginForm.svelte";
import SlowDiskNote from "./SlowDiskNote.svelte";
import { getWords } from "../words.svelte.ts";
import CodeText from "#web/kit/CodeText.svelte";

/** The stage shows an earlier moment. */
let { isBehind }: { readonly isBehind: boolean } = $props();
const panels = getPanels();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text);
const { control, loginProblem } = $derived(attachment);
/** Client URLs of the members that `cluster start` manages. It knows why one of them does not respond. */
const managed = $derived(control?.runner?.members.map(({ clientUrl }) => clientUrl) ?? []);

const duties = $derived(attachment.adviser.duties);

function showSteps(): void {
  attachment.pane = "duties";
  panels.inspectorOpen = true;
  panels.phoneTab = "keys";
}

const errors = $derived(
  attachment.endpoints.flatMap(({ endpoint, error }) => {
    const node = attachment.nodes.find((one) => one.endpoint === endpoint);
    if (attachment.foreign.some((one) => one.endpoint === endpoint)) {
      return [{ endpoint, message: text.foreignCluster(hostOf(endpoint)), hint: null }];
    }
    // The ring already labels a listed member that is merely unreachable.
    if (error === null || (error.kind === "silent" && error.why === "unreachable" && node?.id !== null)) {
      return [];
    }
    if (
      error.kind === "refused"
        ? loginProblem !== null
        : managed.includes(endpoint) && ["timeout", "unreachable"].includes(error.why)
    )
      return [];
    const message =
      error.kind === "refused"
        ? text.refused(hostOf(endpoint), error.message)
        : text.silence(error.why, hostOf(endpoint), location.origin);
    const unreachable = error.kind === "silent" && error.why === "unreachable";
    return [
      {
        endpoint,
        message,
        hint: unreachable && endpoint.startsWith("https:") ? text.certificate(endpoint) : null,
      },
    ];
  }),
);
</script>

<div class="notes vstack gap-8 items-left no-shrink">
  {#if isBehind}<p class="now small-label bold">{text.present.notes}</p>{/if}
  {#each duties as advice, at (at)}
    <div class="duty full-width on-panel" role="alert" data-duty={advice.kind}>
      <p class="cap phrases text-md bold">{text.duties.head(advice)}</p>
      <p class="cap2 mb-8 text-sm mt-4 sub">{text.duties.why(advice)}</p>
      <button type="button" class="btn sm" onclick={showSteps}>{text.duties.show}</button>
    </div>
  {/each}
  {#if loginProblem}<LoginForm problem={loginProblem} />{/if}
  {#if control}<InjectedFaults {control} />{/if}
  <SlowDiskNote />
  {#each errors as { endpoint, message, hint } (endpoint)}
    <p class="warn break-anywhere" role="alert">
      <CodeText text={message} />{#if hint}
        {hint}{/if}
      <button
        type="button"
        class="again in-text"
        onclick={() => attachment.endpoints.find((one) => one.endpoint === endpoint)?.retry()}>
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
