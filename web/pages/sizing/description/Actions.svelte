<script lang="ts">
// What a description can be used for: setting it up, verifying it and sharing it.
import { copyText } from "#web/kit/clipboard.ts";
import { getPage } from "#web/app/page.svelte.ts";
import type { SizingStrings } from "../en.ts";
import { setupHash } from "../setup_link.ts";
import { getSizing } from "../sizing.svelte.ts";

/** A pinned "Set it up" stays at the lower edge while the answers scroll. */
let { isPinned = false, text }: { isPinned?: boolean; text: SizingStrings } = $props();
const sizing = getSizing();
const page = getPage();
// Resets when the link changes.
let copyState: keyof SizingStrings["link"] = $derived((void sizing.query, "copy"));

async function copyLink(): Promise<void> {
  page.router.scope.keepQuery(sizing.query);
  copyState = (await copyText(page.settings.sharedAddress)) ? "copied" : "notCopied";
}
</script>

<div class="set-up" class:isPinned>
  <a
    class="btn primary big full-width"
    role={sizing.isUnfinished ? "link" : undefined}
    aria-disabled={sizing.refusal && true}
    href={sizing.isUnfinished ? undefined : setupHash(sizing.description)}>
    {sizing.description.placement.sites.some(({ learners }) => learners > 0) ? text.setUpVoters : text.setUp}
  </a>
</div>
<div class="others hstack spread wrap accent-text">
  <button
    type="button"
    class="quiet-link"
    aria-disabled={sizing.refusal && true}
    onclick={() => sizing.isUnfinished || (sizing.dialog = "verify")}>
    {text.verify.title}
  </button>
  <button type="button" class="quiet-link" onclick={copyLink}>
    {text.link[copyState]}
  </button>
</div>

<style>
.set-up {
  margin-top: auto;
  padding-top: var(--s-12);
}
.isPinned {
  position: sticky;
  bottom: 0;
  z-index: 1;
  margin-inline: calc(-1 * var(--gutter));
  padding: var(--s-8) var(--gutter);
  border-top: 1px solid var(--line);
  background: var(--panel);
}
.others {
  padding-bottom: var(--s-12);
}
button {
  min-height: 44px;
}
button[aria-disabled] {
  color: var(--ink-3);
  cursor: default;
}
</style>
