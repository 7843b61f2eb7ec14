<script lang="ts">
// A real cluster's keys in the log's place: the switch between the two, the list, and the editor.
import { type Snippet, tick, untrack } from "svelte";
import { moveFocus } from "#web/kit/focus_keeper.ts";
import { getSession } from "#web/watch/state/session.ts";
import { getAttachment } from "../attachment.svelte.ts";
import type { KeyRow } from "../connection/responses.ts";
import { shownKey } from "../editors/key_bytes.ts";
import type { KeyForm } from "../editors/key_form.svelte.ts";
import { LeaseList } from "../editors/lease_list.svelte.ts";
import { getWords } from "../words.svelte.ts";
import KeyEditor from "./KeyEditor.svelte";
import KeyTable from "./KeyTable.svelte";
import MemberChoice from "./MemberChoice.svelte";
import { failureSentence } from "./notice.ts";

interface Props {
  /** The stage shows an earlier moment. */
  readonly isBehind: boolean;
  /** A phone has a tab for the log, and no switch. */
  readonly log?: Snippet | undefined;
}
let { isBehind, log }: Props = $props();
const { panels } = getSession();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text.keys);
const { keys } = attachment;
const { keyForm: form, source, sourceName: name } = $derived(attachment);
const leases = new LeaseList();
const showsKeys = $derived(panels.phoneTab === "keys");
/** Editors with unsaved text that have made way for another, by their keys. Null stands for a new key. */
const drafts = new Map<string | null, KeyForm>();
let editor: KeyEditor | undefined = $state();
let element: HTMLElement;
let opener: Element | null = null;

$effect(() => {
  if (!showsKeys) return;
  const hidden = new AbortController();
  const shown = () => ({
    ofKeys: [...(keys.page?.rows ?? []), ...keys.gone.map(({ row }) => row)].flatMap(
      ({ lease }) => lease ?? [],
    ),
    selected: form?.seen?.lease ?? null,
  });
  untrack(() => leases.follow(() => source?.gateway ?? null, shown, hidden.signal));
  return () => hidden.abort();
});

// "Another key", in the menu of Write and Read.
$effect(() => {
  if (panels.earlyKey === null) return;
  untrack(() => {
    panels.bufferKey(null);
    void open(null);
  });
});

/** In a short window, only the switch may be in sight. */
async function showKeys(): Promise<void> {
  panels.showPhoneTab("keys");
  await tick();
  element.scrollIntoView({ block: "nearest" });
}

async function open(row: KeyRow | null): Promise<void> {
  opener = document.activeElement;
  const key = row?.key ?? null;
  const formKey = form?.seen?.key ?? null;
  if (form?.isEdited && formKey !== key) drafts.set(formKey, form);
  const draft = drafts.get(key);
  drafts.delete(key);
  if (draft !== undefined) attachment.keyForm = draft;
  else if (row === null || key !== formKey) {
    const opened = attachment.newKeyForm();
    if (row !== null && keys.hasValues) opened.show(row);
    else if (row !== null) {
      opened.key = shownKey(row.key, Infinity);
      void opened.get();
    }
  }
  await tick();
  // The list has made room for the editor.
  element.querySelector("tr.on")?.scrollIntoView({ block: "nearest" });
  editor?.focus();
}

function close(): void {
  attachment.keyForm = null;
  if (opener instanceof HTMLElement && opener.isConnected) moveFocus(opener);
}
</script>

<div class={["keys flex-column gap-6 can-shrink", { scrolls: log, inset: showsKeys }]} bind:this={element}>
  <div class="bar hstack wrap no-shrink">
    {#if log}<span class="seg" role="group" aria-label={words.text.panes.logOrKeys}>
        <button type="button" aria-pressed={!showsKeys} onclick={() => panels.showPhoneTab("stage")}>
          {words.text.panes.log}
        </button>
        <button type="button" aria-pressed={showsKeys} onclick={showKeys}>
          {words.text.panes.keys}
        </button>
      </span>{/if}
    {#if showsKeys}
      <input
        class="field"
        aria-label={text.prefix}
        placeholder={text.prefix}
        maxlength="1000"
        spellcheck="false"
        autocapitalize="off"
        value={keys.prefix}
        oninput={(event) => keys.look(event.currentTarget.value)} />
      <MemberChoice />
      <button type="button" class="btn touch-target" onclick={() => open(null)}>{text.newKey}</button>
    {/if}
  </div>
  {#if showsKeys}
    {#if isBehind}<p class="small-label bold">{words.text.present.panel}</p>{/if}
    {#if keys.error && source}<p class="warn" role="alert">
        {failureSentence(keys.error, {
          name,
          endpoint: source.endpoint,
          text: words.text,
          origin: location.origin,
        })}
      </p>{/if}
    <KeyTable {leases} onchoose={open} />
    {#if keys.page}{const { rows, count, header } = $derived(keys.page)}
      <p class="small-label">
        {text.shown(rows.length, count)} ·
        {#if leases.ids.length > 0}{words.text.leases.count(leases.ids.length)} ·{/if}
        {words.text.readFrom(header.revision)} · {keys.isWatching ? text.live : text.notLive}
      </p>{/if}
    {#if leases.error && !keys.error}<p class="small-label">
        {text.head.lease}: {words.text.refused(name, leases.error)}
      </p>{/if}
    {#if form}{#key form}<KeyEditor bind:this={editor} {form} {leases} onclose={close} />{/key}{/if}
  {:else}{@render log?.()}{/if}
</div>

<style>
.bar {
  gap: var(--s-4) var(--s-8);
  min-height: var(--hit);
}
.bar .field {
  flex: 1 1 80px;
}
.keys {
  padding-top: var(--s-4);
}
.inset {
  padding: var(--s-4) var(--s-6);
}
.keys:not(.inset) .bar {
  padding-left: var(--s-6);
}
.keys:not(.scrolls) {
  padding: var(--s-8) var(--s-12);
}
.keys > :global(.matrix) {
  flex: 1;
}
</style>
