<script lang="ts">
// Adds a member to a cluster of `cluster start`, which chooses its name and ports and starts it.
import { getPage } from "#web/app/page.svelte.ts";
import type { LocalControl } from "../local/local_control.svelte.ts";
import { getWords } from "../words.svelte.ts";

let { control }: { control: LocalControl } = $props();
const page = getPage();
const words = getWords();
const text = $derived(words.text.members);
const sites = $derived(control.status?.layout.sites.map(({ name }) => name) ?? []);
let site: string | undefined = $state();
let learner = $state(false);

function add(event: SubmitEvent): void {
  event.preventDefault();
  control.send([{ kind: "add", learner, ...(site && { site }) }]).catch((error) => page.report(error));
}
</script>

<form class="vstack gap-6" onsubmit={add}>
  <p class="h3">{text.add}</p>
  <div class="hstack wrap gap-12">
    {#if sites.length > 1}
      <label class="hstack gap-6">
        {words.text.local.site}
        <select class="field" bind:value={site}>
          {#each sites as name (name)}<option>{name}</option>{/each}
        </select>
      </label>
    {/if}
    <label class="hstack gap-6"><input type="checkbox" bind:checked={learner} /> {text.asLearner}</label>
    <button type="submit" class="btn" disabled={control.isChanging}>{text.addDo}</button>
  </div>
</form>
