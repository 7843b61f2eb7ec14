<script lang="ts">
// The member that receives a command, or the machine on which it runs. One that is down can be chosen, too,
// to show how the command fails.
interface Props {
  choices: readonly { readonly name: string; readonly isDown: boolean }[];
  chosen: string;
  label: string;
  onpick: (name: string) => void;
}
let { choices, chosen, label, onpick }: Props = $props();
</script>

<div class="picker hstack wrap gap-4" role="group" aria-label={label}>
  {#each choices as { name, isDown } (name)}
    <button
      class={["size-xs", { down: isDown }]}
      type="button"
      aria-pressed={name === chosen}
      onclick={() => onpick(name)}>
      {name}
    </button>
  {/each}
</div>

<style>
button {
  height: 24px;
  padding: 0 var(--s-8);
  border: 1px solid var(--line-strong);
  border-radius: 12px;
  line-height: 22px;
}
[aria-pressed="true"] {
  background: var(--ink);
  border-color: var(--ink);
  color: var(--on-ink);
  font-weight: 700;
}
.down {
  border-style: dashed;
}
</style>
