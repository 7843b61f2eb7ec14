<script lang="ts">
// Under the code: how to leave the editor by keyboard, and the code as a file or a link.
import { hashOf, inLanguage } from "#web/addresses/place.ts";
import { saveFile } from "#web/kit/save_file.ts";
import type { WriteStrings } from "./en.ts";
import { CODE_LINK_LENGTH_MAX, codeQuery } from "./code_link.ts";
import type { Draft } from "./draft.svelte.ts";
import { getPage } from "#web/app/page.svelte.ts";
import FilePicker from "#web/kit/FilePicker.svelte";
import { copyText } from "#web/kit/clipboard.ts";

interface Props {
  readonly draft: Draft;
  /** The file name, without its extension. */
  readonly name: string;
  readonly text: WriteStrings;
}
let { draft, name, text }: Props = $props();
const page = getPage();
/** The status message after sharing. It is a function so that it follows the page's language. */
let shareStatus = $state.raw<(() => string) | null>(null);
/** Shown where the browser does not let the page copy it. */
let link: string | null = $state(null);
let picker: FilePicker | undefined = $state();
$effect(() => {
  void draft.code;
  shareStatus = link = null;
});

const save = () => saveFile(`${name}.js`, "text/javascript", `${draft.code.trimEnd()}\n`);

async function share(): Promise<void> {
  const url = new URL(location.pathname, location.href);
  url.hash = hashOf("write", await codeQuery(draft.code), [draft.subject.key]);
  const address = inLanguage(url, page.language);
  if (address.length > CODE_LINK_LENGTH_MAX) {
    save();
    shareStatus = () => text.tooLongToShare;
    return;
  }
  const isCopied = await copyText(address);
  if (!isCopied) link = address;
  shareStatus = () => (isCopied ? text.copied : text.copyThis);
}
</script>

<div class="tools hstack wrap spread">
  <p class="small-label" id="tab-note">{text.tab}</p>
  <p class="acts hstack wrap size-xs">
    <FilePicker
      accept=".js,.mjs,.txt,text/*"
      bind:this={picker}
      onfile={(file) => page.act(draft.openFile(file))} />
    <button type="button" class="in-text" data-act="open-code" onclick={() => picker?.open()}>
      {text.open}
    </button>
    <button type="button" class="in-text" data-act="save-code" onclick={save}>{text.save}</button>
    <button type="button" class="in-text" data-act="share-code" onclick={() => page.act(share())}>
      {text.share}
    </button>
  </p>
</div>
<p class="said size-xs sub" role="status">
  {shareStatus?.() ?? ""}{#if link}
    <input
      class="field full-width"
      readonly
      value={link}
      aria-label={text.copyThis}
      onfocus={(event) => event.currentTarget.select()} />{/if}
</p>

<style>
.tools {
  gap: var(--s-4) var(--s-20);
  padding-top: var(--s-6);
}
.acts {
  gap: 0 var(--s-16);
  line-height: 18px;
}
@media (pointer: coarse) {
  .small-label {
    display: none;
  }
  .acts button {
    min-height: 44px;
  }
}
</style>
