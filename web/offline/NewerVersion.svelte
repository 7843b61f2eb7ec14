<script lang="ts">
// Shown once, in a corner, when a newer version is ready. The visitor decides when to load it.
import type { Strings } from "../text/en.ts";
import type { SiteCopy } from "./site_copy.svelte.ts";
import { announced } from "#web/kit/announced.ts";

let { copy, text }: { copy: SiteCopy; text: Strings["offline"] } = $props();
</script>

{#if copy.newer}
  <section class="newer float vstack gap-8" aria-label={text.newer} data-newer-version>
    <p {@attach announced}><b>{text.newer}</b> {text.kept}</p>
    <div class="hstack stretch gap-8">
      <button type="button" class="btn primary" onclick={() => copy.activateUpdate()}>{text.take}</button>
      <button type="button" class="btn" onclick={() => copy.later()}>{text.later}</button>
    </div>
  </section>
{/if}

<style>
.newer {
  position: fixed;
  z-index: 7;
  right: 12px;
  bottom: 128px;
  width: min(340px, calc(100vw - 24px));
  padding: var(--s-12);
}
</style>
