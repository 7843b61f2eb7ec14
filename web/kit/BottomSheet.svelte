<script lang="ts">
// A panel for phones that slides up from the bottom and keeps the stage visible.
import type { Snippet } from "svelte";
import Popover from "./Popover.svelte";
import IconButton from "./IconButton.svelte";
import { getPage } from "../app/page.svelte.ts";

let {
  title,
  rest = "",
  onclose,
  children,
}: { title: string; rest?: string; onclose: () => void; children: Snippet } = $props();
const page = getPage();
</script>

<Popover class="sheet bottom-sheet rising" label={title} {onclose} hasVeil>
  <div class="head hstack gap-8">
    <b>{title}</b> <span class="sub">{rest}</span><span class="grow"></span>
    <IconButton icon="close" label={page.text.inspector.close} onclick={onclose} />
  </div>
  {@render children()}
</Popover>

<style>
:global(.bottom-sheet.rising) {
  z-index: 5;
  max-height: 70dvh;
  padding: 8px 10px calc(16px + env(safe-area-inset-bottom));
  animation: rise var(--d-base) var(--e-out);
}
.head {
  padding: 0 0 6px 9px;
}
:global(.bottom-sheet.rising :is(.ibtn, .item)) {
  min-height: 44px;
  min-width: 44px;
}
@keyframes rise {
  from {
    transform: translateY(24px);
    opacity: 0;
  }
}
</style>
