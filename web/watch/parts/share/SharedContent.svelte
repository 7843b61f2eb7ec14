<script lang="ts">
// What a link, a file or an embed holds, and the sender's choices about it.
import { shareEn } from "./en.ts";
import { shareZh } from "./zh.ts";
import { getPage } from "#web/app/page.svelte.ts";
import { announced } from "#web/kit/announced.ts";
import { takesFocus } from "#web/kit/typing.ts";
import { getSession } from "#web/watch/state/session.ts";
import { decide } from "#web/watch/state/sharing/decisions.ts";
import type { Offer } from "#web/watch/state/sharing/offer.ts";
import type { ShareChoices } from "#web/watch/state/sharing/sharing.svelte.ts";
import TypedList from "./TypedList.svelte";

interface Props {
  readonly offer: Offer;
  readonly choices: ShareChoices;
  readonly later: "included" | "leftOut" | null;
  readonly way: "link" | "file" | "embed";
  onchoose(choices: ShareChoices): void;
}
let { offer, choices, later, way, onchoose }: Props = $props();
const page = getPage();
const { sharing } = getSession();
const text = $derived(page.language === "zh" ? shareZh : shareEn);
const { items = [], verdict } = $derived(offer.typed ?? { items: undefined, verdict: null });
const markedCount = $derived(items.filter(({ mark }) => mark !== null).length);

function choose(chosen: "leaveOut" | "include"): void {
  decide(sharing.decisions, items, chosen);
  onchoose({ endsAtPlayhead: choices.endsAtPlayhead });
}
</script>

{#if verdict === "ask"}
  <div class="vstack gap-8" data-typed="ask">
    <p class="warn" {@attach announced}>
      {text.typed.nothingYet[way]}{text.typed.found(items.length, markedCount)}
    </p>
    <TypedList {items} />
    <p class="hstack wrap gap-8">
      {#key offer}
        <button type="button" class="btn sm primary" onclick={() => choose("leaveOut")} {@attach takesFocus}>
          {(markedCount > 0 ? text.typed.without : text.typed.goOn)[way]}
        </button>
      {/key}
      {#if markedCount > 0}
        <button type="button" class="btn sm" onclick={() => choose("include")}>{text.typed.include}</button>
      {/if}
    </p>
  </div>
{:else if verdict}
  {const isLeftOut = $derived(verdict === "leaveOut")}
  <!-- Folded, so that a lecture's projector does not show a deleted value at every press. -->
  <details data-typed={verdict}>
    <summary class="touch-target">
      <span {@attach announced}>
        {isLeftOut ? text.typed.leftOut(markedCount) : text.typed.included(items.length)}
      </span>
    </summary>
    <div class="vstack gap-8 mt-8">
      <TypedList {items} />
      {#if markedCount > 0}
        <p>
          <button type="button" class="btn sm" onclick={() => choose(isLeftOut ? "include" : "leaveOut")}>
            {isLeftOut ? text.typed.include : text.typed.without[way]}
          </button>
        </p>
      {/if}
    </div>
  </details>
{/if}
{#if later}
  <p data-later={later}>{text.later[later]}</p>
  <label class="hstack gap-8 touch-target">
    <input
      type="checkbox"
      checked={later === "included"}
      onchange={({ currentTarget }) => onchoose({ endsAtPlayhead: !currentTarget.checked })} />
    {text.includeLater}
  </label>
{/if}
