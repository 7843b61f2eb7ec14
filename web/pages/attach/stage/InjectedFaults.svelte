<script lang="ts">
// The injected faults that are active, each with the button or the command that ends it.
import { FLOTILLA } from "#core/base/command_name.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { getAttachment } from "../attachment.svelte.ts";
import { injectedFaults } from "../local/injected_faults.ts";
import { getWords } from "../words.svelte.ts";
import { announced } from "#web/kit/announced.ts";

const page = getPage();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text.local);
const { control, faultStatus } = $derived(attachment);
const canRepair = $derived(control !== null && faultStatus === control.status);
const faults = $derived(canRepair ? control!.faults : faultStatus ? injectedFaults(faultStatus) : []);
</script>

{#each faults as { kind, names, repair } (kind)}
  <p class="hstack wrap gap-8 text-md" data-fault={kind}>
    <span>{text.faults[kind](names)}</span>
    {#if canRepair}
      <button
        type="button"
        class="btn sm"
        data-once
        onclick={() => control!.send(repair).catch((error) => page.report(error))}>
        {text.repairs[kind]}
      </button>
    {/if}
  </p>
{/each}
{#if faults.length > 0 && !canRepair}
  <p class="text-md break-anywhere" {@attach announced} data-heal-command>
    {text.healBy}<br /><code class="text-code">{FLOTILLA} cluster run heal</code>
  </p>
{/if}
{#if control?.isChanging}<p class="sub" {@attach announced}>{text.changing}</p>{/if}
{#if control?.status?.unmanaged.length}<p class="sub">{text.unmanaged(control.status.unmanaged)}</p>{/if}
{#if control?.status === null}
  <p class="sub" {@attach announced}>{words.text.commandGone}</p>
{/if}
