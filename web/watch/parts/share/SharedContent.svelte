<script lang="ts">
// What a link, a file or an embed holds beyond what is on the screen, and the sender's choices about it.
import { shareEn } from "./en.ts";
import { shareZh } from "./zh.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";
import { takesFocus } from "#web/kit/typing.ts";
import type { Offer } from "#web/watch/state/sharing/offer.ts";
import type { ShareChoices } from "#web/watch/state/sharing/sharing.svelte.ts";

interface Props {
  readonly offer: Offer;
  readonly choices: ShareChoices;
  readonly later: "included" | "leftOut" | null;
  readonly way: "link" | "file" | "embed";
  onchoose(choices: ShareChoices): void;
}
let { offer, choices, later, way, onchoose }: Props = $props();
const page = getPage();
const text = $derived(page.language === "zh" ? shareZh : shareEn);
const { endsAtPlayhead, choice } = $derived(choices);
</script>

{#snippet names(keys: readonly string[])}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <ul class="keys plain-list mono overflows" tabindex={keys.length > 4 ? 0 : undefined}>
    {#each keys as key (key)}<li>{key}</li>{/each}
  </ul>
{/snippet}

{#if offer.unseen}
  {const keys = $derived(offer.unseen)}
  <div class="vstack gap-8" data-unseen>
    <div class="warn" {@attach announced}>
      <p>{text.unseen.nothingYet[way]}{text.unseen.found}</p>
      {@render names(keys)}
    </div>
    <p class="hstack wrap gap-8">
      <button
        type="button"
        class="btn sm primary"
        onclick={() => onchoose({ endsAtPlayhead, choice: { kind: "leaveOut" } })}
        {@attach takesFocus}>
        {text.unseen.without[way]}
      </button>
      <button
        type="button"
        class="btn sm"
        onclick={() => onchoose({ endsAtPlayhead, choice: { kind: "include", keys } })}>
        {text.unseen.include}
      </button>
    </p>
  </div>
{:else if offer.leftOut?.length}
  <div class="sub" data-left-out>
    <p>{text.unseen.leftOut}</p>
    {@render names(offer.leftOut)}
  </div>
{:else if choice.kind === "include" && choice.keys.length > 0}
  <div class="sub">
    <p>{text.unseen.included}</p>
    {@render names(choice.keys)}
  </div>
{/if}
{#if later}
  <p data-later={later}>{text.later[later]}</p>
  <label class="hstack gap-8 touch-target">
    <input
      type="checkbox"
      checked={later === "included"}
      onchange={({ currentTarget }) => onchoose({ choice, endsAtPlayhead: !currentTarget.checked })} />
    {text.includeLater}
  </label>
{/if}

<style>
.keys {
  max-height: 6.2em;
  overflow-wrap: anywhere;
}
</style>
