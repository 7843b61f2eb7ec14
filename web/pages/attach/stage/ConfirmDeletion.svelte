<script lang="ts">
// Asks before an action deletes a real member's data, which no Undo brings back.
import { getPage } from "#web/app/page.svelte.ts";
import Dialog from "#web/kit/Dialog.svelte";
import { riskOfRemoving } from "../advice/may_stop.ts";
import { getAttachment } from "../attachment.svelte.ts";
import type { Deletion, LocalControl } from "../local/local_control.svelte.ts";
import { getWords } from "../words.svelte.ts";

let { control, deletion }: { control: LocalControl; deletion: Deletion } = $props();
const page = getPage();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text.members);
const risk = $derived.by(() => {
  const id = attachment.nodes.find(({ name }) => name === deletion.name)?.id;
  const { situation, findings } = attachment.adviser;
  return id && deletion.kind === "remove" ? riskOfRemoving(id, situation, findings) : null;
});
const keep = () => (control.deletion = null);
$effect(() => keep);
</script>

<Dialog
  title={(deletion.kind === "remove" ? text.removeAsk : text.wipeAsk)(deletion.name)}
  close={keep}
  text={{ close: text.keep }}>
  <p>{text.deletesData}</p>
  {#if risk}<p><b>{words.text.duties.removalRisk(risk)}</b></p>{/if}
  <p class="hstack gap-8">
    <button type="button" class="btn" onclick={() => page.act(control.confirmDeletion())}>
      {deletion.kind === "remove" ? text.removeYes : text.wipeYes}
    </button>
    <button type="button" class="btn primary" onclick={keep}>{text.keep}</button>
  </p>
</Dialog>
