<script lang="ts">
// The ways to recover once writes have stopped, best first. Only a voter can be forced.
import type { ForcedRestart } from "#core/teaching/sizing/tolerance_table.ts";
import { ESSAY_PATH, plainPath } from "#web/addresses/plain.ts";
import { getPage } from "#web/app/page.svelte.ts";
import Dialog from "#web/kit/Dialog.svelte";
import type { SizingStrings } from "../en.ts";
import SizingProcedure from "../SizingProcedure.svelte";

let { risk, force, text }: { risk: ForcedRestart; force: () => void; text: SizingStrings } = $props();
const page = getPage();
const words = $derived(text.recovery);
let showsSteps = $state(false);
</script>

{#snippet way([action, rest]: readonly string[])}<b class="ink-text">{action}</b>{rest}{/snippet}

<div class="vstack gap-6 sub" data-recovery={risk}>
  <h3 class="size-lg ink-text">{words.title}</h3>
  <p>{@render way(risk === "one-side" ? words.repairLink : words.repair)}</p>
  <p>
    {@render way(words.restore[risk])}
    <button type="button" class="in-text" onclick={() => (showsSteps = true)}>{words.showSteps}</button>
  </p>
  {#if risk !== "backup-only" && risk !== "restore-only"}
    <p>
      {@render way(words.force)} <button type="button" class="in-text" onclick={force}>{words.play}</button>
    </p>
  {/if}
</div>
{#if showsSteps}
  <Dialog title={words.stepsTitle} close={() => (showsSteps = false)} {text}>
    <SizingProcedure name={risk === "backup-only" ? "restoreBackup" : "restore"} startsOpen />
    <p><a href="{plainPath(ESSAY_PATH, page.language)}#recover">{words.guide}</a></p>
  </Dialog>
{/if}
