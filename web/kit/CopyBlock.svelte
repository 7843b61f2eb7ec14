<script lang="ts">
// A command with a button that copies it.
import type { Snippet } from "svelte";
import type { PanelStrings } from "../text/panels_en.ts";
import CommandText from "./CommandText.svelte";
import CopyButton from "./CopyButton.svelte";

let {
  command,
  copied = command,
  text,
  children,
}: { command: string; copied?: string; text: PanelStrings["copy"]; children?: Snippet } = $props();
</script>

<pre class="mono code-block"><CommandText text={command} /></pre>
<div class="act hstack wrap gap-8 mt-8">
  {#if copied !== ""}<CopyButton {copied} {text} />{/if}
  {@render children?.()}
</div>
