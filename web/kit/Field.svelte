<script lang="ts">
// A text field with its label above it. Other attributes go to the input.
import type { HTMLInputAttributes } from "svelte/elements";

interface Props extends HTMLInputAttributes {
  readonly label: string;
}
let { label, value = $bindable(), ...attributes }: Props = $props();
</script>

<div class="region gap-2">
  <label class="region gap-2">
    <span class="small-label">{label}</span>
    <input
      class="field"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      {...attributes}
      bind:value />
  </label>
</div>
