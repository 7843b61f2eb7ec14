<script lang="ts">
// Edits one key, or creates one. After a refused write, it shows the present value beside the typed one.
import { untrack } from "svelte";
import Field from "#web/kit/Field.svelte";
import IconButton from "#web/kit/IconButton.svelte";
import Spoken from "#web/kit/Spoken.svelte";
import { moveFocus } from "#web/kit/focus_keeper.ts";
import { getAttachment } from "../attachment.svelte.ts";
import { bytesOf, shownKey } from "../editors/key_bytes.ts";
import type { KeyForm } from "../editors/key_form.svelte.ts";
import type { LeaseList } from "../editors/lease_list.svelte.ts";
import { textOfValue } from "../editors/value_text.ts";
import { getWords } from "../words.svelte.ts";
import KeyHistory from "./KeyHistory.svelte";
import { failureSentence } from "./notice.ts";

interface Props {
  readonly form: KeyForm;
  readonly leases: LeaseList;
  readonly onclose: () => void;
}
let { form, leases, onclose }: Props = $props();
const attachment = getAttachment();
const words = getWords();
const text = $derived(words.text.keys);
const { keys } = attachment;
const { seen, outcome } = $derived(form);
const lease = $derived(seen?.lease ? leases.reads.get(seen.lease) : undefined);
const conflict = $derived(outcome?.kind === "conflict" ? outcome : null);
let element: HTMLElement;

const notice = $derived.by(() => {
  if (outcome === null) return "";
  const key = shownKey(form.keyBytes);
  switch (outcome.kind) {
    case "failed":
      return failureSentence(outcome.error, { ...outcome.member, text: words.text, origin: location.origin });
    case "conflict": {
      const { present, verb } = outcome;
      const gone = seen?.lease && verb === "put" ? text.conflict.goneWithLease : text.conflict.gone;
      const changed = seen === null ? text.conflict.exists : text.conflict.changed;
      return text.conflict[verb](present === null ? gone : changed(present.modRevision));
    }
    case "saved":
    case "got":
      return text.outcomes[outcome.kind](key, outcome.revision);
    default:
      return text.outcomes[outcome.kind](key);
  }
});
/** "What happened" announces the requests that succeed. */
const isProblem = $derived(
  ["failed", "conflict", "notJson", "needKey", "notSent"].includes(outcome?.kind ?? ""),
);

$effect(() => {
  const rows = keys.hasValues ? keys.page?.rows : undefined;
  if (rows !== undefined) untrack(() => form.follow(rows));
});

/** On the editor itself for a key that exists, so that a phone's keyboard does not cover its value. */
export function focus(): void {
  moveFocus(element.querySelector("input") ?? element);
  element.scrollIntoView({ block: "nearest" });
}

function typeKey(typed: string): void {
  form.key = typed;
  form.outcome = null;
}

/** A key followed by Enter reads the key. It must not create it with an empty value. */
function getOnEnter(event: KeyboardEvent): void {
  if (event.key === "Enter" && !event.isComposing) void form.get();
}
</script>

{#snippet button(label: string, run: () => unknown, isPrimary = false)}
  <button type="button" class={["btn", { primary: isPrimary }]} onclick={run}>{label}</button>
{/snippet}

<section
  class="card vstack gap-6 no-shrink touch-targets"
  aria-label={text.editor}
  tabindex="-1"
  bind:this={element}>
  <div class="head columns gap-8 middle">
    {#if seen}
      <p class="hstack wrap spread baseline">
        <b class="mono break-anywhere">{shownKey(seen.key, 1_000)}</b>
        <span class="small-label">
          {words.text.readFrom(seen.modRevision)} · {text.version(seen.version)}
        </span>
      </p>
    {:else}<Field
        label={text.name}
        bind:value={() => form.key, typeKey}
        readonly={outcome?.kind === "waiting"}
        onkeydown={getOnEnter} />{/if}
    <IconButton icon="close" size={14} label={text.close} onclick={onclose} />
  </div>
  <textarea
    class="field full-width"
    aria-label={text.value}
    placeholder={seen ? "" : text.value}
    rows="5"
    spellcheck="false"
    autocapitalize="off"
    bind:value={form.text}></textarea>
  <div class="hstack wrap gap-6">
    {@render button(text.save, () => form.save(), true)}
    {@render button(text.get, () => form.get())}
    {#if seen}{@render button(text.delete, () => form.delete())}{/if}
    <p class="small-label hints">
      {#if seen?.lease && lease?.grantedTtl !== 0}<span>
          {text.keepsLease(
            seen.lease,
          )}{#if lease?.keyCount}{` · ${words.text.leases.keys(lease.keyCount)}`}{/if}
        </span>{/if}
      {#if form.notation.kind === "json"}<span>{text.indented}</span>{/if}
      {#if form.byteExample}<span>{text.byte(form.byteExample)}</span>{/if}
      <span>{text.warning}</span>
    </p>
  </div>
  {#if outcome}
    <div
      class={["said vstack gap-6", { warn: isProblem }]}
      {@attach (box) => void (isProblem && box.scrollIntoView({ block: "nearest" }))}>
      <p class="break-anywhere">{notice}</p>
      {#if conflict?.present}
        {const { present, verb } = $derived(conflict)}
        <textarea
          class="field full-width"
          aria-label={text.conflict.present}
          rows="4"
          readonly
          value={textOfValue(bytesOf(present!.value)).text}></textarea>
        <div class="hstack wrap gap-6">
          {@render button(text.takePresent, () => form.show(present!))}
          {@render button(text.anyway[verb], () =>
            verb === "put" ? form.save(present) : form.delete(present),
          )}
        </div>
      {:else if conflict?.verb === "put" && !seen?.lease}
        <div>{@render button(text.createAgain, () => form.save(null))}</div>
      {:else if outcome.kind === "notJson"}
        <div>{@render button(text.saveAsTyped, () => form.saveAsTyped())}</div>
      {/if}
    </div>
  {/if}
  <Spoken text={isProblem ? notice : ""} />
  {#if seen}<KeyHistory past={keys.pastOf(seen)} />{/if}
</section>

<style>
.card {
  grid-template-columns: minmax(0, 1fr);
  padding: var(--s-6) var(--s-12) var(--s-8);
}
.head {
  grid-template-columns: minmax(0, 1fr) auto;
}
.head p {
  column-gap: var(--s-8);
}
textarea {
  resize: vertical;
}
.hints {
  display: grid;
  flex: 1 1 220px;
}
</style>
