<script lang="ts">
// Chooses the member that keys are read from, and that gets the writes and the membership changes.
import { getAttachment } from "../attachment.svelte.ts";
import { getWords } from "../words.svelte.ts";

const attachment = getAttachment();
const words = getWords();
const { chosen, nodes, sourceName } = $derived(attachment);
const answering = $derived(nodes.filter(({ state }) => state === "answers"));
const automaticChoice = $derived.by(() => {
  if (attachment.leader === null && sourceName !== "") return sourceName;
  return words.text.whoeverLeads(chosen === null ? sourceName : "");
});
</script>

<label class="hstack inline gap-4 can-shrink">
  <span class="small-label nowrap">{words.text.from}</span>
  <select
    class="bare-select can-shrink"
    value={chosen ?? ""}
    onchange={(event) => (attachment.chosen = event.currentTarget.value || null)}>
    <option value="">{automaticChoice}</option>
    {#each answering as node (node.key)}<option value={node.endpoint}>{node.name}</option>{/each}
    {#if chosen !== null && !answering.some(({ endpoint }) => endpoint === chosen)}<option value={chosen}>
        {nodes.find(({ endpoint }) => endpoint === chosen)?.name ?? chosen}
      </option>{/if}
  </select>
</label>

<style>
select {
  height: var(--hit);
  max-width: 150px;
}
option {
  background: var(--raised);
}
</style>
