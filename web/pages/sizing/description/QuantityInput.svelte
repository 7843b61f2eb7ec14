<script lang="ts">
// A label beside a short input. While it is empty, it shows the value that is assumed.
interface Props {
  readonly label: string;
  readonly value: string;
  readonly assumed: string;
  readonly error: string | null;
  readonly change: (text: string) => void;
}
let { label, value, assumed, error, change }: Props = $props();
const id = $props.id();
</script>

<div>
  <label class="hstack spread gap-8 text-sm">
    <span class="break-anywhere">{label}</span>
    <input
      class="field no-shrink r"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      aria-invalid={error !== null}
      aria-describedby={error === null ? undefined : id}
      placeholder={assumed}
      {value}
      oninput={(event) => change(event.currentTarget.value)} />
  </label>
  {#if error !== null}<p {id} class="warn text-xs mt-4" role="alert">{error}</p>{/if}
</div>

<style>
input {
  width: 7.5em;
  font: inherit;
  font-weight: var(--w-bold);
}
input::placeholder {
  font-weight: var(--w-regular);
}
input:placeholder-shown {
  border-style: dashed;
}
</style>
