<script lang="ts">
// A hidden input that buffers typing while a lazily loaded field is still downloading.
import { takesFocus } from "./typing.ts";

let { text = $bindable(), label }: { text: string; label: string } = $props();
</script>

<input
  class="visually-hidden"
  type="text"
  aria-label={label}
  autocomplete="off"
  autocapitalize="off"
  spellcheck="false"
  bind:value={text}
  {@attach takesFocus} />

<style>
/* In a field of one pixel, Chromium puts each character from an input method before the last. */
input {
  width: 2em;
}
</style>
