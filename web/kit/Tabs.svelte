<script lang="ts" generics="Name extends string">
// A row of tabs. The arrow keys move along it.
interface Props {
  readonly label: string;
  readonly tabs: readonly { readonly name: Name; readonly label: string }[];
  /** The ID of the panel. A tab's own ID is "tab-" and its name. */
  readonly controls: string;
  current: Name;
}
let { label, tabs, controls, current = $bindable() }: Props = $props();

function move(event: KeyboardEvent): void {
  const by = { ArrowRight: 1, ArrowLeft: -1 }[event.key];
  if (by === undefined) return;
  event.preventDefault();
  const at = tabs.findIndex(({ name }) => name === current);
  const { name } = tabs.at((at + by) % tabs.length)!;
  current = name;
  document.getElementById(`tab-${name}`)?.focus();
}
</script>

<div class="hstack stretch gap-16" role="tablist" aria-label={label}>
  {#each tabs as tab (tab.name)}
    <button
      type="button"
      role="tab"
      id="tab-{tab.name}"
      aria-selected={current === tab.name}
      aria-controls={controls}
      tabindex={current === tab.name ? 0 : -1}
      onclick={() => (current = tab.name)}
      onkeydown={move}>
      {tab.label}
    </button>
  {/each}
</div>

<style>
button {
  min-height: var(--hit);
  padding-bottom: var(--s-2);
  color: var(--ink-2);
  text-align: start;
  word-break: keep-all;
}
[aria-selected="true"] {
  padding-bottom: 0;
  border-bottom: 2px solid var(--accent);
  color: var(--ink);
  font-weight: var(--w-bold);
}
</style>
