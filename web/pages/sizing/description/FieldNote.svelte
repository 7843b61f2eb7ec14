<script lang="ts">
// Why a field's text is refused. The answers' place shows the same, so this is in sight only in a dialog, where
// it floats under the field that has the focus.
let { id, note }: { id: string; note: string } = $props();
</script>

<p {id} class="warn text-xs break-anywhere" role="alert">{note}</p>

<style>
p {
  position: absolute;
  inset: calc(100% + var(--s-4)) 0 auto;
  z-index: 1;
  box-shadow: var(--shadow-2);
  clip-path: inset(50%);
  pointer-events: none;
}
:global(dialog div:focus-within) > p {
  clip-path: none;
}
</style>
