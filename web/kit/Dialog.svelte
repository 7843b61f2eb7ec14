<script lang="ts">
// A modal dialog; a sheet on phones. The browser keeps the focus inside it and closes it on Escape.
import type { Snippet } from "svelte";
import Icon from "./Icon.svelte";
import { addRegion } from "./announcer.ts";
import { returnFocus } from "./focus_keeper.ts";

let {
  title,
  close,
  text,
  isWide = false,
  children,
}: {
  title: string;
  close: () => void;
  text: { readonly close: string };
  /** For lines of code. */
  isWide?: boolean;
  children: Snippet;
} = $props();

function modal(dialog: HTMLDialogElement) {
  const opener = document.activeElement;
  addRegion(dialog);
  dialog.showModal();
  return () => returnFocus(opener);
}
</script>

<!-- The page's shortcuts must not act behind the dialog. -->
<dialog
  class={["text-md ink-text", { wide: isWide }]}
  aria-label={title}
  onclose={close}
  onkeydown={(event) => event.stopPropagation()}
  onpointerdown={(event) => event.target === event.currentTarget && close()}
  {@attach modal}>
  <div class="flex-column gap-12">
    <div class="hstack spread">
      <h2>{title}</h2>
      <button type="button" class="ibtn" aria-label={text.close} onclick={close}>
        <Icon name="close" />
      </button>
    </div>
    {@render children()}
  </div>
</dialog>

<style>
dialog {
  width: 640px;
  margin-top: var(--s-48);
  padding: 0;
  border: 1px solid var(--line);
  border-radius: var(--r-lg);
  background: var(--raised);
  box-shadow: var(--shadow-3);
  max-height: none;
}
@media (min-width: 800px) {
  dialog.wide {
    width: 880px;
  }
}
dialog > div {
  max-height: calc(100dvh - 2 * var(--s-48));
  padding: var(--s-16) var(--s-24) var(--s-24);
  overflow-y: auto;
}
dialog > div > :global(*) {
  flex: none;
}
dialog::backdrop {
  background: rgb(0 0 0 / 0.25);
}
@media (max-width: 799.9px) {
  dialog {
    width: 100%;
    max-width: none;
    margin: auto 0 0;
    border-radius: var(--r-lg) var(--r-lg) 0 0;
  }
  dialog > div {
    padding: var(--s-8) var(--s-16) var(--s-16);
  }
}
</style>
