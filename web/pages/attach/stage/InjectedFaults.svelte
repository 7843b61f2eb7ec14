<script lang="ts">
// The faults that are active in a cluster of `cluster start`, each with the button that ends it.
import { getPage } from "#web/app/page.svelte.ts";
import type { LocalControl } from "../local/local_control.svelte.ts";
import { getWords } from "../words.svelte.ts";
import { announced } from "#web/kit/announced.ts";

let { control }: { control: LocalControl } = $props();
const page = getPage();
const words = getWords();
const text = $derived(words.text.local);
</script>

{#each control.faults as { kind, names, repair } (kind)}
  <p class="hstack wrap gap-8 text-md" data-fault={kind}>
    <span>{text.faults[kind](names)}</span>
    <button
      type="button"
      class="btn sm"
      onclick={() => control.send(repair).catch((error) => page.report(error))}>
      {text.repairs[kind]}
    </button>
  </p>
{/each}
{#if control.isChanging}<p class="sub" {@attach announced}>{text.changing}</p>{/if}
{#if control.status?.unmanaged.length}<p class="sub">{text.unmanaged(control.status.unmanaged)}</p>{/if}
{#if control.status === null && !control.isByHand}<p class="warn" {@attach announced}>
    {words.text.runnerGone}
  </p>{/if}
