<script lang="ts">
// The description in a narrow window: a card, which opens the form.
import { printPlacement } from "#core/cluster/sites/placement_text.ts";
import { summaryOf } from "#core/teaching/sizing/answers/summary.ts";
import type { SizingStrings } from "../en.ts";
import { getSizing } from "../sizing.svelte.ts";
import { lettered } from "./edit_sites.ts";

let { text }: { text: SizingStrings } = $props();
const sizing = getSizing();
const refusal = $derived(sizing.edits.refusalIn("sites"));
const isUnknown = $derived(refusal !== undefined || sizing.result.kind === "impossible");
const parts = $derived(summaryOf(sizing.asked, text.answers));
const counts = $derived(sizing.description.placement.sites.map(({ voters, learners }) => voters + learners));
const assumed = $derived(
  parts.filter(({ assumed }) => assumed).map(({ part }) => text.answers.summary.parts[part]),
);
</script>

<button
  type="button"
  class="card hstack gap-12"
  aria-haspopup="dialog"
  onclick={() => (sizing.showsForm = true)}>
  <b class="text-xl break-anywhere">
    {isUnknown ? "?" : printPlacement({ sites: lettered(sizing.description.placement.sites) })}
  </b>
  <span class={["grow region", { withdrawn: refusal }]}>
    <span class="break-anywhere">
      {sizing.said.choosesCounts ? sizing.placementTexts.sites : text.placement(counts)}
    </span>
    <span class="small-label">
      {[parts[0]!.lines[0], ...(assumed.length > 0 ? [text.editor.assumed(assumed)] : [])].join(" · ")}
    </span>
  </span>
  <span class="accent-text nowrap">{text.editor.edit}</span>
</button>

<style>
button {
  padding: var(--s-8) var(--s-12);
}
</style>
