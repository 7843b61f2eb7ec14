<script lang="ts">
// The seed that identifies this run, and the ways to share it: a link to this moment, a file to save, and a
// file to open.
import { openFile } from "./open_file.ts";
import { getSession } from "../session.svelte.ts";
import { closedByEscape } from "#web/kit/escape.ts";
import Icon from "#web/kit/Icon.svelte";
import { takesFocus } from "#web/kit/typing.ts";
import IconButton from "#web/kit/IconButton.svelte";
import FilePicker from "#web/kit/FilePicker.svelte";
import { getPage } from "#web/app/page.svelte.ts";
import Lazy from "#web/kit/Lazy.svelte";

/** `isBrief`: one button, whose box has the other ways to share. */
let { isBrief = false }: { readonly isBrief?: boolean } = $props();

const page = getPage();
const session = getSession();
const text = $derived(page.text.runs);
const shared = $derived(session.sharing.shown);
let open = $state(false);
/** Whether the embed code is shown. */
let embedding = $state(false);
let triesOnEtcd = $state(false);
let picker: FilePicker | undefined = $state();

// A new link or file takes the place of the scenario.
$effect(() => {
  if (shared !== null) triesOnEtcd = false;
});

function close(): void {
  open = triesOnEtcd = false;
  session.sharing.shown = null;
}

async function openChosen(file: File): Promise<void> {
  await openFile(session, file.text());
  open = false;
}
</script>

<div class="run hstack gap-8 nowrap relative" class:brief={isBrief}>
  {#if isBrief}
    <button
      type="button"
      class="btn touch-target"
      aria-busy={session.sharing.isBusy}
      onclick={() => page.act(session.sharing.share())}>
      {text.shareShort}
    </button>
  {:else}
    <span class="small-label">{page.text.time.seed}</span>
    <span class="mono" data-seed>{session.frame.plan.seed.toString(16).padStart(4, "0")}</span>
    {#if session.frame.run?.hash}<span
        class="mono small-label"
        data-run-hash={session.frame.run?.hash}
        title={session.frame.run?.hash}>
        {session.frame.run?.hash.slice(0, 6)}
      </span>{/if}
    <button
      type="button"
      class="btn sm"
      aria-busy={session.sharing.isBusy}
      onclick={() => page.act(session.sharing.share())}>
      <Icon name="link" size={14} />{text.share}
    </button>
    <button type="button" class="btn sm" aria-expanded={embedding} onclick={() => (embedding = !embedding)}>
      {text.embed}
    </button>
    <button type="button" class="btn sm" aria-expanded={open} onclick={() => (open = !open)}>
      {text.shareMore}<Icon name="down" size={14} />
    </button>
  {/if}
  {#if embedding}
    <Lazy load={() => import("#web/embed/EmbedLines.svelte")} onclose={() => (embedding = false)}>
      {#snippet children(EmbedLines)}<EmbedLines onclose={() => (embedding = false)} />{/snippet}
    </Lazy>
  {:else if open || shared}
    <div class="float box popover columns gap-8" role="status" {@attach closedByEscape(close)}>
      {#if triesOnEtcd}
        <Lazy load={() => import("./TryOnEtcd.svelte")} onclose={close}>
          {#snippet children(TryOnEtcd)}<TryOnEtcd />{/snippet}
        </Lazy>
      {:else if shared}
        {#if shared.limit}<p class="warn" data-share-limit={shared.limit}>{text.limits[shared.limit]}</p>{/if}
        {#if shared.done === "saved"}<p>{text.saved}</p>{/if}
        {#if shared.link}
          <p>{shared.done ? text.copied : text.copyThis}</p>
          <input
            class="url mono field full-width"
            readonly
            value={shared.link.url}
            aria-label={text.copyThis}
            data-run-link
            onfocus={(event) => event.currentTarget.select()}
            {@attach shared.done ? null : takesFocus} />
          <p class="sub" data-link-holds={shared.link.holds}>{text.linkHolds[shared.link.holds]}</p>
          {#if shared.link.isLong}<p class="warn" data-link-long>
              {text.longLink(shared.link.url.length)}
            </p>{/if}
        {/if}
        {#if shared.later}
          <p data-later={shared.later}>{text.later[shared.later]}</p>
          <label class="hstack gap-8 touch-target">
            <input
              type="checkbox"
              checked={shared.later === "leftOut"}
              onchange={({ currentTarget }) => page.act(session.sharing.share(currentTarget.checked))} />
            {text.leaveOutLater}
          </label>
        {/if}
      {/if}
      {#if !triesOnEtcd}<p class="sub">{text.earlierValues}</p>{/if}
      <p class="acts hstack wrap gap-8">
        <button type="button" class="btn sm" onclick={() => page.act(session.sharing.download())}>
          {text.download}
        </button>
        <button type="button" class="btn sm" onclick={() => picker?.open()}>{text.upload}</button>
        {#if isBrief && !page.phone}<button type="button" class="btn sm" onclick={() => (embedding = true)}>
            {text.embed}
          </button>{/if}
        <button
          type="button"
          class="btn sm"
          aria-expanded={triesOnEtcd}
          onclick={() => (triesOnEtcd = !triesOnEtcd)}>
          {text.tryOnEtcd}
        </button>
        <IconButton icon="close" label={text.close} size={14} onclick={close} />
      </p>
      <FilePicker
        accept=".json,application/json"
        bind:this={picker}
        onfile={(file) => page.act(openChosen(file))} />
    </div>
  {/if}
</div>

<style>
.box {
  grid-template-columns: minmax(0, 1fr);
  width: 380px;
}
/* On a phone there is no room above the row, and enough below it. */
@media (max-width: 799.9px) {
  .run {
    flex-wrap: wrap;
  }
  .run:not(.brief) .box {
    position: static;
    flex: 1 1 100%;
    width: auto;
    min-width: 0;
    max-width: 100%;
    box-shadow: none;
  }
}
</style>
