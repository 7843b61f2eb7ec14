<script lang="ts">
// Leads to the files that set up the cluster on the sheet.
import type { SizingStrings } from "../en.ts";
import { setupHash } from "../setup_link.ts";
import { getSizing } from "../sizing.svelte.ts";

/** A pinned button stays at the lower edge while the answers scroll. */
let { isPinned = false, text }: { isPinned?: boolean; text: SizingStrings } = $props();
const sizing = getSizing();
const isImpossible = $derived(sizing.result.kind === "impossible");
const hasCluster = $derived(!sizing.isUnfinished && !isImpossible);
</script>

<div class={["set-up not-printed", { isPinned }]}>
  <a
    class="btn primary big full-width"
    role={hasCluster ? undefined : "link"}
    aria-disabled={sizing.refusal || isImpossible ? true : undefined}
    href={hasCluster ? setupHash(sizing.description) : undefined}>
    {sizing.description.placement.sites.some(({ learners }) => learners > 0) ? text.setUpVoters : text.setUp}
  </a>
</div>

<style>
.set-up {
  position: sticky;
  bottom: 0;
  margin-top: auto;
  padding: var(--s-8) 0 var(--s-12);
  background: var(--page);
}
.isPinned {
  z-index: 1;
  margin-inline: calc(-1 * var(--gutter));
  padding: var(--s-8) var(--gutter);
  border-top: 1px solid var(--line);
  background: var(--panel);
}
</style>
