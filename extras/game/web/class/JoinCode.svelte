<script lang="ts">
// Shows how to join: the address, a four-digit code that is legible from the back, and a QR code that
// enlarges on click.
import type { ClassStrings } from "./en.ts";
import type { Invitation } from "./projector.ts";
import QrCode from "./QrCode.svelte";

interface Props {
  readonly invitation: Invitation;
  readonly isLarge?: boolean;
  readonly words: ClassStrings;
}
let { invitation, isLarge = false, words }: Props = $props();
let isFull = $state(false);
</script>

<button
  type="button"
  class={["hstack no-shrink", { large: isLarge || isFull, full: isFull }]}
  title={words.qr}
  onclick={() => (isFull = !isFull)}>
  <span class="typed vstack">
    <span class="sub" data-address>{invitation.address.replace(/^http:\/\/|\/$/g, "")}</span>
    <b data-code>{invitation.code}</b>
  </span>
  <span class="square"><QrCode content="{invitation.address}#{invitation.code}" /></span>
</button>

<style>
button {
  gap: 0.7em;
}
.typed {
  text-align: right;
}
b {
  font-size: 3.4em;
  line-height: 1.05;
}
.square {
  width: 6.6em;
}
.large {
  flex-direction: row-reverse;
  justify-content: flex-end;
  gap: 1em;
}
.large .typed {
  font-size: 1.75em;
  text-align: left;
}
.large .square {
  width: 15em;
}
.full {
  position: absolute;
  z-index: 2;
  inset: 0;
  justify-content: center;
  background: var(--panel);
}
.full .typed {
  font-size: 2.5em;
}
.full .square {
  width: 32em;
}
</style>
