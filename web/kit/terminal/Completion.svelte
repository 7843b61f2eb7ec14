<script lang="ts">
// The terminal's completion list. The input keeps the focus: ↑ and ↓ select, Tab or Enter accepts.
import type { Completion } from "#core/etcd/ctl/mod.ts";

interface Props {
  completion: Completion;
  chosen: number;
  /** Characters before the word. */
  left: number;
  label: string;
  /** Set if the list does not fit above the input line. */
  isBelow?: boolean;
  onpick: (at: number) => void;
}
let { completion, chosen, left, label, isBelow = false, onpick }: Props = $props();
</script>

<div
  class={["float overflows", { below: isBelow }]}
  id="terminal-completion"
  role="listbox"
  aria-label={label}
  style:left="calc({Math.min(left, 60) + 2}ch)">
  {#each completion.suggestions as suggestion, at}
    <!-- svelte-ignore a11y_click_events_have_key_events -->
    <div
      role="option"
      id="completion-{at}"
      tabindex="-1"
      aria-selected={at === chosen}
      onclick={() => onpick(at)}>
      <span>{suggestion.text}</span><span class="about truncate sub">{suggestion.about}</span>
    </div>
  {/each}
</div>

<style>
.float {
  position: absolute;
  z-index: 3;
  bottom: 26px;
  min-width: 240px;
  max-width: 560px;
  max-height: 240px;
  padding: var(--s-4);
}
.below {
  top: 26px;
  bottom: auto;
}
div[role="option"] {
  display: grid;
  grid-template-columns: minmax(120px, auto) minmax(0, 1fr);
  gap: var(--s-20);
  padding: 3px 8px;
  border-radius: var(--r-sm);
  cursor: default;
}
[aria-selected="true"],
div[role="option"]:hover {
  background: var(--accent-wash);
}
.about {
  font-family: var(--font-ui);
}
</style>
