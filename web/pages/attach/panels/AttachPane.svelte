<script lang="ts">
// The side pane of an attached cluster, with tabs for keys, leases, member statistics and advice.
import { getAttachment } from "../attachment.svelte.ts";
import { nodeNameOf } from "../events/observed_events.ts";
import DutiesPane from "./DutiesPane.svelte";
import KeysPane from "./KeysPane.svelte";
import LeasesPane from "./LeasesPane.svelte";
import MembersPane from "./MembersPane.svelte";
import { getWords } from "../words.svelte.ts";

/** The stage shows an earlier moment. */
let { isBehind }: { readonly isBehind: boolean } = $props();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text);
const hasAdvice = $derived(attachment.adviser.duties.length > 0);
const pane = $derived(attachment.pane ?? (hasAdvice ? "duties" : "keys"));
const panes = $derived(
  (["keys", "leases", "members", "duties"] as const).filter(
    (one) => one !== "duties" || hasAdvice || pane === one,
  ),
);
const answering = $derived(attachment.nodes.filter(({ state }) => state === "answers"));
const source = $derived(attachment.source);
const name = $derived(source?.status ? nodeNameOf(attachment.nodes, source.status.header.memberId) : "");
const revision = $derived(attachment.keys.page?.header.revision ?? source?.status?.header.revision ?? null);

const automaticChoice = $derived.by(() => {
  if (attachment.leader === null && name !== "") return name;
  return text.whoeverLeads(attachment.chosen === null ? name : "");
});
</script>

<!-- Focusing a pane pins it, so that new advice does not replace it. -->
<aside
  class="pane scrolls flex-column on-panel"
  id="attach-pane"
  aria-label={text.panes.label}
  onfocusin={() => (attachment.pane = pane)}>
  <div class="head">
    <span class="seg" role="group" aria-label={text.panes.label}>
      {#each panes as each (each)}<button
          type="button"
          aria-pressed={pane === each}
          onclick={() => (attachment.pane = each)}>
          {text.panes[each]}
        </button>{/each}
    </span>
    {#if isBehind}<p class="small-label bold mt-8">{text.present.panel}</p>{/if}
  </div>
  <div class="read hstack spread gap-8" hidden={pane === "duties"}>
    <label class="from hstack inline gap-4 can-shrink">
      <span class="small-label">{text.from}</span>
      <select
        class="bare-select can-shrink"
        value={attachment.chosen ?? ""}
        onchange={(event) => (attachment.chosen = event.currentTarget.value || null)}>
        <option value="">
          {automaticChoice}
        </option>
        {#each answering as node (node.key)}<option value={node.endpoint}>{node.name}</option>{/each}
        {#if attachment.chosen !== null && !answering.some(({ endpoint }) => endpoint === attachment.chosen)}<option
            value={attachment.chosen}>
            {attachment.nodes.find(({ endpoint }) => endpoint === attachment.chosen)?.name ??
              attachment.chosen}
          </option>{/if}
      </select>
    </label>
    {#if source && revision !== null}<span class="small-label" data-revision={revision}>
        {text.readFrom(revision)}
      </span>{/if}
  </div>
  {#if pane === "keys"}
    <KeysPane {name} />
  {:else if pane === "leases"}
    <LeasesPane {name} />
  {:else if pane === "members"}
    <MembersPane {name} />
  {:else}
    <DutiesPane />
  {/if}
</aside>

<style>
.head {
  padding: var(--s-12) var(--s-16) 0;
}
select {
  height: var(--hit);
  max-width: 150px;
}
option {
  background: var(--raised);
}
.read {
  padding: var(--s-2) var(--s-16) var(--s-4);
}
.read[hidden] {
  visibility: hidden;
  display: flex;
  height: 12px;
}
.pane :global(.said) {
  min-height: 20px;
  margin-top: var(--s-6);
}
.pane :global(section) {
  padding: var(--s-12) var(--s-16);
  border-top: 1px solid var(--line);
}
@media (max-width: 959.9px) {
  .pane {
    border-top: 1px solid var(--line-strong);
    overflow: visible;
  }
  select {
    max-width: 180px;
  }
}
</style>
