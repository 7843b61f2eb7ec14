<script lang="ts">
// The line of the core that enforces a rule, and the line that replaced it in the run.
import type { GalleryStrings } from "./en.ts";
import type { RuleFacts } from "./rule_facts.ts";

let { facts, text }: { readonly facts: RuleFacts; readonly text: GalleryStrings } = $props();
</script>

<dl class="fact-list size-xs" aria-label={text.code}>
  <dt>{text.function}</dt>
  <dd><code>{facts.name}</code></dd>
  <dt>{text.kept}</dt>
  <dd><code>{facts.kept}</code></dd>
  <dt>{text.out}</dt>
  <dd><code>{facts.out}</code></dd>
</dl>

<style>
dl {
  padding: var(--s-12);
  border-radius: var(--r-md);
  background: var(--sunken);
  line-height: 18px;
}
code {
  font-family: var(--font-mono);
  white-space: pre-wrap;
}
</style>
