<script lang="ts">
// A label beside a short input. While it is empty, it shows the value that is assumed.
import { type Edits, typingHandlers } from "#web/kit/edits.svelte.ts";
import FieldNote from "./FieldNote.svelte";

interface Props {
  readonly label: string;
  readonly edits: Edits<unknown>;
  readonly field: string;
  /** The last text that was read, or a link's, which may be unreadable. */
  readonly value: string;
  readonly assumed: string;
  readonly canRead: (text: string) => boolean;
  /** What the field says about text that it cannot read. */
  readonly error: string;
  /** Gets only empty and readable texts. */
  readonly change: (text: string) => void;
}
let { label, edits, field, value, assumed, canRead, error, change }: Props = $props();
const id = $props.id();
const refusal = $derived(edits.refusalIn(field));
const isIgnored = $derived(value !== "" && !canRead(value));
const isInvalid = $derived(isIgnored || refusal?.stands === true);

function type(text: string): void {
  const isRead = text === "" || canRead(text);
  edits.type(field, { text, isRead });
  if (isRead) change(text);
}
</script>

<div class={{ isRefused: refusal !== undefined }}>
  <label class="hstack spread gap-8 text-sm">
    <span class="break-anywhere">{label}</span>
    <input
      class="field no-shrink r"
      autocomplete="off"
      autocapitalize="off"
      spellcheck="false"
      aria-invalid={isInvalid}
      aria-describedby={isInvalid ? id : undefined}
      placeholder={assumed}
      value={refusal?.text ?? value}
      {...typingHandlers(edits, type)} />
  </label>
  {#if isIgnored}
    <p {id} class="warn text-xs mt-4" role="alert">{error}</p>
  {:else if isInvalid}
    <FieldNote {id} note={error} />
  {/if}
</div>

<style>
div {
  position: relative;
}
/* Also among the answers that it withdraws. */
.isRefused {
  visibility: visible;
}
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
