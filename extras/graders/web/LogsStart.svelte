<script lang="ts">
// Describes the supported log formats, while no log is open.
import type { LogsStrings } from "./en.ts";
import { panelStrings } from "#web/text/panels.ts";
import CopyBlock from "#web/kit/CopyBlock.svelte";
import { GO_LINES, GUIDE_LINES } from "./snippets.ts";
import { getPage } from "#web/app/page.svelte.ts";

let { text }: { readonly text: LogsStrings } = $props();
const page = getPage();
const copy = $derived(panelStrings(page.language).copy);
</script>

<section class="vstack gap-8 mt-24" aria-labelledby="forms">
  <h2 id="forms">{text.forms}</h2>
  <ul class="plain-list vstack gap-16">
    <li class="vstack gap-6 can-shrink">
      <p>{text.states}</p>
      <CopyBlock command={GO_LINES} text={copy} />
    </li>
    <li class="vstack gap-6 can-shrink">
      <p>{text.guide}</p>
      <pre class="mono code-block">{GUIDE_LINES}</pre>
    </li>
    <li class="vstack gap-6 can-shrink">
      <p>{text.clocks}</p>
    </li>
  </ul>
  <p class="sub">{text.more}</p>
</section>

<style>
section {
  max-width: 860px;
}
li :global(pre) {
  overflow: auto;
  white-space: pre;
  tab-size: 4;
}
</style>
