<script lang="ts">
// A placement as text, with the reason why it cannot be read.
import { getPage } from "#web/app/page.svelte.ts";
import { typingHandlers } from "#web/kit/edits.svelte.ts";
import { placementError, type PlacementField } from "../refusals.ts";
import { getSizing } from "../sizing.svelte.ts";
import FieldNote from "./FieldNote.svelte";

let { id, field }: { id: string; field: PlacementField } = $props();
const page = getPage();
const sizing = getSizing();
const refusal = $derived(sizing.edits.refusalIn(field));
const value = $derived(refusal?.text ?? sizing.placementTexts[field]);
const error = $derived(refusal?.stands ? placementError(refusal.text) : null);
</script>

<div>
  <input
    {id}
    class={["field full-width", { long: value.length > 12 }]}
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    placeholder="2+2+1"
    aria-invalid={error !== null}
    aria-describedby={error ? `${id}-error` : undefined}
    {value}
    {...typingHandlers(sizing.edits, (text) => sizing.typePlacement(field, text))} />
  {#if error}<FieldNote id="{id}-error" note={page.text.reason(error)} />{/if}
</div>

<style>
div {
  position: relative;
}
input {
  height: var(--s-48);
  padding: 0 var(--s-12);
  border-radius: var(--r-md);
  font: var(--w-bold) var(--t-2xl) var(--font-ui);
}
.long {
  font-size: var(--t-lg);
}
</style>
