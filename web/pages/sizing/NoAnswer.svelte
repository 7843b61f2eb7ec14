<script lang="ts">
// Stands over the answers while a field's text is refused. It takes no room, so nothing moves.
import { getPage } from "#web/app/page.svelte.ts";
import type { Refusal } from "#web/kit/edits.svelte.ts";
import type { SizingStrings } from "./en.ts";
import { explained } from "./refusals.ts";
import type { Said } from "./said.ts";
import { getSizing } from "./sizing.svelte.ts";

let { refusal, text }: { refusal: Refusal<Said>; text: SizingStrings } = $props();
const sizing = getSizing();
const page = getPage();
const { label, why } = $derived(explained(refusal, { text, phrase: page.text.reason }));
</script>

<div class="anchor" data-no-answer>
  <div class="notice vstack gap-12 items-left">
    <h2 class="break-anywhere">{text.editor.noAnswer(label)}</h2>
    <p class="text-lg sub break-anywhere">{why}</p>
    <button type="button" class="btn" onclick={() => sizing.discard(refusal.field)}>
      {text.editor.discard}
    </button>
  </div>
</div>

<style>
.anchor {
  position: sticky;
  top: 0;
  z-index: 1;
  height: 0;
}
h2 {
  font-size: var(--t-2xl);
  line-height: var(--lh-2xl);
}
.notice {
  max-width: 40em;
  padding-top: var(--s-24);
}
</style>
